#pragma once

#include "runtime/base/result.hpp"
#include "sim/host/dialect.hpp"
#include "sim/host/fault_table.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// Starts, carries out and ends faults.
class fault_injector {
public:
  fault_injector(host_services& host, dialect& spoken, std::span<const fault_type> known) noexcept
      : host_{host}, dialect_{spoken}, known_{known} {}

  struct applied {
    std::uint64_t id = 0; // 0 for a fault that is over at once
    std::size_t hit = 0;  // open sessions that it concerns
  };

  base::result<applied, std::string> apply(const fault_spec& spec);
  bool remove(std::uint64_t id);
  std::size_t remove_all();

  /// Ends the faults of one run. Gives how many there were.
  std::size_t remove_run(std::string_view run);

  /// As fault_table::renew.
  std::size_t renew(std::string_view run);

  /// Starts each fault of a script at its time.
  void schedule(std::vector<fault_spec> script);

  /// Ends what is over.
  void tick();

  /// A session has just opened or logged in: lasting faults that hold a connection still reach it, too.
  void settle(client& one);

private:
  std::vector<std::uint64_t> sessions_hit(const fault_target& target) const;
  void strike_once(const fault_spec& spec, client& one);
  void close_one(const fault_spec& spec, client& one);
  void garble(const fault_spec& spec, client& one);
  void began(const active_fault& fault);
  void ended(const active_fault& fault);

  host_services& host_;
  dialect& dialect_;
  std::span<const fault_type> known_;
};

} // namespace cafnode::sim
