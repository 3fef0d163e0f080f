#include "actors/pool/block_holder.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/pool/state/reserve_book.hpp"
#include "actors/risk/reserve_rules.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

constexpr std::int64_t block_ahead_ms = 2'000;
constexpr std::int64_t block_slack_ms = 1'000;

/// For the mutant: room that cancels have freed, of which the log knows nothing yet.
base::numeric unlogged_room(const orders::ledger& logged, const session::tenure& own, const risk::reserve& limit) {
  const auto side = limit.kind == risk::reserve_kind::buy ? venues::side::buy : venues::side::sell;
  const auto held_in = [&](const orders::ledger& book) {
    return book.exposure_of(risk::key_in(limit.scope), limit.instrument).at_worst(side);
  };
  base::numeric room;
  for (const auto& ledger : own.records->opened())
    room += std::max(base::numeric{}, held_in(logged) - ledger->read(held_in));
  return room;
}

/// For the simulation, whose strategies trade one instrument: only its family covers it then.
void name_expired_instruments(session::label_block& block) {
  for (auto& instrument : block.instruments)
    if (block.is_in_family(instrument))
      instrument = instrument.substr(0, instrument.find('-')) + "-26MAR21";
}

std::size_t bytes_of(const session::label_block& block) {
  command::connection_report report;
  report.block = block;
  return size_of(report);
}

} // namespace

block_holder::block_holder(keeper_context& context, std::string connection, session::tenure& of,
                           venues::wide_lists lists)
    : at_{context}, connection_{std::move(connection)}, tenure_{of}, uses_{lists} {
  tenure_.permit.use(this);
}

block_holder::~block_holder() {
  tenure_.permit.use(nullptr);
}

void block_holder::want(const std::string& key, const std::string& instrument) {
  is_cramped_ = is_cramped_ || (row().said.block.instruments.empty() && CAFNODE_MAYBE("block.covers_by_rules"));
  uses_.use_bounds(is_cramped_ ? block_uses::bounds{0, 0} : block_uses::bounds{});
  has_new_use_ = uses_.add(key, instrument, at_.tables().rules, at_.now()) || has_new_use_;
}

template<class Test>
bool block_holder::is_still_asked(Test test) const {
  return test(asked_) && std::ranges::all_of(under_way_, [&test](const auto& report) { return test(report.second); });
}

bool block_holder::enter(const std::string& key, const std::string& instrument) {
  if (!is_still_asked([&](const session::label_block& block) { return block.covers(key, instrument); }))
    return false;
  want(key, instrument); // so that it is not dropped as idle meanwhile
  ++entered_;
  return true;
}

const session::label_block& block_holder::next(bool is_due, bool is_usable) {
  // Without a block, another connection can take the ID of an order that waits at the gate. So that order must not
  // find a new block.
  if (entered_ != 0 && asked_.instruments.empty())
    return asked_;
  const bool has_changed =
      is_usable ? !uses_.empty() && (has_new_use_ || asked_.instruments.empty()) : !asked_.instruments.empty();
  if (!has_changed && (!is_due || asked_.instruments.empty()))
    return asked_;
  has_new_use_ = false;
  uses_.forget_idle(at_.tables().rules, at_.now());
  asked_ = uses_.block();
  if (!is_usable || uses_.empty() || !has_keys())
    return asked_ = {};
  if (is_cramped_)
    name_expired_instruments(asked_);
  const auto exchange_ms = at_.stamp_ms() + tenure_.exchange_lead_ms;
  until_ms_ = std::max(until_ms_, exchange_ms + block_ahead_ms);
  asked_.from_ms = exchange_ms - block_slack_ms;
  asked_.until_ms = until_ms_;
  asked_.at_ms = exchange_ms;
  ask_for_reserves();
  return asked_;
}

/// The rate is asked for as if nothing of it were spent: it comes back sooner than the next report is committed.
void block_holder::ask_for_reserves() {
  constexpr std::int64_t rate_refilled_ms = 60'000;
  const auto& rules = at_.tables().rules;
  rules_version_ = rules.version();
  asked_.asked.clear();
  if (!has_keys() || rules.limits().empty())
    return;
  const auto* list = row_of(at_.picture.instruments, at_.tables().spec_of(row()).exchange);
  const auto table = list != nullptr ? (*list)->table() : nullptr;
  for (auto& limit : uses_.limits(rules, row().pool)) {
    if (const auto* listed = table ? table->find(limit.instrument) : nullptr)
      limit.unit_size = listed->unit_size;
    limit.amount =
        reserve_due(at_.picture.state, row(), limit, asked_.at_ms + rate_refilled_ms).value_or(base::numeric{});
    if (limit.amount > base::numeric{})
      asked_.asked.push_back(std::move(limit));
  }
  while (!asked_.asked.empty() && bytes_of(asked_) > block_bytes_max)
    asked_.asked.resize(asked_.asked.size() * 15 / 16);
}

void block_holder::reported(std::uint64_t place) {
  under_way_.emplace_back(place, asked_);
}

void block_holder::follow(bool is_current, bool is_home) {
  while (!under_way_.empty() && under_way_.front().first <= at_.out.committed())
    under_way_.pop_front();
  if (rules_version_ != at_.tables().rules.version()) // a lower limit holds from now on, and the log hears of it later
    ask_for_reserves();
  is_current_ = is_current;
  tenure_.permit.follow(std::max(tenure_.records->journal()->synced(), is_current ? row().records : 0), is_home);
}

const session::label_block* block_holder::granted() const {
  const auto* own = is_current_ ? row_of(at_.tables().connections, connection_) : nullptr;
  return own != nullptr && own->epoch == tenure_.epoch ? &own->said.block : nullptr;
}

bool block_holder::names(std::string_view key) const {
  const auto names_key = [key](const session::label_block& block) { return block.names(key); };
  return granted() != nullptr && names_key(*granted()) && is_still_asked(names_key);
}

bool block_holder::covers(std::string_view key, std::string_view instrument) const {
  const auto covers_both = [&](const session::label_block& block) { return block.covers(key, instrument); };
  return granted() != nullptr && covers_both(*granted()) && is_still_asked(covers_both);
}

/// What the log has reserved, and no report takes back.
base::numeric block_holder::kept_amount(const risk::reserve& limit) const {
  auto amount = std::min(risk::amount_in(row().reserves, limit), risk::amount_in(asked_.asked, limit));
  for (const auto& [place, block] : under_way_)
    amount = std::min(amount, risk::amount_in(block.asked, limit));
  return amount;
}

/// A standing reserve keeps others from filling the limit, but was granted without a look at any instrument. So the
/// home looks for itself at the room that the log shows.
base::numeric block_holder::reserved(const risk::reserve& limit) const {
  auto amount = kept_amount(limit);
  if (const auto standing = risk::standing_for(at_.tables().rules, limit))
    if (const auto most = kept_amount(*standing); most > amount)
      amount = CAFNODE_MUTANT(standing_reserve_unchecked)
                   ? most
                   : std::clamp(free_room(at_.picture.state, row(), limit, 0).value_or(most), amount, most);
  if (CAFNODE_MUTANT(unlogged_release_reused) && limit.kind != risk::reserve_kind::requests)
    amount += unlogged_room(at_.picture.state.ledger(connection_)->book(), tenure_, limit);
  return amount;
}

} // namespace cafnode::pool
