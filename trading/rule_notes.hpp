#pragma once

#include "actors/risk/rule_book.hpp"

#include <memory>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::trading {

/// The rules in a node's own journal. Each row of limits and each saved value has a note of its own, so a change does
/// not write the others again. One more note has all the rest. A cluster's node has only that note, with its halts.
class rule_notes {
public:
  rule_notes(std::shared_ptr<orders::order_records> records, bool is_clustered);

  /// Whether the journal has never had a rule.
  [[nodiscard]] bool is_empty() const noexcept { return main_note_.empty(); }

  /// None: a note cannot be read, and is set aside.
  [[nodiscard]] std::optional<risk::rule_book> read();

  /// Writes all that has changed, but for the saved values. False: nothing has.
  bool write(const risk::rule_book& rules);

  void write_saved_value(const risk::rule_book& rules, const std::string& key);

private:
  void set_aside(const std::string& name);
  void write_limits(const std::string& scope, const risk::scope_limits& limits, const risk::scope_limits& before);

  std::shared_ptr<orders::order_records> records_;
  bool is_clustered_;
  std::string main_note_;
  risk::rule_book::by_name<risk::scope_limits> noted_limits_;
};

} // namespace cafnode::trading
