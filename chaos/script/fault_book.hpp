#pragma once

#include "chaos/report/run_record.hpp"
#include "chaos/stage/stage.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// The faults of one run: which are under way, and what of them stands in the record.
class fault_book {
public:
  explicit fault_book(run_record& record) : record_{&record} {}

  /// Gives when it will be over by itself.
  std::int64_t add(const std::string& step, const fault_order& order, const begun_fault& begun, std::int64_t began_us);

  void add_trouble(const std::string& step, const fault_order& order, std::string why, std::int64_t at_us);

  /// The fault that was added last has killed nodes that somebody else starts: the record shows it as under way until
  /// all of them are up.
  void await_restart();

  /// `at_us` counts from the beginning of the run.
  void node_is_up(const std::string& node, std::int64_t at_us);

  /// Those whose time has come are over.
  void pass(std::int64_t now_us);

  /// What has to be healed, the newest first.
  [[nodiscard]] std::vector<std::uint64_t> under_way() const;

  /// `trouble` is why it could not be healed; empty: it is.
  void heal(std::uint64_t id, std::int64_t now_us, const std::string& trouble);

  [[nodiscard]] std::size_t size() const noexcept { return open_.size(); }

private:
  struct open_fault {
    std::uint64_t id = 0;
    std::size_t place = 0; // in the record
    std::int64_t until_us = 0;
    std::int64_t began_us = 0;
  };

  run_record* record_;
  std::vector<open_fault> open_;                         // oldest first
  std::map<std::size_t, std::vector<std::string>> down_; // nodes that are awaited, by the place of their fault
};

} // namespace cafnode::chaos
