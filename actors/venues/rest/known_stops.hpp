#pragma once

#include "actors/venues/order.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>

namespace cafnode::venues::rest {

/// A stop as a service apart from the order book reports it.
struct stop_row {
  order_report order;
  std::string made_id{}; // of the order that it has made; empty: none, or not told
};

/// What one connection has heard of stops, where an exchange keeps them apart from its orders: the answer to a cancel
/// has no terms there, and the order that a stop makes may lack its label. What it forgets is asked for again.
class known_stops {
public:
  static constexpr std::size_t stops_max = 32'768; // then it begins anew

  void note(const stop_row& row);
  /// The stop with this label has made this order.
  void note_made(const std::string& instrument, const std::string& order_id, const std::string& label);

  /// Null: no stop is known to wait under this label.
  [[nodiscard]] const order_report* find(const std::string& label) const;

  /// The report of a stop whose cancel has succeeded; none: its terms are not known.
  [[nodiscard]] std::optional<order_report> take_cancelled(const std::string& label, std::int64_t at_ms);

  /// Gives an order or a fill the label of the stop that has made it. False: no such stop is known.
  template<class Report>
  bool relabel(Report& report) const {
    return !labels_.empty() && find_label(report.instrument, report.order_id, report.label);
  }

private:
  [[gnu::noinline]] bool find_label(const std::string& instrument, const std::string& order_id, std::string& to) const;

  std::map<std::string, order_report> waiting_;                      // by label
  std::map<std::string, std::map<std::string, std::string>> labels_; // by instrument and order id
  std::size_t label_count_ = 0;
};

} // namespace cafnode::venues::rest
