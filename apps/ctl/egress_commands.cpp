#include "apps/ctl/egress_commands.hpp"

#include "apps/ctl/all_nodes.hpp"
#include "apps/ctl/egress_outcomes.hpp"
#include "apps/ctl/egress_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace cafnode::ctl {

namespace {

constexpr std::chrono::milliseconds egress_poll_interval{100};
constexpr int polls_for_new_proxy = 10; // after the last connection has left: there may be no proxy to go to

answer read_egress(const options& chosen, const std::string& target = {}) {
  return client{chosen.where, chosen.timeout}.get("/api/v1/egress" +
                                                  (target.empty() ? "" : "/" + percent_encoded(target)));
}

answer post_egress(const options& chosen, const std::string& command, const egress_request& request) {
  boost::json::object body;
  if (!request.target.empty())
    body["target"] = request.target;
  if (request.is_undo)
    body["undo"] = true;
  if (request.by_force)
    body["force"] = true;
  return client{chosen.where, chosen.timeout}.change("POST", "/api/v1/egress/" + command, serialize(body));
}

/// The target as the node spells it.
std::string target_in(received<api::egress_result> begun) {
  const auto target = text_of(begun.target());
  return target == "-" ? "" : target;
}

/// Calls `is_done` until it says so, or the request's wait is over.
bool poll_egress(const egress_request& request, const std::function<bool()>& is_done) {
  const auto until = std::chrono::steady_clock::now() + parse_span(request.wait).value_or(std::chrono::milliseconds{});
  while (!is_done()) {
    if (std::chrono::steady_clock::now() >= until)
      return false;
    std::this_thread::sleep_for(egress_poll_interval);
  }
  return true;
}

/// Prints the node's answer with one more member, or `text`.
void put_outcome(const options& chosen, value begun, std::string_view key, const boost::json::value& rows,
                 const std::string& text) {
  begun.set(key, exact_json::parse_or_null(serialize(rows)));
  put(chosen.as_json ? json_line(begun) : text);
}

/// Who did not ask to wait is not told that the wait is over.
exit_code end_unfinished(const options& chosen, const egress_request& request, const std::string& what,
                         const std::string& causes = {}) {
  if (is_zero_span(request.wait))
    return exit_code::ok;
  return fail(chosen, {exit_code::timed_out, "timed_out", fmt::format("after {}, {}", request.wait, what),
                       causes + (causes.empty() ? "the" : ". The") +
                           " node goes on; `cafctl egress ls` shows how far it is, and --wait waits longer"});
}

/// Where the connections of some nodes were before a command.
class move_tracker {
public:
  void add(options at, std::string node, value before) {
    nodes_.push_back({std::move(at), std::move(node), before, before});
  }

  /// Adds the other nodes of the cluster. Gives those that may have proxies and do not tell.
  std::vector<std::string> add_other_nodes(const options& chosen) {
    std::vector<std::string> silent;
    options at = chosen;
    at.where.relay.clear();
    for (const auto& node : nodes_of_cluster(at)) {
      if (chosen.where.relay.empty() ? node.is_self : node.name == chosen.where.relay) {
        nodes_.front().name = node.name;
      } else if (node.state == "up" || node.state == "draining") {
        at.where.relay = node.is_self ? "" : node.name;
        if (const auto before = read_egress(at))
          add(at, node.name, before.value());
        else
          silent.push_back(node.name);
      } else if (node.state != "left") {
        silent.push_back(node.name);
      }
    }
    return silent;
  }

  /// A node that does not answer counts as it was last seen.
  std::vector<proxy_move> read(const std::string& target) {
    std::vector<proxy_move> moves;
    for (auto& node : nodes_) {
      if (const auto now = read_egress(node.at))
        node.latest = now.value();
      std::ranges::move(proxy_moves(node.before, node.latest, target, node.name), std::back_inserter(moves));
    }
    return moves;
  }

private:
  struct tracked {
    options at;
    std::string name;
    value before, latest;
  };

  std::vector<tracked> nodes_;
};

} // namespace

exit_code undrain_egress(const options& chosen, const egress_request& request) {
  const auto done = post_egress(chosen, "drain", {.target = request.target, .is_undo = true});
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value()) : fmt::format("{} is no longer drained\n", target_in(done.value())));
  return exit_code::ok;
}

exit_code lift_egress(const options& chosen, const egress_request& request) {
  const auto done = post_egress(chosen, "lift", request);
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json
          ? json_line(done.value())
          : "the ban is lifted, and one connection tries; if the exchange still refuses it, the wait starts again\n");
  return exit_code::ok;
}

