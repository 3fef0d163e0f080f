#include "trading/rule_notes.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/risk/rule_codec.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

namespace {

constexpr std::string_view limit_note_prefix = "limit "; // then the scope, which has no space, and the instrument

std::string saved_note(std::string_view key) {
  return std::string{"saved "}.append(key);
}

} // namespace

rule_notes::rule_notes(std::shared_ptr<orders::order_records> records, bool is_clustered)
    : records_{std::move(records)},
      is_clustered_{is_clustered},
      main_note_{records_->note(risk::rules_note(is_clustered))} {}

void rule_notes::set_aside(const std::string& name) {
  records_->write_note("set aside " + name, records_->note(name));
}

std::optional<risk::rule_book> rule_notes::read() {
  const auto rules = is_empty() ? risk::rule_book{} : risk::read_rules(main_note_);
  if (!rules)
    set_aside(risk::rules_note(is_clustered_));
  if (is_clustered_)
    return rules;
  // Rows are listed even if the rules are lost, so that the next write removes them.
  auto limits = rules ? rules->limits() : risk::rule_book::by_name<risk::scope_limits>{};
  bool is_whole = rules.has_value();
  for (const auto& [name, bytes] : records_->notes_under(limit_note_prefix)) {
    const auto scope =
        name.substr(limit_note_prefix.size(), name.find(' ', limit_note_prefix.size()) - limit_note_prefix.size());
    const auto instrument = name.substr(limit_note_prefix.size() + scope.size() + 1);
    const auto row = risk::read_limits(bytes);
    if (!row)
      set_aside(name);
    is_whole = is_whole && row;
    limits[scope].instruments[instrument] = noted_limits_[scope].instruments[instrument] =
        row.value_or(risk::instrument_limits{});
  }
  if (!rules || !is_whole)
    return std::nullopt;
  risk::rule_book::by_name<risk::saved_value> values;
  for (const auto& [name, key] : rules->keys())
    if (const auto command = risk::read_command(records_->note(saved_note(name))))
      if (const auto* save = std::get_if<risk::command::save_value>(&*command))
        values.emplace(name, save->saved);
  return rules->with_rows(std::move(limits), std::move(values));
}

void rule_notes::write_limits(const std::string& scope, const risk::scope_limits& limits,
                              const risk::scope_limits& before) {
  limits.instruments.for_each_change(before.instruments, [&](const std::string& instrument, const auto* row) {
    const auto name = fmt::format("{}{} {}", limit_note_prefix, scope, instrument);
    if (auto bytes = row != nullptr ? risk::written(*row) : ""; bytes != records_->note(name))
      records_->write_note(name, std::move(bytes));
  });
}

/// The rows go first, so a crash in between leaves no new key without its limits.
bool rule_notes::write(const risk::rule_book& rules) {
  auto without_rows = rules.limits();
  for (auto& [scope, limits] : without_rows) {
    write_limits(scope, limits, noted_limits_[scope]);
    limits.instruments.clear();
  }
  for (const auto& [scope, limits] : std::exchange(noted_limits_, rules.limits()))
    if (!without_rows.contains(scope))
      write_limits(scope, {}, limits);
  auto bytes = risk::written(rules.with_rows(std::move(without_rows), {}));
  if (bytes == main_note_)
    return false;
  main_note_ = bytes;
  records_->write_note(risk::rules_note(is_clustered_), std::move(bytes));
  return true;
}

void rule_notes::write_saved_value(const risk::rule_book& rules, const std::string& key) {
  const auto* saved = risk::entry_of(rules.saved(), key);
  records_->write_note(saved_note(key), saved != nullptr ? risk::written(risk::command::save_value{key, *saved}) : "");
}

} // namespace cafnode::trading
