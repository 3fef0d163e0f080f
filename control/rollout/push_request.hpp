#pragma once

#include "control/rollout/context.hpp"
#include "control/rollout/json.hpp"

namespace cafnode::control::rollout {

/// One plan, apply or rollback, on the node that was asked: it has every node try the document, writes the new version
/// if all agree, and waits for the master to roll it out. Nothing is changed before that write, and nothing after it
/// depends on this node.
class push_request : public std::enable_shared_from_this<push_request> {
public:
  static constexpr std::chrono::seconds trial_max{10};
  /// How long single keys wait for other changes, to be set in their result.
  static constexpr std::chrono::seconds turn_max{30};

  /// It is answered after `wait` even if the rollout goes on.
  push_request(service_context& shared, config_wish wanted, std::chrono::milliseconds wait, std::uint64_t id,
               std::function<void(config_answer)> reply)
      : context_{shared},
        wanted_{std::move(wanted)},
        settings_{wanted_.edits ? wanted_.text : std::string{}},
        wait_{wait},
        id_{id},
        reply_{std::move(reply)},
        begun_{shared.now().steady} {}

  /// A node has one trial at a time: `may_begin` says that it is this one's turn.
  void step(bool may_begin);

  [[nodiscard]] bool is_on_trial() const noexcept { return stage_ == stage::trying || stage_ == stage::writing; }

  [[nodiscard]] bool is_done() const noexcept { return stage_ == stage::done; }

private:
  enum class stage : std::uint8_t { queued, trying, writing, rolling, done };

  void begin();
  [[nodiscard]] bool waits_for_turn() const;
  [[nodiscard]] bool requeue_if_overtaken();
  [[nodiscard]] std::optional<config_answer> apply_settings();
  void add_objections(std::vector<trial_result>& all) const;
  [[nodiscard]] std::optional<config_answer> why_stale() const;
  [[nodiscard]] std::optional<config_answer> check_document();
  void write_trial();
  void withdraw_trial();
  void collect_answers();
  [[nodiscard]] std::vector<trial_result> results() const;
  void decide(const std::vector<trial_result>& all);
  void write_version();
  void await_rollout();
  void finish(config_answer answer);

  [[nodiscard]] base::duration age() const { return context_.now().steady - begun_; }

  [[nodiscard]] base::duration trial_age() const { return age() - waited_; }

  service_context& context_;
  config_wish wanted_;
  std::string settings_; // lines of KEY=VALUE, from which the text is made for each trial
  std::chrono::milliseconds wait_;
  std::uint64_t id_;
  std::function<void(config_answer)> reply_;
  base::time_point begun_;
  base::duration waited_{}; // for other changes
  stage stage_ = stage::queued;
  version version_;
  std::uint64_t base_number_ = 0; // the version that the trial was made against
  std::vector<conf::fault> warnings_;
  std::string obstacle_; // that holds for all nodes, unless it is forced
  std::string plan_;     // JSON for the response to single keys, which need no separate plan
  bool has_trial_ = false;
  base::time_point write_due_{};
  std::string log_trouble_;
};

} // namespace cafnode::control::rollout
