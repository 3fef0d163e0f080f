#pragma once

#include "chaos/script/script.hpp"
#include "chaos/shim/link_shim.hpp"
#include "chaos/shim/proxy_shim.hpp"
#include "chaos/stage/own_makers.hpp"
#include "chaos/stage/small_disk.hpp"
#include "runtime/base/result.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

namespace cafnode::chaos {

/// What own processes are made from.
struct house_plan {
  script_stage stage;
  std::uint64_t seed = 1;
  std::filesystem::path programs;                   // the folder of caf-node and exchange-sim
  std::filesystem::path folder;                     // an empty one of its own, for what they write
  std::function<void(conf::node_config&)> adjust{}; // the last word on each node's configuration; may be empty
};

/// An exchange and nodes of our own, on free ports of loopback. They end with this object, and with this process. Of
/// one thread.
class own_house {
public:
  /// All run and answer; the fault says what does not, and where its log is.
  [[nodiscard]] static base::result<own_house, std::string> open(house_plan plan);

  [[nodiscard]] const house_plan& plan() const noexcept { return plan_; }

  /// HOST:PORT of the exchange's control API.
  [[nodiscard]] const std::string& exchange() const noexcept { return exchange_control_; }

  /// Path of a node's unix socket.
  [[nodiscard]] std::string node(std::size_t place) const;

  /// What is between the nodes; null: there is one only.
  [[nodiscard]] link_shim* shim() noexcept { return shim_.get(); }

  /// What is between the nodes and the exchange; null: nothing.
  [[nodiscard]] proxy_shim* proxies() noexcept { return proxies_.get(); }

  [[nodiscard]] std::vector<proxy_status> proxy_states() const;

  /// The address that each session at the exchange comes from.
  [[nodiscard]] std::vector<std::string> session_hosts() const;

  [[nodiscard]] std::filesystem::path audit_file() const { return plan_.folder / "audit.jsonl"; }

  [[nodiscard]] program& node_program(std::size_t place) noexcept { return nodes_[place]; }

  /// Null: the stage has no program.
  [[nodiscard]] own_makers* makers() noexcept { return makers_.get(); }

  /// Null: the stage has no small disks.
  [[nodiscard]] small_disk* disk(std::size_t place) noexcept { return disks_.empty() ? nullptr : disks_[place].get(); }

  /// Starts the node again, after its end; it need not answer yet. Empty: done.
  [[nodiscard]] std::string start_node(std::size_t place);

private:
  explicit own_house(house_plan plan) : plan_{std::move(plan)}, nodes_(plan_.stage.nodes) {}

  [[nodiscard]] std::string mount_disks();
  [[nodiscard]] std::string start_exchange();
  [[nodiscard]] std::string start_proxies(std::uint16_t exchange_port);
  [[nodiscard]] std::string start_shim();
  [[nodiscard]] std::string start_nodes();
  [[nodiscard]] std::string start_makers();

  house_plan plan_;
  std::vector<std::unique_ptr<small_disk>> disks_;
  program exchange_;
  std::unique_ptr<link_shim> shim_;
  std::unique_ptr<proxy_shim> proxies_;
  std::vector<program> nodes_; // end before what they talk to
  std::unique_ptr<own_makers> makers_;
  std::string exchange_control_;
};

/// Why no house can be opened with these programs and a folder within `where`, as far as that can be seen before there
/// is one; empty: nothing speaks against it.
[[nodiscard]] std::string why_no_house(const std::filesystem::path& programs, const std::filesystem::path& where);

/// The configuration of a node of ours.
[[nodiscard]] std::string node_text(const house_plan& plan, std::uint16_t exchange_port, std::size_t place = 0,
                                    const std::vector<proxy_status>& proxies = {});

} // namespace cafnode::chaos
