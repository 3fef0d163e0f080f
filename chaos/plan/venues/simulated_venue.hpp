#pragma once

#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/world_plan.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/rng.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// Of each account of the simulator, where keys have one.
inline constexpr std::string_view simulated_passphrase = "sim-passphrase";

/// What one exchange entry of a node trades. Its price begins at 60,000, and moves in steps that divide 0.5.
struct simulated_market {
  std::string_view instrument;
  std::string_view hedge_instrument{}; // has the same lot; empty: there is none, and pools do not hedge
  std::int64_t plan_units = 1;         // plans count amounts in contracts of 10; so many of their units are one here
  std::string_view channel{}; // that only its logged-in connections subscribe to; empty: the venue has one market
  std::string_view twin_instrument{}; // has the same lot and price, and may have the same order ids; empty: none
  std::int64_t units_per_coin = 0;    // of its amounts; 0: it is inverse, and an amount in a plan is the order's value

  [[nodiscard]] base::numeric amount_of(base::numeric planned) const {
    return base::numeric::from_units(planned.units() / plan_units)
        .rounded(base::decimal::places, base::rounding::toward_zero);
  }

  /// In USD, rounded down.
  [[nodiscard]] base::numeric value_of(base::numeric amount, base::numeric price) const {
    return base::numeric::from_units(units_per_coin == 0 ? amount.units() * plan_units
                                                         : amount.units() / units_per_coin * price.whole_part());
  }
};

/// A fault that plans draw, and one param other than its default.
struct drawn_kind {
  std::string_view type;
  std::string_view param{};
  std::string_view value{};
};

/// A request of somebody who trades on an account beside the nodes.
struct foreign_request {
  user_act act = user_act::place;
  std::size_t market = 0;
  bool buys = true;
  std::string amount;
  std::string price;
  std::string label;    // may be empty
  std::string order_id; // of an edit or a cancel
  std::int64_t now_ms = 0;
  std::string key{}; // of the account, where each request is signed
  std::string secret{};
};

/// How such a trader speaks, over one socket.
struct foreign_protocol {
  std::string_view path;
  std::string (*login)(std::string_view key, std::string_view secret, std::int64_t now_ms);
  std::string_view welcome; // only the answer to a good login has this text
  std::string (*request)(const foreign_request& wanted);
  std::string_view order_id_at;           // a JSON pointer into an answer
  std::string_view address = "127.0.0.1"; // not that of the nodes, where the venue bans addresses
};

/// All that simulations and scripts need of a venue beside its rows in the product. A new venue is a file beside this
/// one, and an entry in simulated_venue.cpp.
struct simulated_venue {
  std::span<const simulated_market> markets; // hedges and strategies trade the first
  bool has_spreads = false;                  // and lists them in one entry with its other instruments
  bool has_thin_books = false;               // its lots, and so the quotes of the simulated market, are small
  std::int64_t lowest_tier = 5;              // orders a second
  std::uint32_t address_load = 1; // how much more of an address than one socket and its login a connection needs
  /// Adds the world to an exchange entry that has the venue's defaults.
  void (*configure)(const world_plan& world, conf::exchange_config& exchange);
  /// The simulator's settings for the world's rate limits, as a JSON object.
  std::string (*limit_settings)(const world_plan& world);
  /// Draws `exchange_settings`, and what else of the venue differs from run to run.
  void (*draw_settings)(world_plan& world, std::size_t accounts, base::rng& chance);
  std::span<const drawn_kind> faults;            // of `caf-chaos sim`
  std::span<const drawn_kind> pool_faults;       // none by which it refuses for good what is placed again
  std::string_view late_execution;               // the fault, with a param `ms`, by which an order is carried out late
  std::string_view late_cancel;                  // likewise, by which orders outlive their loss
  std::string_view login_text;                   // what a proxy sees in a login
  std::span<const std::string_view> order_texts; // and in a new order
  foreign_protocol foreign;
  std::string_view timer_path{}; // of the REST request that sets a cancel timer; empty: the venue has none
  bool has_listen_key = false;
  bool announces_restarts = false; // some time before it closes sockets
};

extern const simulated_venue simulated_deribit;
extern const simulated_venue simulated_bybit;
extern const simulated_venue simulated_okx;
extern const simulated_venue simulated_binance;

[[nodiscard]] const simulated_venue& simulated(conf::venue venue) noexcept;

[[nodiscard]] inline const simulated_market& market_of(const world_plan& world) noexcept {
  return simulated(world.venue).markets[world.market];
}

/// In either case. None: there is no venue of this name.
[[nodiscard]] std::optional<conf::venue> venue_named(std::string_view name);

/// Why a command line cannot have this name; empty: it can.
[[nodiscard]] std::string why_no_venue(const std::string& name);

/// A path of an actor or of a key, for nodes whose exchange entry has the name of another venue.
[[nodiscard]] std::string renamed(std::string path, conf::venue from, conf::venue to);

} // namespace cafnode::chaos
