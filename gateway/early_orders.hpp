#pragma once

#include "actors/orders/early_stream.hpp"
#include "actors/orders/label_index.hpp"
#include "runtime/base/time.hpp"

#include <deque>
#include <map>

namespace cafnode::gateway {

/// What this node's gates have told of orders early, for clients that cannot merge that with the log themselves. Of the
/// gateway's thread.
class early_orders {
public:
  static constexpr std::size_t kept_max = 16'384;     // states
  static constexpr std::chrono::seconds kept_for{30}; // by then the log has an order, also after a sweep

  /// `changed` hears of each state that is taken.
  early_orders(std::shared_ptr<orders::early_stream> stream, std::function<void(const orders::order_view&)> changed)
      : stream_{std::move(stream)}, changed_{std::move(changed)} {}

  /// Takes the events since the last call. The first call only begins to listen, so that a node without such clients
  /// makes no events.
  void update(base::time_point now);
  /// The same if it listens already.
  void refresh(base::time_point now);
  /// From an answer.
  void take(const orders::order_view& order, base::time_point now);

  /// The newer of the log's state and the early one.
  [[nodiscard]] std::optional<orders::order_view> newest(std::string_view order_id,
                                                         std::optional<orders::order_view> logged) const;
  /// Empty: no early state has this ID.
  [[nodiscard]] std::string order_id_of(std::string_view keyed_id) const;
  [[nodiscard]] std::vector<std::string> order_ids_of(std::string_view key) const;

  [[nodiscard]] std::vector<std::string> order_ids_of(const std::string& key, const std::string& label) const {
    return labelled_.order_ids_of(key, label);
  }

  /// The key's orders that have had news since then, ended ones too. Each comes once for each state.
  [[nodiscard]] std::vector<const orders::order_view*> changed_since(std::string_view key,
                                                                     base::time_point since) const;
  /// Adds the order's early fills that `fills` lacks.
  void add_fills(std::string_view order_id, std::vector<orders::shared_event>& fills) const;

private:
  struct entry {
    orders::order_view order;
    std::vector<orders::shared_event> fills{};
    std::size_t states = 0; // of it in `taken_`
  };

  void forget_old(base::time_point now);

  std::shared_ptr<orders::early_stream> stream_;
  std::function<void(const orders::order_view&)> changed_;
  std::optional<orders::early_stream::cursor> cursor_;
  std::map<std::string, entry, std::less<>> entries_;         // by order_id
  std::map<std::string, std::string, std::less<>> order_ids_; // by keyed ID
  orders::label_index labelled_;                              // of the entries that are not over
  std::deque<std::pair<base::time_point, std::string>> taken_;
};

/// Whether `order` may replace `before`: an end is final.
[[nodiscard]] bool is_no_older(const orders::order_view& order, const orders::order_view& before) noexcept;

} // namespace cafnode::gateway
