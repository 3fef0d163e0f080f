#include "apps/ctl/all_nodes.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <thread>

namespace cafnode::ctl {

namespace {

constexpr std::chrono::milliseconds between_looks{200};
constexpr std::uint32_t events_a_look = 2'000;

/// One that is not heard is not waited for.
answer ask_node(options chosen, const known_node& node, const std::function<answer(const client&)>& get) {
  if (!node.is_self && node.state != "up" && node.state != "draining")
    return base::failure{ctl_fault{
        exit_code::unreachable, "unreachable", (node.state == "left" ? "it has " : "it is ") + node.state, {}}};
  if (!node.is_self)
    chosen.where.relay = node.name;
  return get(client{chosen.where, chosen.timeout});
}

void add_of_node(std::vector<value>& all, const value& rows, const std::string& node) {
  for (const auto& each : rows.list())
    if (each.is_object())
      all.emplace_back(each).set("node", value::of_string(node));
}

/// The events of all nodes, each once.
class event_reader {
public:
  event_reader(const options& chosen, const event_filter& filter) : chosen_{chosen}, filter_{filter} {}

  /// Prints what is new, by the clocks of the nodes. A fault is one of the node that is asked.
  std::optional<ctl_fault> look(const std::vector<known_node>& nodes) {
    std::vector<value> all;
    for (const auto& node : nodes)
      if (auto fault = read(node, all); fault && node.is_self)
        return fault;
    std::ranges::stable_sort(all, {}, [](received<api::node_event> event) { return event.at().get(); });
    const auto shown = std::exchange(is_first_, false) ? std::min<std::size_t>(all.size(), filter_.count) : all.size();
    for (auto at = all.size() - shown; at < all.size(); ++at)
      put(chosen_.as_json ? json_line(all[at]) : event_line(all[at], chosen_.how));
    return std::nullopt;
  }

private:
  struct place {
    std::string incarnation;
    std::optional<std::int64_t> since;
    bool is_missed = false;
  };

  std::optional<ctl_fault> read(const known_node& node, std::vector<value>& into) {
    auto& at = places_[node.name];
    if (std::exchange(at.incarnation, node.incarnation) != node.incarnation && !is_first_)
      at.since = 0;
    auto target = at.since ? fmt::format("/api/v1/events?limit={}&since={}", events_a_look, *at.since)
                           : fmt::format("/api/v1/events?limit={}", filter_.count);
    if (!filter_.kind.empty())
      target += "&kind=" + percent_encoded(filter_.kind);
    const response<api::event_page> page =
        ask_node(chosen_, node, [&](const client& there) { return there.get(target); });
    if (!std::exchange(at.is_missed, !page) && !page && !node.is_self)
      base::write_error(fmt::format("cafctl: no events of {}: {}\n", node.name, printable(page.fault().message)));
    if (!page)
      return page.fault();
    if (page.body().gap().get() && at.since)
      base::write_error(
          fmt::format("cafctl: some events of {} are not shown: the node no longer has them\n", node.name));
    const auto events = page.body().events();
    const bool has_more = at.since && events.size() == events_a_look;
    at.since = has_more ? events.back().seq().get() : page.body().last_seq().get();
    add_of_node(into, events.json(), node.name);
    return std::nullopt;
  }

  const options& chosen_;
  const event_filter& filter_;
  std::map<std::string, place> places_;
  bool is_first_ = true;
};

} // namespace

std::vector<known_node> nodes_of_cluster(const options& chosen) {
  std::vector<known_node> all;
  const response<api::node_list> nodes = client{chosen.where, chosen.timeout}.get("/api/v1/nodes");
  if (nodes.body().clustered().get())
    for (const auto each : nodes.body().nodes())
      if (chosen.where.relay.empty() || each.self().get())
        all.push_back({text_of(each.name()), text_of(each.region()), text_of(each.state()), text_of(each.incarnation()),
                       each.self().get()});
  return all;
}

answer connections_everywhere(const options& chosen) {
  const auto get = [](const client& node) { return node.get_pages("/api/v1/connections", '?', "connections"); };
  answer own = get(client{chosen.where, chosen.timeout});
  const auto nodes = own && chosen.where.relay.empty() ? nodes_of_cluster(chosen) : std::vector<known_node>{};
  if (nodes.empty())
    return own;
  value all{value::kind::array}, missing{value::kind::array};
  for (const auto& node : nodes) {
    if (const response<api::connection_page> page = node.is_self ? own : ask_node(chosen, node, get)) {
      add_of_node(all.items, page.body().connections().json(), node.name);
    } else if (node.state != "left") {
      auto& entry = missing.items.emplace_back();
      entry.set("node", value::of_string(node.name));
      entry.set("why", value::of_string(page.fault().message));
    }
  }
  value whole;
  whole.set("connections", std::move(all));
  whole.set("missing", std::move(missing));
  return whole;
}

exit_code tail_everywhere(const options& chosen, const event_filter& filter, std::vector<known_node> nodes) {
  for (event_reader events{chosen, filter};;) {
    // What is wrong with the question is said once.
    std::stable_partition(nodes.begin(), nodes.end(), [](const known_node& each) { return each.is_self; });
    if (const auto fault = events.look(nodes))
      return fail(chosen, *fault);
    if (!filter.follow)
      return exit_code::ok;
    std::this_thread::sleep_for(between_looks);
    if (auto now = nodes_of_cluster(chosen); !now.empty())
      nodes = std::move(now);
  }
}

options at_node_of(options chosen, std::string& path) {
  const auto first = path.substr(0, path.find('/'));
  const auto nodes = first.empty() || first == "cluster" ? std::vector<known_node>{} : nodes_of_cluster(chosen);
  const bool is_own_root =
      std::ranges::any_of(nodes, [&](const auto& each) { return each.is_self && each.region == first; });
  if (!is_own_root && std::ranges::count(nodes, first, &known_node::name) != 0) {
    chosen.where.relay = first;
    path.erase(0, first.size() + 1);
  }
  return chosen;
}

} // namespace cafnode::ctl