exit_code list_egress(const options& chosen, const egress_request& request) {
  return show_document(
      chosen, [&](const client&) { return read_egress(chosen, request.target); }, egress_text);
}

exit_code show_egress(const options& chosen, const egress_request& request) {
  return show_document(
      chosen, [&](const client&) { return read_egress(chosen, request.target); }, proxy_text);
}

exit_code check_egress(const options& chosen, const egress_request& request) {
  const auto before = read_egress(chosen, request.target);
  const auto begun = before ? post_egress(chosen, "check", request) : before;
  if (!begun)
    return fail(chosen, begun.fault());
  std::vector<proxy_check> checks;
  std::optional<ctl_fault> fault;
  const auto count = [&checks](check_result result) {
    return std::ranges::count(checks, result, &proxy_check::result);
  };
  const bool is_complete = poll_egress(request, [&] {
    if (const auto now = read_egress(chosen, request.target))
      checks = check_results(before.value(), now.value());
    else
      fault = now.fault();
    return fault || count(check_result::pending) == 0;
  });
  if (fault)
    return fail(chosen, *fault);
  put_outcome(chosen, begun.value(), "checks", checks_json(checks), checks_text(checks, chosen.how));
  if (count(check_result::failed) != 0 || checks.empty())
    return exit_code::failed;
  return is_complete ? exit_code::ok : end_unfinished(chosen, request, "not every check has a result");
}

exit_code rotate_egress(const options& chosen, const egress_request& request) {
  const auto before = read_egress(chosen);
  const response<api::egress_moves> begun = before ? post_egress(chosen, "rotate", request) : before;
  if (!begun)
    return fail(chosen, begun.fault());
  const auto asked = static_cast<std::size_t>(begun.body().connections().get());
  move_tracker tracker;
  tracker.add(chosen, {}, before.value());
  std::vector<proxy_move> moves;
  const bool is_complete =
      asked == 0 || poll_egress(request, [&] {
        moves = tracker.read(target_in(begun.value()));
        std::erase_if(moves, [](const proxy_move& move) { return !move.has_left() || move.to.empty(); });
        return moves.size() >= asked;
      });
  put_outcome(chosen, begun.value(), "moves", moves_json(moves),
              asked == 0
                  ? "no market data connection there can change its proxy; `cafctl egress drain` moves sessions too\n"
                  : moves_text(moves) + fmt::format("rotated: {} of {}\n", std::min(moves.size(), asked), asked));
  return is_complete ? exit_code::ok : end_unfinished(chosen, request, "not every connection has found another proxy");
}

exit_code drain_egress(const options& chosen, const egress_request& request) {
  if (request.is_undo)
    return undrain_egress(chosen, request);
  const auto before = read_egress(chosen);
  if (!before)
    return fail(chosen, before.fault());
  move_tracker tracker;
  tracker.add(chosen, {}, before.value());
  const auto silent = tracker.add_other_nodes(chosen);
  const auto begun = post_egress(chosen, "drain", request);
  if (!begun)
    return fail(chosen, begun.fault());
  const auto id = target_in(begun.value());
  std::vector<proxy_move> moves;
  bool is_empty = false;
  int polls_left = polls_for_new_proxy;
  poll_egress(request, [&] {
    moves = tracker.read(id);
    is_empty = std::ranges::all_of(moves, &proxy_move::has_left);
    return is_empty && (std::ranges::count(moves, "", &proxy_move::to) == 0 || polls_left-- == 0);
  });
  auto text = moves_text(moves);
  for (const auto& node : silent)
    text += fmt::format("{} does not answer: its connections are not known\n", node);
  text +=
      fmt::format("{0} is {1}; `cafctl egress drain {0} --undo` puts it back\n", id, is_empty ? "drained" : "draining");
  value outcome = begun.value();
  value missing{value::kind::array};
  std::ranges::transform(silent, std::back_inserter(missing.items), value::of_string);
  outcome.set("missing", std::move(missing));
  put_outcome(chosen, outcome, "moves", moves_json(moves), text);
  return is_empty ? exit_code::ok
                  : end_unfinished(
                        chosen, request, "connections are still on " + id,
                        "either no other proxy has room, or a session has orders with `after_loss: cancel`, which a "
                        "move would cancel (`cafctl conn close` or `cafctl conn move --force` does it anyway)");
}

} // namespace cafnode::ctl
