#pragma once

#include "chaos/run/simulation_run.hpp"
#include "chaos/script/script.hpp"
#include "chaos/stage/stage.hpp"
#include "control/tree/tree_view.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// A node and an exchange in virtual time: what a script does on real processes within a minute takes a moment here,
/// and the same seed gives the same.
class virtual_stage final : public stage {
public:
  virtual_stage(const script_stage& wanted, std::uint64_t seed);
  ~virtual_stage() override;

  [[nodiscard]] std::string_view world() const noexcept override { return "simulation"; }

  [[nodiscard]] std::int64_t now_us() const override { return world_.age_us(); }

  void wait_until(std::int64_t at_us) override;
  [[nodiscard]] std::vector<told_event> news() override;
  [[nodiscard]] sight look() override;
  base::result<begun_fault, std::string> begin(const fault_order& order) override;
  std::string heal(std::uint64_t fault) override;
  void ask(std::size_t index, const user_operation& wanted) override;
  [[nodiscard]] testimony told() override;
  bool copy_history(run_history& into) override;
  [[nodiscard]] std::string audit() override;

private:
  /// What is followed of one node.
  struct followed {
    computer* who = nullptr;
    std::unique_ptr<control::tree_view> tree; // of the process that runs
    std::uint64_t tree_start = 0;             // which start that was
    std::string region;
    std::size_t notices = 0; // that were told on
    std::size_t config = 0;
    std::size_t of_cluster = 0;
    std::uint64_t starts = 0;
    bool is_up = false;
  };

  void follow(computer& who);
  void see_starts(followed& one);
  void look_into(const followed& one, sight& into);
  void look_at_pool(sight& into);
  void note(const std::string& node, std::string kind);

  script_stage wanted_;
  simulation_run run_;
  chaos::world& world_;
  std::vector<std::unique_ptr<followed>> nodes_; // each has its place for as long as its node tells of itself
  std::vector<told_event> news_;                 // since the last call
  std::int64_t looked_us_ = 0;
};

} // namespace cafnode::chaos
