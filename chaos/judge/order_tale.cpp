#include "chaos/judge/order_tale.hpp"

#include "chaos/judge/labels.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t around_us = 1'000'000;
constexpr std::size_t lines_max = 200;

using lines = std::vector<std::pair<std::int64_t, std::string>>;

std::string text_of(const logged_step& step) {
  const auto by = !step.by ? std::string{} : fmt::format(", by connection {}", *step.by);
  const auto filled = step.filled.to_string();
  switch (step.what) {
  case order_step::placed:
    return fmt::format("placed, amount {}", step.amount.to_string());
  case order_step::edited:
    return fmt::format("edited, amount {}{}", step.amount.to_string(), by);
  case order_step::triggered:
    return "triggered";
  case order_step::filled:
    return fmt::format("filled {} in trade {}, {} in all", step.amount.to_string(), step.trade_id, filled);
  case order_step::cancelled:
    return fmt::format("cancelled ({}), {} filled{}", step.reason, filled, by);
  }
  return {};
}

std::string text_of(const told_answer& answer) {
  constexpr std::string_view acts[] = {"place", "edit", "cancel"};
  return fmt::format("a user's {} of {:.6f} s: {} {}", acts[static_cast<std::size_t>(answer.act)],
                     static_cast<double>(answer.asked_us) / 1e6,
                     answer.outcome.empty() ? "no answer came" : answer.outcome, answer.text);
}

std::string text_of(const told_event& event) {
  std::string fields;
  for (const auto& field : event.what.fields)
    if (field.key != "label") {
      fields += " " + field.key + "=";
      observe::append_text(fields, field.value);
    }
  return fmt::format("{} says {}:{} {}", connection_of(event.what), event.what.kind, fields, event.what.cause);
}

std::string text_of(const shown_order& shown) {
  return fmt::format("{} shows it as {}, {} filled", shown.connection,
                     shown.in_doubt  ? "in doubt"
                     : shown.is_live ? "live"
                                     : "over",
                     shown.filled.to_string());
}

std::string text_of(const trouble& one) {
  auto text = one.type + (one.target.empty() ? "" : " " + one.target);
  if (one.to_us < 0)
    text += " to the end";
  else if (one.to_us > one.from_us)
    text += fmt::format(" until {:.6f} s", static_cast<double>(one.to_us) / 1e6);
  return text;
}

/// Only looks that show something else than the one before.
void add_looks(lines& out, const order_file& file) {
  std::string before;
  for (const auto& [at, how, look] : file.seen)
    if (auto text = text_of(*how); text != before) {
      out.emplace_back(at, text);
      before = std::move(text);
    }
}

void add_order(lines& out, const order_file& file) {
  for (const auto* order : file.logged)
    for (const auto& step : order->steps)
      out.emplace_back(step.at_us, fmt::format("exchange: {} {}", order->order_id, text_of(step)));
  for (const auto* answer : file.answers)
    out.emplace_back(answer->at_us, text_of(*answer));
  for (const auto* event : file.events)
    out.emplace_back(event->at_us, text_of(*event));
  add_looks(out, file);
}

void add_troubles(lines& out, const std::vector<trouble>& troubles, std::int64_t from, std::int64_t to) {
  for (const auto& one : troubles)
    if (one.from_us <= to && (one.to_us < 0 || one.to_us >= from))
      out.emplace_back(one.from_us, "(" + text_of(one) + ")");
}

/// What happened to the connection that the order belongs to.
void add_connection(lines& out, const testimony& told, std::string_view connection, std::int64_t from,
                    std::int64_t to) {
  for (const auto& event : told.events)
    if (event.at_us >= from && event.at_us <= to && field_of(event.what, "label").empty() &&
        connection_of(event.what) == connection)
      out.emplace_back(event.at_us, text_of(event));
}

} // namespace

std::string tale_of(const case_file& all, std::string_view label, std::int64_t at_us) {
  lines told;
  if (const auto* file = label.empty() ? nullptr : all.find(label); file != nullptr)
    add_order(told, *file);
  auto from = at_us;
  for (const auto& [at, text] : told)
    from = std::min(from, at);
  add_connection(told, all.told(), all.placer_of(label), from - around_us, at_us + around_us);
  add_troubles(told, all.exchange().troubles, from - around_us, at_us + around_us);
  add_troubles(told, all.told().troubles, from - around_us, at_us + around_us);
  std::ranges::stable_sort(told, {}, &lines::value_type::first);
  std::string text;
  for (std::size_t i = 0; i < std::min(told.size(), lines_max); ++i)
    text += fmt::format("    {:>11.6f} s  {}\n", static_cast<double>(told[i].first) / 1e6, told[i].second);
  return text;
}

} // namespace cafnode::chaos
