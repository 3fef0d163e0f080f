#pragma once

#include "clients/cpp/order_merger.hpp"

namespace cafnode::strategy {

/// What a strategy has been shown of the order with one ID.
struct order_progress {
  std::optional<order> latest{};
  number filled{}; // what its fills add up to

  /// Whether the stream has told all that this response says.
  [[nodiscard]] bool has_reached(const order& response) const noexcept;
};

/// The open orders as a strategy is shown them, and the events that lead there. Pure.
class order_table {
public:
  /// A read-only key sees several keys' orders, and has them by ID@KEY.
  void show_all_keys(bool is_on) noexcept { shows_all_keys_ = is_on; }

  void replace_all(std::vector<order> open);

  /// Each adds its events to `into`.
  void take(order news, std::optional<order_version> version, bool is_early, std::optional<fill> with,
            std::vector<event>& into);
  /// The node that has told of these may be lost, and with it all that the cluster knew of them.
  void doubt_unlogged(std::vector<event>& into);
  /// No node knows this order. If only a lost home has told of it, nothing else will tell of its end.
  void end_if_unlogged(const std::string& id, std::vector<event>& into);

  [[nodiscard]] bool is_new_fill(const fill& one) { return merger_.is_new_fill(one.order_id, one.trade_id); }

  /// A node lacks the ID of an order that it has only found at the exchange.
  void name(fill& one) const;

  [[nodiscard]] const by_name<order>& open() const noexcept { return open_; }

  [[nodiscard]] order_progress progress_of(const std::string& id) const;

private:
  [[nodiscard]] std::string name_in_table(const order& one) const;
  void note(const order& one);

  order_merger merger_;
  by_name<order> open_;
  recent_map<std::string, order_progress> recent_{order_merger::remembered}; // by ID
  bool shows_all_keys_ = false;
};

} // namespace cafnode::strategy
