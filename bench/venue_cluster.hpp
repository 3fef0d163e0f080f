#pragma once

#include "bench/distant_ports.hpp"
#include "bench/pool_bed.hpp"
#include "bench/report.hpp"
#include "bench/simulator.hpp"

#include <array>

namespace cafnode::bench {

struct measured_market {
  conf::venue venue;
  std::string_view instrument;
  std::string_view amount;
};

inline constexpr auto measured_markets = std::to_array<measured_market>({{conf::venue::deribit, "BTC-PERPETUAL", "100"},
                                                                         {conf::venue::bybit, "BTCUSD", "100"},
                                                                         {conf::venue::okx, "BTC-USDT-SWAP", "0.2"},
                                                                         {conf::venue::binance, "BTCUSDT", "0.004"}});

[[nodiscard]] std::string whole_audit_of(const simulator& exchange);

/// By the name of the figure, and the venue.
using venue_samples = std::map<std::string, std::map<conf::venue, std::vector<double>>>;

/// Each figure is the median of its worst venue.
[[nodiscard]] figures worst_medians(const venue_samples& samples);

/// Three nodes with a direct pool and a quorum pool at each of the four venues. One node is the master, and the home
/// of all. What goes wrong is thrown as std::runtime_error.
class venue_cluster {
public:
  static constexpr std::size_t home_place = 2; // in Frankfurt, nearest to the exchanges
  static constexpr auto home_node = "node-3";

  /// Waits until the pools are healthy and at their home.
  venue_cluster(chaos::distances apart, const std::string& folder);
  venue_cluster(const venue_cluster&) = delete;
  venue_cluster& operator=(const venue_cluster&) = delete;
  ~venue_cluster();

  [[nodiscard]] static std::string pool_of(conf::venue venue, bool is_direct);
  [[nodiscard]] static std::string account_of(bool is_direct);

  /// As a strategy on that node's host reaches them: its own first.
  [[nodiscard]] std::vector<std::string> gateways_from(std::size_t place);

  /// The present moment in each exchange's log.
  [[nodiscard]] std::map<conf::venue, std::int64_t> exchange_times_us();

  [[nodiscard]] const simulator& exchange(conf::venue venue) const { return exchanges_.at(venue); }

  [[nodiscard]] pool_bed& bed() noexcept { return bed_; }

  [[nodiscard]] chaos::program& home() { return bed_.stage().launcher().node_program(home_place); }

  void cut_home_from_exchanges() { ways_.cut(home_node); }

private:
  [[nodiscard]] chaos::script_stage stage_at(conf::venue venue, bool is_direct) const;
  void adjust(conf::node_config& node);

  chaos::distances apart_;
  std::map<conf::venue, simulator> exchanges_;
  distant_ports ways_;
  std::array<std::uint16_t, 3> gateway_ports_{};
  pool_bed bed_; // starts the nodes, which needs all above
};

} // namespace cafnode::bench
