#include "actors/pool/state/forecast_events.hpp"

#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::pool {

namespace {

bool is_due_in(const node_outlook& outlook, const forecast& one) {
  return std::ranges::any_of(outlook.forecasts,
                             [&one](const forecast& each) { return each.is_due && each.has_trend_of(one); });
}

} // namespace

void add_forecast_events(const std::string& node, const node_outlook& before, const node_outlook& now,
                         std::vector<observe::event>& into) {
  const auto add = [&](std::string_view kind, std::string cause, observe::field_list fields) {
    into.push_back({0, {}, std::string{kind}, node, std::move(cause), {}, std::move(fields)});
  };
  for (const auto& each : now.forecasts)
    if (each.is_due && !is_due_in(before, each))
      add(happened::forecast_raised, text_of(each),
          event_fields::forecast_raised{.trend = word_of(each.kind),
                                        .exchange = each.exchange,
                                        .value = each.value,
                                        .limit = limit_of(each.kind),
                                        .seconds_left = each.seconds_left});
  for (const auto& each : before.forecasts)
    if (each.is_due && !is_due_in(now, each))
      add(happened::forecast_cleared, fmt::format("the trend of {} is no longer near its limit", word_of(each.kind)),
          event_fields::forecast_cleared{.trend = word_of(each.kind), .exchange = each.exchange});
}

} // namespace cafnode::pool
