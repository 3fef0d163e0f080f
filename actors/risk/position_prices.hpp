#pragma once

#include "actors/risk/holdings.hpp"

// Which contract and which price a pool's position is valued by. Pure.
namespace cafnode::risk {

/// What one node has heard of mark prices. Both sources keep wanted what they are asked for.
struct heard_marks {
  mark_source fresh;
  /// However old it is.
  std::function<std::optional<dated_price>(const std::string& exchange, const std::string& instrument)> latest;
  quote_source best{};
};

/// Whether a position of this kind of instrument is an amount of coins. That of an option is not.
[[nodiscard]] inline bool has_coins(std::string_view kind) noexcept {
  return kind == "future" || kind == "spot";
}

[[nodiscard]] contract_terms terms_of(const venues::instrument_rules& listed);

/// The stored terms come first: the stored sums are in their unit. None: they were never known.
[[nodiscard]] std::optional<contract_terms> contract_of(const pool_holdings& pool, std::string_view instrument);

/// Whether it has expired, or this node's list lacks it.
[[nodiscard]] bool has_ended(const pool_holdings& pool, const std::string& instrument, std::int64_t now_ms);

/// An option can be worth nothing, and a spread less than that.
[[nodiscard]] bool can_be_price(base::numeric mark, const contract_terms& terms) noexcept;

struct position_price {
  dated_price price;
  bool is_fresh = false; // a mark price of the last seconds
  bool is_old = false;   // the market may have moved since; not so after a delivery, or just before an expiry
};

/// The delivery price, else a fresh mark price, else the latest that this node has heard or the pool has stored.
/// None: it has never had a price.
[[nodiscard]] std::optional<position_price> price_of(const pool_holdings& pool, const std::string& instrument,
                                                     const contract_terms& terms, const heard_marks& marks,
                                                     std::int64_t now_ms);

} // namespace cafnode::risk
