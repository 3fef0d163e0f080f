#pragma once

#include "chaos/world/party.hpp"
#include "chaos/world/skewed_clock.hpp"
#include "chaos/world/virtual_node.hpp"

#include <cstdint>
#include <memory>
#include <string>

namespace cafnode::chaos {

struct socket_client;

/// What one computer of a virtual world is like.
struct computer_traits {
  clock_skew clock;
  std::uint64_t seed = 0; // of all chance of the node's; each start draws its own from it
  base::order_policy order = base::order_policy::uniform;
  std::size_t messages_per_turn = process::system_config::throughput_max;
  std::size_t orders_remembered = 1'000'000; // ended ones of each connection
  cluster_place cluster{};
};

/// The computer of one node: its clocks, its disk and its network are there whether the node's process runs or not. The
/// process can be started, killed, asked to stop, and made to stand still.
class computer final : public party {
public:
  /// `config` is the node's file: it can be used. All that is given by reference outlives this.
  computer(const conf::node_config& config, computer_traits traits, sim::virtual_exchange& exchange,
           sim::agenda& world);
  ~computer() override;

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

  // -- its process ----------------------------------------------------------------------------------------------------

  /// Starts the node, unless it runs; one that is stopping is started when it has ended. A node that ends by itself is
  /// started again after a second, as whoever keeps processes alive does.
  void start();

  /// The process is gone at once, as by SIGKILL; or the power is, and with it what was not synced to the disk.
  void kill(bool loses_power = false);

  /// Asks the process to end, as SIGTERM does; it is killed when that takes longer than it may.
  void stop();

  /// The process stands still until then, as by SIGSTOP; zero: it goes on.
  void freeze_until(base::time_point end) { frozen_until_ = end; }

  [[nodiscard]] bool is_frozen(base::time_point at) const noexcept { return at < frozen_until_; }

  /// Null: no process runs.
  [[nodiscard]] virtual_node* node() noexcept { return node_.get(); }

  /// How often it was started.
  [[nodiscard]] std::uint64_t starts() const noexcept { return starts_; }

  /// Opens the gateway, now and at every start. A run without strategies does not pay for one.
  void serve_strategies();

  /// Dials the gateway. `latency` is that of each direction.
  [[nodiscard]] std::shared_ptr<memory_socket> dial_gateway(base::duration latency, socket_client client);

  // -- what outlives it -----------------------------------------------------------------------------------------------

  [[nodiscard]] skewed_clock& clock() noexcept { return clock_; }

  [[nodiscard]] link_weather& weather() noexcept { return weather_; }

  [[nodiscard]] virtual_disk& disk() noexcept { return disk_; }

  [[nodiscard]] cluster_place& place_in_cluster() noexcept { return traits_.cluster; }

  /// As virtual_disk does, for the log of its cluster as well.
  void fail_writes(int error);

  /// Copies the disk of its orders as it is now, and with `has_log` that of its cluster's log.
  void copy_state(bool has_log = false);

  /// Kills the process and puts the last copy back, if there is one. That takes so long that whatever the process has
  /// sent shows at the exchange before the next start.
  void put_back_state();

  /// Kills the process and empties its disks. The log's disk then holds `log`, unless that is null.
  void replace_state(const store::digest* log);

  /// What its node told, over all starts.
  [[nodiscard]] told_log& told() noexcept { return told_; }

  // -- party ----------------------------------------------------------------------------------------------------------

  [[nodiscard]] base::time_point next_due() override;
  void turn_clocks(base::time_point at) override;
  void run_due() override;

private:
  void end_process();
  void confirm_copy();

  /// The orders as the disk has them; null: it does not give them.
  [[nodiscard]] std::shared_ptr<orders::order_records> open_orders(std::uint64_t seed);

  std::string name_;
  std::string file_; // the node's own, as text
  computer_traits traits_;
  sim::virtual_exchange& exchange_;
  sim::agenda& world_;
  skewed_clock clock_;
  sim::agenda io_;
  link_weather weather_;
  virtual_disk disk_;
  std::optional<std::map<std::string, std::string>> copy_; // of that: the contents, by name
  std::optional<std::map<std::string, std::string>> log_copy_;
  virtual_disk counter_disk_; // no copy has it, and it never fails
  base::time_point put_back_until_{};
  base::rng damage_;         // of what a loss of power leaves
  base::rng counter_damage_; // likewise
  told_log told_;
  base::time_point frozen_until_{};
  std::uint64_t starts_ = 0;
  bool serves_strategies_ = false;
  bool is_stopping_ = false;
  bool starts_again_ = false;             // once it has stopped
  std::unique_ptr<disk_vfs> way_to_disk_; // of the process
  std::unique_ptr<virtual_node> node_;
};

} // namespace cafnode::chaos
