#include "actors/orders/instrument_table.hpp"

#include "actors/orders/name_distance.hpp"
#include "actors/orders/number_rules.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace cafnode::orders {

namespace {

using venues::instrument_rules;

bool is_control(char c) noexcept {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7f;
}

bool is_digit(char c) noexcept {
  return c >= '0' && c <= '9';
}

/// What comes before the first dash, with it: "BTC-", "ETH_USDC-"; empty for names without one.
std::string_view family_of(std::string_view instrument) noexcept {
  return instrument.substr(0, instrument.find('-') + 1);
}

std::optional<std::string> over(const instrument_rules& rules, base::moment now) {
  const auto wall_ms = base::to_unix_ms(now.wall);
  const auto margin = std::chrono::milliseconds{instrument_table::clock_margin}.count();
  if (rules.expires_ms != 0 && wall_ms - margin > rules.expires_ms)
    return fmt::format("{} has expired, {} s ago", rules.name, (wall_ms - rules.expires_ms) / 1000);
  if (rules.state == venues::instrument_state::over)
    return fmt::format("{} is closed for good: the exchange takes no orders in it any more", rules.name);
  return std::nullopt;
}

/// Whether a listed instrument of this family has just expired. New ones come then, however young the list is.
bool follows_expiry(const std::vector<instrument_rules>& listed, std::string_view instrument, base::moment now) {
  const auto family = family_of(instrument);
  const auto now_ms = base::to_unix_ms(now.wall);
  const auto since_ms = base::to_unix_ms(now.wall - instrument_table::trusted_for);
  return !family.empty() && std::ranges::any_of(instrument, is_digit) &&
         std::ranges::any_of(listed, [&](const instrument_rules& rules) {
           return rules.expires_ms >= since_ms && rules.expires_ms <= now_ms && rules.name.starts_with(family);
         });
}

} // namespace

checked_order checked(const venues::order_request& order) {
  const bool limit = order.kind == venues::order_kind::limit;
  return {order.instrument, order.amount, limit ? std::optional{order.price} : std::nullopt};
}

checked_order checked(const venues::edit_request& change, std::string_view instrument) {
  return {instrument, change.amount, change.price, true};
}

std::optional<std::string> impossible(const checked_order& order) {
  const auto instrument = order.instrument;
  if (instrument.empty())
    return "an order needs the name of an instrument";
  if (instrument.size() > instrument_table::name_bytes_max)
    return fmt::format("no instrument has a name of {} bytes: {} at most", instrument.size(),
                       instrument_table::name_bytes_max);
  if (std::ranges::any_of(instrument, is_control))
    return "no instrument has control characters in its name";
  if (order.amount <= base::numeric{})
    return fmt::format("amount {} is not above zero", order.amount.to_string());
  if (order.amount > order_amount_max)
    return fmt::format("amount {} is too large: {} at most", order.amount.to_string(), order_amount_max.to_string());
  return std::nullopt;
}

instrument_table::instrument_table(std::vector<instrument_rules> all, bool complete, base::time_point read_at)
    : all_{std::move(all)}, complete_{complete}, read_at_{read_at} {
  std::ranges::sort(all_, {}, &instrument_rules::name);
  const auto again = std::ranges::unique(all_, {}, &instrument_rules::name);
  all_.erase(again.begin(), again.end());
}

std::optional<std::string> instrument_table::why_not(const checked_order& order, base::moment now) const {
  if (auto wrong = impossible(order))
    return wrong;
  const auto* rules = find(order.instrument);
  if (rules == nullptr)
    return order.stands || follows_expiry(all_, order.instrument, now) ? std::nullopt
                                                                       : unknown(order.instrument, now.steady);
  if (auto wrong = over(*rules, now))
    return wrong;
  if (!rules->unusable.empty())
    return rules->unusable;
  if (auto wrong = wrong_amount(*rules, order.amount))
    return wrong;
  // Bybit would split a large exit into orders with unknown labels. For a stop that is better than none at all.
  const auto largest = order.price ? rules->amount_max : rules->market_amount_max;
  if (!order.stands && !(order.reduces && order.is_stop) && !largest.is_zero() && order.amount > largest)
    return fmt::format("amount {} is above {}, the largest {} order in {}: send it in parts", order.amount.to_string(),
                       largest.to_string(), order.price ? "limit" : "market", rules->name);
  if (auto wrong = order.price ? wrong_price(*rules, *order.price) : std::nullopt)
    return wrong;
  return order.price && !order.stands && !order.reduces ? wrong_value(*rules, order.amount, *order.price)
                                                        : std::nullopt;
}

const instrument_rules* instrument_table::find(std::string_view instrument) const noexcept {
  const auto at =
      std::ranges::lower_bound(all_, instrument, {}, [](const auto& one) -> std::string_view { return one.name; });
  return at != all_.end() && at->name == instrument ? &*at : nullptr;
}

/// Names of one family stand side by side.
bool instrument_table::has_family_of(std::string_view instrument) const {
  const auto family = family_of(instrument);
  const auto at =
      std::ranges::lower_bound(all_, family, {}, [](const auto& one) -> std::string_view { return one.name; });
  return !family.empty() && at != all_.end() && at->name.starts_with(family);
}

bool instrument_table::may_be_new(std::string_view instrument, base::time_point now) const {
  return now - read_at_ > trusted_for && std::ranges::any_of(instrument, is_digit) && has_family_of(instrument);
}

std::optional<std::string> instrument_table::unknown(std::string_view instrument, base::time_point now) const {
  if (!complete_ || may_be_new(instrument, now))
    return std::nullopt;
  const auto names = near(instrument);
  return fmt::format("the exchange lists no instrument {}{}", instrument,
                     names.empty() ? std::string{} : fmt::format("; near it: {}", fmt::join(names, ", ")));
}

std::vector<std::string_view> instrument_table::near(std::string_view instrument) const {
  name_distance distance{instrument};
  std::vector<std::pair<std::size_t, std::string_view>> nearest;
  for (const auto& one : all_) {
    const auto worst = nearest.size() < names_near_max ? name_distance::far : nearest.back().first;
    const auto found = distance.to(one.name, worst);
    if (found >= worst)
      continue;
    if (nearest.size() == names_near_max)
      nearest.pop_back();
    nearest.insert(std::ranges::upper_bound(nearest, found, {}, &std::pair<std::size_t, std::string_view>::first),
                   {found, one.name});
  }
  std::vector<std::string_view> names;
  for (const auto& [found, name] : nearest)
    names.push_back(name);
  return names;
}

} // namespace cafnode::orders
