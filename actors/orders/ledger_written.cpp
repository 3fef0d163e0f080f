#include "actors/orders/ledger.hpp"
#include "actors/orders/ledger_change.hpp"
#include "actors/orders/written.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <utility>

// The part of the ledger that keeps its books in order, and writes them down.
namespace cafnode::orders {

namespace {

bool do_fills_add_up(const intent& order) {
  numeric traded;
  for (const auto& attempt : order.attempts)
    traded += attempt.traded;
  return order.totals == totals_of(order.fills) && order.totals.amount == order.filled && traded == order.filled;
}

/// Adds a finding for each row of `book` whose open amounts are others in `other`.
void compare_open_amounts(const exposure_book& book, const exposure_book& other, std::vector<std::string>& findings) {
  for (const auto& [key, rows] : book.by_key())
    for (const auto& [instrument, row] : rows)
      if (const auto same = other.of(key, instrument); same.buying != row.buying || same.selling != row.selling ||
                                                       same.stops_buying != row.stops_buying ||
                                                       same.stops_selling != row.stops_selling || same.uses != row.uses)
        findings.push_back(
            fmt::format("the open amount of {} in {}", key.empty() ? "all orders" : "the key " + key, instrument));
}

} // namespace

std::vector<std::string> ledger::verify() const {
  std::vector<std::string> findings;
  ledger recounted{labels_, birth_ms_, limits_};
  for (const auto& [number, order] : live_) {
    recounted.count(order, true);
    recounted.remember_ids(order);
    recounted.index_by_key(order);
    if (!do_fills_add_up(order))
      findings.push_back(fmt::format("the filled amount of order {}", number));
  }
  compare_open_amounts(recounted.exposures_, exposures_, findings);
  compare_open_amounts(exposures_, recounted.exposures_, findings);
  if (recounted.open_ != open_ || recounted.in_doubt_ != in_doubt_)
    findings.emplace_back("the counts of orders that are open and in doubt");
  if (recounted.unwanted_ != unwanted_)
    findings.emplace_back("the index of unwanted orders");
  auto keys_with_orders = numbers_by_key_;
  std::erase_if(keys_with_orders, [](const auto& entry) { return entry.second.empty(); });
  if (recounted.numbers_by_key_ != keys_with_orders)
    findings.emplace_back("the index of the keys' orders");
  if (!std::ranges::equal(recounted.ids_, ids_, {}, &decltype(ids_)::value_type::first,
                          &decltype(ids_)::value_type::first))
    findings.emplace_back("the index of users' IDs");
  const auto is_indexed = [this](const auto& wanted) {
    const auto [first, end] = order_ids_.equal_range(wanted.first);
    return std::any_of(first, end,
                       [&wanted](const auto& entry) { return entry.second.intent == wanted.second.intent; });
  };
  if (!std::ranges::all_of(recounted.order_ids_, is_indexed) ||
      !std::ranges::all_of(order_ids_, [this](const auto& entry) { return live_.contains(entry.second.intent); }))
    findings.emplace_back("the index of the exchange's order IDs");
  std::ranges::sort(findings);
  findings.erase(std::unique(findings.begin(), findings.end()), findings.end());
  return findings;
}

void ledger::count(const intent& one, bool adds) {
  exposures_.count(one, open_share{one}, adds);
  count_standing(one, adds);
}

void ledger::count_standing(const intent& order, bool adds) {
  if (!order.is_wanted && adds)
    unwanted_.insert(order.number);
  else if (!order.is_wanted)
    unwanted_.erase(order.number);
  for (const auto& each : order.attempts) {
    if (each.is_over() || (!adds && each.standing == standing::in_doubt && CAFNODE_MUTANT(doubt_left_counted)))
      continue;
    auto& sum = each.standing == standing::in_doubt ? in_doubt_ : open_;
    sum = adds ? sum + 1 : sum - 1;
  }
}

/// Most changes leave the open amount as it is, and finding its rows would be half of their cost.
void ledger::recount_exposure(const intent& order, const open_share& before) {
  const open_share after{order};
  if (after == before)
    return;
  if (order.fills.empty() || !CAFNODE_MUTANT(open_amount_left_counted))
    exposures_.count(order, before, false);
  exposures_.count(order, after, true);
}

/// The sizes show that a change has taken one of the order's IDs out of an index.
std::size_t ledger::hash_of_ids(const intent& order) const {
  constexpr std::size_t odd_factor = 1'000'003;
  const std::hash<std::string> hash;
  auto combined = (hash(order.id) + ids_.size()) * odd_factor + order_ids_.size();
  for (const auto& each : order.attempts)
    combined = combined * odd_factor + hash(each.report.order_id);
  return combined;
}

void ledger::remember_ids(const intent& one) {
  const auto is_its = [&one](const auto& each) { return each.second.intent == one.number; };
  for (const auto& each : one.attempts)
    if (const auto [first, end] = order_ids_.equal_range(each.report.order_id);
        each.is_known() && std::none_of(first, end, is_its))
      order_ids_.emplace_hint(end, each.report.order_id, place_of{one.number, each.number});
  if (!one.id.empty() && !ids_.contains(one.id))
    ids_.emplace(one.id, one.number);
}

void ledger::index_by_key(const intent& order) {
  if (order.origin.key.empty())
    return;
  auto& numbers = numbers_by_key_[order.origin.key];
  numbers.insert(numbers.end(), order.number);
}

std::vector<const intent*> ledger::live_of(std::string_view key) const {
  std::vector<const intent*> orders;
  if (key.empty()) {
    for (const auto& [number, order] : live_)
      orders.push_back(&order);
  } else if (const auto numbers = numbers_by_key_.find(key); numbers != numbers_by_key_.end()) {
    for (const auto number : numbers->second)
      orders.push_back(&live_.at(number));
  }
  return orders;
}

void ledger::shelve(std::uint64_t number) {
  const auto found = live_.find(number);
  const auto& one = found->second;
  unwanted_.erase(number);
  if (const auto numbers = numbers_by_key_.find(one.origin.key); numbers != numbers_by_key_.end())
    numbers->second.erase(number); // the set stays, which saves the key's next order an allocation
  for (const auto& each : one.attempts)
    for (auto [at, end] = order_ids_.equal_range(each.report.order_id); at != end;)
      at = at->second.intent == number ? order_ids_.erase(at) : std::next(at);
  if (!one.id.empty() && !CAFNODE_MUTANT(id_left_indexed))
    ids_.erase(one.id);
  const bool may_have_left =
      one.remainder() > numeric{} || one.filled < one.amount_to_close() || one.asked.follows_position;
  if (one.asked.is_protective && one.is_wanted && may_have_left &&
      std::ranges::any_of(one.attempts, &attempt::is_known) && std::ranges::count(failed_stops_, number) == 0) {
    if (failed_stops_.size() >= failed_stops_max)
      failed_stops_.erase(failed_stops_.begin());
    failed_stops_.push_back(number);
  }
  ended_.put(std::move(found->second));
  live_.erase(found);
}

void ledger::write(const std::function<void(std::string_view)>& item) const {
  item(record_of(item_kind::head, ledger_head{birth_ms_, last_, sums_.all()}));
  for (const auto& [number, one] : live_)
    item(record_of(item_kind::live, one));
  const auto ended = record_of(item_kind::ended);
  std::string text;
  ended_.for_each([&](std::string_view packed) {
    item(text.assign(ended).append(packed));
    return true;
  });
  const auto spared = record_of(item_kind::spared);
  ended_.for_each_spared([&](std::string_view packed) { item(text.assign(spared).append(packed)); });
  item(record_of(item_kind::legs, stored_legs{legs_, sums_.legs()}));
  item(record_of(item_kind::key_positions, sums_.saved_keys()));
  item(record_of(item_kind::losses, losses_));
  if (const auto requests = sums_.saved_requests(); !requests.rows.empty())
    item(record_of(item_kind::requests, requests));
}

bool ledger::recall(std::string_view item) {
  static const auto ended = record_of(item_kind::ended);
  if (item.starts_with(ended)) // a million of them are not unpacked at each start
    return ended_.put_packed(item.substr(ended.size()));
  ledger_item read;
  if (!read_record(item, read))
    return false;
  if (auto* head = std::get_if<item_kind::head>(&read)) {
    if (head->birth_ms < 0 || head->birth_ms > label_shape::birth_ms_max)
      return false;
    birth_ms_ = head->birth_ms;
    labels_.use_birth(birth_ms_);
    last_ = head->last;
    sums_.restore_all(std::move(head->positions));
  } else if (auto* live = std::get_if<item_kind::live>(&read)) {
    const auto [kept, is_new] = live_.try_emplace(live->number, std::move(*live));
    if (!is_new)
      return false;
    count(kept->second, true);
    remember_ids(kept->second);
    index_by_key(kept->second);
    touched_.push_back(kept->first);
  } else if (const auto* settled = std::get_if<item_kind::ended>(&read)) {
    ended_.put(*settled);
  } else if (const auto* spared = std::get_if<item_kind::spared>(&read)) {
    ended_.put_spared(*spared);
  } else if (auto* stored = std::get_if<item_kind::legs>(&read)) {
    legs_ = std::move(stored->legs);
    sums_.restore_legs(std::move(stored->sums));
  } else if (const auto* positions = std::get_if<item_kind::key_positions>(&read)) {
    sums_.restore_keys(*positions);
  } else if (const auto* requests = std::get_if<item_kind::requests>(&read)) {
    for (const auto& [request, amount] : requests->rows)
      sums_.add_to_request(request, amount);
  } else {
    losses_ = std::get<item_kind::losses>(std::move(read));
  }
  return true;
}

} // namespace cafnode::orders
