#pragma once

#include "bench/market_maker.hpp"
#include "bench/pool_bed.hpp"

#include <array>

namespace cafnode::bench {

/// Processor time that each node has used, in seconds.
struct processor_reading {
  std::array<double, 3> trading_thread{};
  std::array<double, 3> all_threads{};
  base::time_point at{};
};

/// Three nodes with a direct pool, and an exchange-sim with a chain of options. One node is both home and master.
/// The settings are the defaults, but for the account's rate for orders. Throws std::runtime_error.
class chain_cluster {
public:
  static constexpr std::size_t home = 2;

  /// The burst is one second of `orders_per_second`.
  chain_cluster(std::size_t instruments, std::uint32_t orders_per_second, const std::string& folder);

  /// Makes so many keys with every limit, and logs them in at the home.
  [[nodiscard]] market_maker start_maker(std::size_t keys);

  [[nodiscard]] launched_nodes& nodes() noexcept { return bed_.stage(); }

  [[nodiscard]] std::uint16_t gateway_port(std::size_t node) const { return gateway_ports_.at(node); }

  /// The part of the account's rate that the nodes may use, from 0 to 1.
  [[nodiscard]] double usable_share() const noexcept { return usable_share_; }

  [[nodiscard]] bool has_kept_home() const;

  /// Asks exchange-sim's control API.
  boost::json::value ask_exchange(const std::string& method, const std::string& target, const std::string& body = {});

  [[nodiscard]] processor_reading read_processors();

  /// Each series of a metric at one node, by the text of its labels.
  [[nodiscard]] std::map<std::string, double> read_metric(std::size_t node, const std::string& name);

  /// The instruments in which the home counts a position.
  [[nodiscard]] std::size_t count_positions() const;

  /// Only a finished checkpoint changes it, since the entries before a checkpoint are then dropped.
  [[nodiscard]] std::string oldest_log_entry() const;

private:
  void adjust(conf::node_config& node);
  void pin_home();
  [[nodiscard]] std::vector<quoted_option> read_chain() const;

  std::size_t instruments_;
  std::uint32_t orders_per_second_;
  std::array<std::uint16_t, 3> gateway_ports_{};
  std::uint16_t exchange_port_ = 0;
  double usable_share_ = 0;
  pool_bed bed_; // starts the nodes, so it is the last
};

} // namespace cafnode::bench
