#include "actors/risk/due_bookings.hpp"

#include <algorithm>

namespace cafnode::risk {

namespace {

constexpr std::int64_t delivery_wait_ms = std::chrono::milliseconds{delivery_wait}.count();
constexpr std::int64_t price_every_ms = std::chrono::milliseconds{price_stored_every}.count();

/// The positions of all holders in one instrument.
struct instrument_positions {
  bool is_closed = true;    // by the ledgers
  bool is_open = false;     // by the ledgers or by the book
  bool is_unpriced = false; // something came or went without a fill
  std::int64_t since_ms = 0;
};

/// A period ends two seconds before the full minute, so that a day's last price is stored before midnight.
std::int64_t period_of(std::int64_t at_ms) {
  return (at_ms + 2'000) / price_every_ms;
}

class booking_finder {
public:
  booking_finder(const holdings& held, const pool_holdings& pool, const market_sources& market, std::int64_t now_ms)
      : held_{held}, pool_{pool}, stored_{pool.profits.values}, market_{market}, now_ms_{now_ms} {}

  due_bookings find() {
    for (const auto& [instrument, positions] : by_instrument()) {
      add_values(instrument, positions);
      if (positions.is_unpriced)
        add_change(instrument, positions);
    }
    for (const auto& currencies : needed_rates())
      add_rate(currencies);
    return std::move(due_);
  }

private:
  [[nodiscard]] std::map<std::string, instrument_positions> by_instrument() const {
    std::map<std::string, instrument_positions> all;
    for (const auto& [holder, size] : pool_.sizes) {
      const auto* known = entry_of(pool_.profits.rows, holder);
      auto row = known != nullptr ? *known : profit_row{};
      begin_day(row, now_ms_ / day_ms, entry_of(stored_.prices, holder.first));
      auto& positions = all[holder.first];
      positions.is_closed = positions.is_closed && size.is_zero();
      positions.is_open = positions.is_open || !size.is_zero() || row.is_open();
      positions.is_unpriced = positions.is_unpriced || known == nullptr || needs_price(row, size, now_ms_ / day_ms);
      positions.since_ms = std::max(positions.since_ms, row.since_ms);
    }
    return all;
  }

  /// The node with the pool's first connection stores its values. The others step in when it has missed a period.
  [[nodiscard]] bool is_own_turn(std::int64_t stored_ms) const {
    return pool_.is_here || period_of(now_ms_) - period_of(stored_ms) >= 2;
  }

  [[nodiscard]] bool is_round_full() const {
    return due_.values.contracts.size() + due_.values.prices.size() >= booked_values_max;
  }

  void add_values(const std::string& instrument, const instrument_positions& positions) {
    if (is_round_full())
      return;
    const auto* stored = entry_of(stored_.contracts, instrument);
    // Nodes read the instrument list at different times, so only one of them may change stored terms.
    if (const auto* listed = pool_.rules_of(instrument); listed != nullptr && (pool_.is_here || stored == nullptr))
      if (auto terms = terms_of(*listed); !terms.profit_currency.empty() && (stored == nullptr || *stored != terms))
        due_.values.contracts[instrument] = std::move(terms);
    if (const auto terms = positions.is_open ? contract_of(pool_, instrument) : std::nullopt)
      add_price(instrument, *terms, positions);
  }

  void add_price(const std::string& instrument, const contract_terms& terms, const instrument_positions& positions) {
    constexpr std::int64_t jitter_ms = 1'000; // a heard price is dated by the steady clock
    const auto* stored = entry_of(stored_.prices, instrument);
    const auto stored_ms = stored != nullptr ? stored->at_ms : positions.since_ms;
    if (has_ended(pool_, instrument, now_ms_)) {
      if (stored != nullptr && stored->is_final)
        return;
      if (add_delivery(instrument, terms, stored_ms))
        return;
    }
    const auto known = price_of(pool_, instrument, terms, market_.marks, now_ms_);
    if (!known)
      return;
    const auto at_ms = known->price.at_ms;
    // A first price, and the last of a feed that has stopped, are stored at once and by any node: no other may have it.
    if (stored == nullptr || (known->is_fresh ? is_own_turn(stored_ms) && period_of(at_ms) != period_of(stored_ms)
                                              : at_ms > stored_ms + jitter_ms))
      due_.values.prices[instrument] = known->price;
  }

  /// False: its delivery price is not known.
  bool add_delivery(const std::string& instrument, const contract_terms& terms, std::int64_t priced_ms) {
    const bool has_expired = terms.expires_ms != 0 && terms.expires_ms <= now_ms_;
    const auto ended_ms = has_expired ? terms.expires_ms : priced_ms;
    // Bybit also settles a contract that goes on, every eight hours.
    const auto since_ms = ended_ms - delivery_wait_ms;
    const auto delivered = market_.deliveries(pool_.account, instrument);
    if (delivered && delivered->at_ms >= since_ms && can_be_price(delivered->value, terms)) {
      due_.values.prices[instrument] = {delivered->value, std::max(delivered->at_ms, priced_ms), true};
      return true;
    }
    if (pool_.is_here || !has_expired) { // of a delisting, only this node may know
      auto& earliest = due_.undelivered.try_emplace(terms.profit_currency, since_ms).first->second;
      earliest = std::min(earliest, since_ms);
    }
    return false;
  }

  void add_change(const std::string& instrument, const instrument_positions& positions) {
    if (!has_ended(pool_, instrument, now_ms_)) {
      const auto terms = contract_of(pool_, instrument).value_or(contract_terms{});
      if (const auto mark = market_.marks.fresh(pool_.exchange, instrument); mark && can_be_price(*mark, terms))
        due_.changes.push_back({pool_.name, instrument, now_ms_, mark});
      return;
    }
    // A full round has not looked for its delivery price.
    if (!positions.is_closed || due_.values.prices.contains(instrument) || is_round_full())
      return;
    const auto* last = entry_of(stored_.prices, instrument);
    if (last != nullptr && !last->is_final && !has_waited_for_delivery(instrument, *last))
      return;
    due_.changes.push_back(
        {pool_.name, instrument, now_ms_, last != nullptr ? std::optional{last->value} : std::nullopt});
  }

  /// A node that was down at the expiry has to ask the exchange first, however long ago that was.
  [[nodiscard]] bool has_waited_for_delivery(const std::string& instrument, const dated_price& last) const {
    const auto expires_ms = contract_of(pool_, instrument).value_or(contract_terms{}).expires_ms;
    const auto ended_ms = expires_ms <= now_ms_ ? std::max(expires_ms, last.at_ms) : last.at_ms;
    return now_ms_ - std::max(ended_ms, held_.started_ms) >= delivery_wait_ms;
  }

  /// Those that a loss limit needs today.
  [[nodiscard]] std::set<currency_pair> needed_rates() const {
    std::set<currency_pair> all;
    for (const auto& [holder, row] : pool_.profits.rows) {
      const auto& [instrument, key] = holder;
      const auto* limits = entry_of(held_.rules->limits(), key.empty() ? pool_scope(pool_.name) : key_scope(key));
      const auto* terms = entry_of(stored_.contracts, instrument);
      if (limits == nullptr || !limits->loss || terms == nullptr ||
          (row.total.size.is_zero() && row.day < now_ms_ / day_ms))
        continue;
      all.emplace(terms->profit_currency, limits->loss->currency);
      for (const auto* amounts : {&row.today.fees, &row.today.funding})
        for (const auto& [currency, amount] : *amounts)
          all.emplace(currency, terms->profit_currency);
    }
    std::erase_if(all, [](const currency_pair& each) {
      return each.first.empty() || each.first == each.second || (is_pegged(each.first) && is_pegged(each.second));
    });
    return all;
  }

  void add_rate(const currency_pair& currencies) {
    const auto* stored = entry_of(stored_.rates, currencies);
    if (stored != nullptr && (period_of(stored->at_ms) == period_of(now_ms_) || !is_own_turn(stored->at_ms)))
      return;
    if (stored == nullptr && stored_.rates.size() >= stored_rates_max &&
        std::ranges::all_of(stored_.rates, [this](const auto& each) { return now_ms_ - each.second.at_ms < day_ms; }))
      return; // it would push out one that is in use
    if (const auto rate = market_.rates->convert(base::numeric::whole(1), currencies.first, currencies.second,
                                                 pool_.exchange, market_.marks.fresh))
      due_.values.rates[currencies] = {*rate, now_ms_};
  }

  const holdings& held_;
  const pool_holdings& pool_;
  const market_values& stored_;
  const market_sources& market_;
  std::int64_t now_ms_;
  due_bookings due_;
};

} // namespace

due_bookings find_due_bookings(const holdings& held, const pool_holdings& pool, const market_sources& market,
                               std::int64_t now_ms) {
  return booking_finder{held, pool, market, now_ms}.find();
}

} // namespace cafnode::risk
