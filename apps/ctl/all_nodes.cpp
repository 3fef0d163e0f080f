#include "apps/ctl/all_nodes.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/json/object.hpp>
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

void add_of_node(boost::json::array& all, const boost::json::array& rows, const std::string& node) {
  for (const value& each : rows)
    if (each.is_object())
      all.emplace_back(each).get_object()["node"] = node;
}

/// The events of all nodes, each once.
class event_reader {
public:
  event_reader(const options& chosen, const event_filter& filter) : chosen_{chosen}, filter_{filter} {}

  /// Prints what is new, by the clocks of the nodes. A fault is one of the node that is asked.
  std::optional<ctl_fault> look(const std::vector<known_node>& nodes) {
    boost::json::array all;
    for (const auto& node : nodes)
      if (auto fault = read(node, all); fault && node.is_self)
        return fault;
    std::stable_sort(all.begin(), all.end(),
                     [](const value& one, const value& other) { return text_at(one, "/at") < text_at(other, "/at"); });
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

  std::optional<ctl_fault> read(const known_node& node, boost::json::array& into) {
    auto& at = places_[node.name];
    if (std::exchange(at.incarnation, node.incarnation) != node.incarnation && !is_first_)
      at.since = 0;
    auto target = at.since ? fmt::format("/api/v1/events?limit={}&since={}", events_a_look, *at.since)
                           : fmt::format("/api/v1/events?limit={}", filter_.count);
    if (!filter_.kind.empty())
      target += "&kind=" + percent_encoded(filter_.kind);
    const answer page = ask_node(chosen_, node, [&](const client& there) { return there.get(target); });
    if (!std::exchange(at.is_missed, !page) && !page && !node.is_self)
      base::write_error(fmt::format("cafctl: no events of {}: {}\n", node.name, printable(page.fault().message)));
    if (!page)
      return page.fault();
    if (const auto lost = count_at(page.value(), "/lost"); lost > 0 && at.since)
      base::write_error(fmt::format("cafctl: {} events of {} came too fast and are not shown\n", lost, node.name));
    const auto& events = list_at(page.value(), "/events");
    const bool has_more = at.since && events.size() == events_a_look;
    at.since = has_more ? count_at(events.back(), "/seq") : count_at(page.value(), "/last_seq");
    add_of_node(into, events, node.name);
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
  const answer nodes = client{chosen.where, chosen.timeout}.get("/api/v1/nodes");
  if (nodes && is_so(nodes.value(), "/clustered"))
    for (const value& each : list_at(nodes.value(), "/nodes"))
      if (chosen.where.relay.empty() || is_so(each, "/self"))
        all.push_back({text_at(each, "/name"), text_at(each, "/region"), text_at(each, "/state"),
                       text_at(each, "/incarnation"), is_so(each, "/self")});
  return all;
}

answer connections_everywhere(const options& chosen) {
  const auto get = [](const client& node) { return node.get_pages("/api/v1/connections", '?', "connections"); };
  answer own = get(client{chosen.where, chosen.timeout});
  const auto nodes = own && chosen.where.relay.empty() ? nodes_of_cluster(chosen) : std::vector<known_node>{};
  if (nodes.empty())
    return own;
  boost::json::array all, missing;
  for (const auto& node : nodes)
    if (const answer list = node.is_self ? own : ask_node(chosen, node, get))
      add_of_node(all, list_at(list.value(), "/connections"), node.name);
    else if (node.state != "left")
      missing.push_back(boost::json::object{{"node", node.name}, {"why", list.fault().message}});
  return value(boost::json::object{{"connections", std::move(all)}, {"missing", std::move(missing)}});
}

exit_code tail_everywhere(const options& chosen, const event_filter& filter, std::vector<known_node> nodes) {
  for (event_reader events{chosen, filter};;) {
    std::ranges::stable_partition(nodes, &known_node::is_self); // what is wrong with the question is said once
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
