#pragma once

#include "control/rollout/records.hpp"
#include "runtime/consensus/log/value_table.hpp"

#include <map>

namespace cafnode::control::rollout {

inline constexpr std::string_view key_prefix = "config/";
inline constexpr std::string_view state_key = "config/state";
[[nodiscard]] std::string trial_key(std::string_view requester);
[[nodiscard]] std::string answer_key(std::string_view requester, std::string_view node);
[[nodiscard]] std::string report_key(std::string_view node);
[[nodiscard]] std::string piece_key(std::string_view hash, std::size_t piece);

/// The values under `config/`, as far as this node has read its copy of the log. Pure.
class log_copy {
public:
  /// False: there was a gap, so the copy is empty and reads on from the beginning.
  bool apply(consensus::changes page);

  [[nodiscard]] consensus::log_index resume() const noexcept { return resume_; }

  [[nodiscard]] const cluster_state& state() const noexcept { return state_; }

  /// Of `config/state`; 0: there is none.
  [[nodiscard]] consensus::log_index state_revision() const;

  /// A later release wrote the state: this one must leave it alone.
  [[nodiscard]] bool is_unreadable() const noexcept { return is_unreadable_; }

  /// None: a piece is missing.
  [[nodiscard]] std::optional<std::string> text(const text_reference& which) const;
  /// By requester.
  [[nodiscard]] std::map<std::string, trial> trials() const;
  [[nodiscard]] std::optional<trial_answer> answer(std::string_view requester, std::string_view node) const;
  [[nodiscard]] std::optional<node_report> report(std::string_view node) const;
  [[nodiscard]] std::optional<std::string_view> bytes(std::string_view key) const;

  /// Removes the texts and answers that nothing refers to, each only if it was not written again since.
  [[nodiscard]] std::vector<consensus::command> removals() const;

private:
  std::map<std::string, consensus::value, std::less<>> values_;
  cluster_state state_;
  consensus::log_index resume_ = 0;
  bool is_unreadable_ = false;
  bool is_scanning_ = true; // it has not reached the part of the log whose changes are all known
};

} // namespace cafnode::control::rollout
