#include "actors/venues/okx/decode_rest.hpp"

#include "actors/venues/account_figures.hpp"

#include <array>
#include <limits>
#include <optional>

namespace cafnode::okx {

namespace {

constexpr key_set<4> rest_keys{"answer", 1, {"code", "msg", "data", "outTime"}};
constexpr key_set<15> instrument_keys{"instrument",
                                      5,
                                      {"instId", "state", "tickSz", "lotSz", "minSz", "ctVal", "ctMult", "expTime",
                                       "instIdCode", "instType", "ctType", "settleCcy", "quoteCcy", "maxLmtSz",
                                       "maxMktSz"}};
constexpr key_set<6> wallet_keys{"balance", 1, {"details", "imr", "mmr", "totalEq", "adjEq", "availEq"}};
constexpr key_set<6> coin_keys{"coin", 2, {"ccy", "cashBal", "eq", "availBal", "imr", "mmr"}};
constexpr key_set<4> account_keys{"account", 1, {"posMode", "acctLv", "autoLoan", "enableSpotBorrow"}};
constexpr key_set<1> time_keys{"time", 1, {"ts"}};

/// What is needed of an instrument beside its rules.
struct instrument_words {
  std::array<std::string_view, 13> texts{}; // by key
  base::numeric value, multiplier;
  std::string too_fine; // a rule that a number cannot hold, and its value
};

bool read_instrument_field(reader& in, std::size_t key, std::string_view name, instrument_row& row,
                           instrument_words& words) {
  auto& to = row.rules;
  if (key == 7 || key == 8)
    return read_whole(in, name, key == 7 ? to.expires_ms : row.code);
  if (key > 12)
    return read_rounded(in, name, key == 13 ? to.amount_max : to.market_amount_max);
  if (key < 2 || key > 8)
    return read_word(in, name, words.texts[key]);
  const std::array numbers{&to.tick, &to.amount_step, &to.amount_min, &words.value, &words.multiplier};
  if (!is_too_fine(in))
    return read_exact_or_blank(in, name, *numbers[key - 2]);
  words.too_fine.assign(name).append(" ").append(quoted(in).substr(0, 40));
  return true;
}

/// What one contract holds; nothing if a number cannot say it.
std::optional<base::numeric> contract_size(const instrument_words& words) {
  const auto multiplier = words.multiplier.is_zero() ? base::numeric::whole(1) : words.multiplier;
  const auto size = product(words.value, multiplier, base::rounding::toward_zero);
  if (size <= base::numeric{} || size == base::numeric::most() ||
      size != product(words.value, multiplier, base::rounding::away_from_zero))
    return std::nullopt;
  return size;
}

bool read_coin(reader& in, venues::balance_report& to) {
  const std::array amounts{&to.balance, &to.equity, &to.available};
  return in.walk(coin_keys, [&](std::size_t key, std::string_view name) {
    if (key > 3)
      return read_balance_figure(in, key - 4, to);
    return key == 0 ? in.text(name, to.currency) : read_rounded(in, name, *amounts[key - 1]);
  });
}

} // namespace

bool read_rest_head(reader& in, rest_head& to) {
  reader::mark data = nullptr;
  const bool read = in.walk(rest_keys, [&](std::size_t key, std::string_view name) {
    if (key == 2)
      data = in.here();
    if (key == 3 && in.peek() == '"')
      to.exchange_us = static_cast<std::int64_t>(number_in(quoted(in)));
    return key == 0 ? read_code(in, name, to.code) : key >= 2 || read_word(in, name, to.message);
  });
  if (!read)
    return false;
  if (!in.at_end())
    return in.fail(fault_kind::not_json, "goes on behind its end", "answer");
  to.has_data = data != nullptr;
  if (!to.has_data)
    return to.code != 0 || in.fail(fault_kind::wrong_shape, "is not there", "data");
  in.go_to(data);
  return true;
}

bool read_row(reader& in, instrument_row& to) {
  instrument_words words;
  if (!in.walk(instrument_keys,
               [&](std::size_t key, std::string_view name) { return read_instrument_field(in, key, name, to, words); }))
    return false;
  auto& rules = to.rules;
  const auto state = words.texts[1];
  const bool is_spot = words.texts[9] == "SPOT";
  rules.name = words.texts[0];
  rules.kind = is_spot ? "spot" : "future";
  rules.currency = words.texts[is_spot ? 12 : 11];
  // A contract has its pair only in its name, as BTC-USDT-SWAP or BTC-USD_UM-SWAP.
  const auto pair = words.texts[0];
  const auto behind_base = pair.substr(pair.find('-') + 1);
  rules.base_currency = pair.substr(0, pair.find('-'));
  rules.quote_currency = behind_base.substr(0, behind_base.find_first_of("-_"));
  rules.settlement_currency = words.texts[11];
  rules.is_inverse = words.texts[10] == "inverse";
  rules.contract = is_spot ? rules.amount_step : base::numeric::whole(1);
  rules.unit_size = is_spot ? base::numeric{} : contract_size(words).value_or(base::numeric{});
  if (is_spot) // there it counts USDT
    rules.market_amount_max = {};
  rules.state = state == "live"      ? venues::instrument_state::open
                : state == "expired" ? venues::instrument_state::over
                                     : venues::instrument_state::paused;
  if (!words.too_fine.empty())
    rules.unusable =
        rules.name.substr(0, 64) + " cannot be traded: its " + words.too_fine + " has more than 18 decimal places";
  else if (!is_spot && rules.unit_size.is_zero()) // no order could be valued
    rules.unusable = rules.name.substr(0, 64) + " cannot be traded: OKX gives no size of its contract that can be held";
  return true;
}

bool read_row(reader& in, wallet_row& to) {
  return in.walk(wallet_keys, [&](std::size_t key, std::string_view name) {
    if (key != 0)
      return read_balance_figure(in, key - 1, to.total);
    return in.records(name, to.coins, [&in](venues::balance_report& coin) { return read_coin(in, coin); });
  });
}

bool read_row(reader& in, account_row& to) {
  return in.walk(account_keys, [&](std::size_t key, std::string_view name) {
    if (key < 2)
      return read_word(in, name, key == 0 ? to.position_mode : to.level);
    (key == 2 ? to.auto_borrows : to.borrows_on_spot) = in.peek() == 't';
    return true;
  });
}

bool read_row(reader& in, time_row& to) {
  return in.walk(time_keys, [&](std::size_t, std::string_view name) { return read_whole(in, name, to.at_ms); });
}

} // namespace cafnode::okx
