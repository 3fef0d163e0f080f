#pragma once

#include "actors/pool/plan/coordinator.hpp"

#include <set>

namespace cafnode::pool {

using namespace std::chrono_literals;

inline base::numeric whole(std::int64_t units) {
  return base::numeric::whole(units);
}

/// The state of a pool "q", nodes that do at once what it says, and a coordinator. A node's region is its first letter.
struct pool_rig {
  pool_spec spec{"q",
                 "deribit",
                 "deribit/main",
                 4,
                 1,
                 {},
                 {{16, 4}, {40'000, 8'000}, 20, {24'000, 8'000}},
                 500,
                 {0, 1'000, 3'000},
                 64,
                 ".-",
                 1};
  pool_state state;
  lookout seen;
  base::time_point now{1h};
  base::time_point lease_now{100h};
  int lease_percent = 100; // the pace of the lease clock
  coordinator master{lease_now};
  by_name<command::node_report> up;
  by_name<egress::node_standing> proxies; // by node; `room` is that of a node without connections
  bool starts = true;                     // connections become live
  std::vector<observe::event> events;
  std::set<std::string> closed;  // nodes that are not up, and whose links have ended
  std::set<std::string> refused; // of those, the ones whose hosts say that nobody listens

  pool_news apply(batch what) {
    auto news = state.apply(read_batch(written(what)).value());
    events.insert(events.end(), news.events.begin(), news.events.end());
    return news;
  }

  [[nodiscard]] batch next_of(const std::string& node, command::any what) const {
    const auto& row = state.tables().nodes.at(node);
    return {node, row.run, row.batches + 1, state.tables().applied, false, {std::move(what)}};
  }

  pool_news say(const std::string& node, command::any what) { return apply(next_of(node, std::move(what))); }

  void decree(command::any what) { apply({"master", 1, 0, 0, false, {std::move(what)}}); }

  void join(std::initializer_list<std::string> nodes) {
    for (const auto& node : nodes) {
      up[node].reaches = {{"deribit", 2'000, 100}};
      apply({node,
             state.tables().applied + 1,
             1,
             state.tables().applied,
             false,
             {command::enrol{node.substr(0, 1), node, {spec}}, up[node]}});
    }
  }

  void pass(base::duration span, base::duration step = 100ms) {
    for (const auto end = now + span; now < end; now += step, lease_now += step * lease_percent / 100) {
      std::vector<linked_node> links;
      links.reserve(closed.size());
      for (const auto& node : closed)
        links.push_back({.node = node, .is_closed = true, .is_refused = refused.contains(node)});
      for (const auto& [node, report] : up) {
        links.push_back({node, true});
        say(node, report);
      }
      for (const auto& [name, one] : state.tables().connections)
        if (up.contains(one.node) && !one.heir.empty())
          say(one.node, command::release{name, one.epoch});
        else if (up.contains(one.node) && one.is_starting && starts)
          say(one.node, command::connection_report{name, one.epoch, true, true, true});
      const bool is_second = seen.look(state.tables(), links, now, lease_now);
      seen.look_at_orders(state);
      seen.look_at_proxies(state.tables(),
                           [this](std::string_view node, std::string_view) { return standing_of(node); });
      for (auto& each : master.decide(state, seen, is_second, 1'000))
        decree(std::move(each));
    }
  }

  [[nodiscard]] std::optional<egress::node_standing> standing_of(std::string_view node) const {
    const auto* said = row_of(proxies, node);
    if (said == nullptr)
      return std::nullopt;
    const auto live = std::ranges::count_if(state.tables().connections, [node](const auto& each) {
      return each.second.node == node && !each.second.is_starting;
    });
    return egress::node_standing{said->ready_permille,
                                 said->room - std::min(said->room, static_cast<std::uint32_t>(live)), said->is_banned};
  }

  [[nodiscard]] const connection_row& row(const std::string& name) const { return state.tables().connections.at(name); }

  /// Connections on the nodes whose names begin so.
  [[nodiscard]] auto on(std::string_view nodes) const {
    return std::ranges::count_if(state.tables().connections, [nodes](const auto& each) {
      return !each.second.node.empty() && each.second.node.starts_with(nodes);
    });
  }

  [[nodiscard]] auto told(std::string_view kind) const {
    return std::ranges::count(events, kind, &observe::event::kind);
  }

  [[nodiscard]] command::record record_of(const std::string& connection, const orders::command::any& what) const {
    command::record made{connection, row(connection).epoch, 1, {}};
    orders::command::append_to(made.bytes, what);
    return made;
  }

  pool_news write(const std::string& connection, const orders::command::any& what) {
    return say(row(connection).node, record_of(connection, what));
  }

  static orders::command::place order(std::string id) {
    orders::command::place made{std::move(id), {}};
    made.terms.purpose = made.id.starts_with(hedge_id_prefix) ? orders::purpose::hedge : orders::purpose::user;
    made.terms.instrument = "BTC";
    made.terms.amount = made.terms.price = whole(100);
    return made;
  }

  [[nodiscard]] orders::command::traded trade_of(const orders::intent& one, std::int64_t amount) const {
    venues::fill_report trade;
    trade.trade_id = std::to_string(state.tables().applied);
    trade.order_id = trade.label = one.latest().report.label;
    trade.amount = whole(amount);
    trade.price = whole(99);
    return {trade};
  }

  void fill(const std::string& connection, const std::string& id, std::int64_t amount) {
    write(connection, trade_of(state.order("q", id).value(), amount));
  }
};

} // namespace cafnode::pool
