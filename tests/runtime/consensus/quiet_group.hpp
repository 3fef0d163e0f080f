#pragma once

#include "chaos/group/group_world.hpp"

namespace cafnode::chaos {

/// A simulated group to which nothing happens but what a test does. Member 0 is its first master.
struct quiet_group : group_world {
  explicit quiet_group(const group_options& options = {}) : group_world{options} {
    for (std::size_t each = 0; each < size(); ++each)
      start(each);
    run_for(std::chrono::seconds{2});
  }

  consensus::wish_answer answer(std::size_t who, consensus::wish wanted) {
    std::optional<consensus::wish_answer> said;
    ask(who, std::move(wanted), [&said](consensus::wish_answer one) { said = std::move(one); });
    while (!said)
      run_for(std::chrono::milliseconds{1});
    return *said;
  }

  void isolate(std::size_t who, bool is_cut = true) {
    for (std::size_t other = 0; other < size(); ++other)
      for (auto* each : {&way(who, other), &way(other, who)})
        each->is_cut = each->is_unheard = is_cut;
    rewire();
  }

  /// Their names, as the master has them.
  [[nodiscard]] std::string voters() const {
    std::string names;
    for (const auto& each : member(master().value())->core().log().members().seats)
      names += each.votes() ? each.node : "";
    std::ranges::sort(names);
    return names;
  }
};

} // namespace cafnode::chaos
