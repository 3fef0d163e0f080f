// How a node takes back what a chaos run has pushed. Its history is the account, so a restart loses nothing of it.
#include "conf/settings.hpp"
#include "control/chaos/run_registry.hpp"
#include "control/push/config_keeper.hpp"

#include <ranges>

namespace cafnode::control {

namespace {

constexpr std::string_view taking_back = "takes back the ";
constexpr std::chrono::seconds leftovers_tried_every{5};

/// A version that a run has pushed, and the one that ran before it.
struct run_push {
  std::string why;
  std::uint64_t version = 0;
  std::uint64_t before = 0;
};

/// Those that nothing has taken back yet, the newest first.
std::vector<run_push> standing_pushes(const config_store& store) {
  std::vector<run_push> pushes;
  const auto history = store.history();
  if (!history)
    return pushes;
  std::uint64_t before = 0;
  for (const auto& entry : history.value()) {
    if (entry.state != version_state::committed && entry.state != version_state::stable)
      continue;
    if (entry.source == version_source::pushed && entry.why.starts_with(push_reason({})))
      pushes.push_back({entry.why, entry.number, before});
    std::erase_if(pushes, [&entry](const run_push& push) { return entry.why == std::string{taking_back} + push.why; });
    before = entry.number;
  }
  std::ranges::reverse(pushes);
  return pushes;
}

/// `text` without the pushes that have this reason.
std::string without_run(const config_store& store, std::string text, const std::string& reason) {
  for (const auto& push : standing_pushes(store))
    if (push.why == reason)
      if (const auto before = store.get(push.before), after = store.get(push.version); before && after)
        text = conf::without_change(text, before.value().text, after.value().text);
  return text;
}

} // namespace

caf::result<config_answer> config_keeper::take_back_run(config_wish wish) {
  const auto reason = push_reason(wish.run);
  wish.text = without_run(*outside_.store, text_, reason);
  if (wish.text == text_ && !push_) // a change that is under way may be the run's
    return unchanged(0);
  wish.name = reason;
  wish.why = std::string{taking_back} + reason;
  return on_apply(wish, version_source::rollback);
}

void config_keeper::take_back_leftovers(std::uint64_t first_version) {
  const auto pushes = standing_pushes(*outside_.store);
  const auto left = std::ranges::find_if(pushes, [&](const run_push& push) {
    return push.version <= first_version && without_run(*outside_.store, text_, push.why) != text_;
  });
  if (left == pushes.end())
    return;
  leftover_timer_ = after(leftovers_tried_every, [this, first_version, run = left->why.substr(push_reason({}).size())] {
    config_wish wish;
    wish.what = config_question::rollback;
    wish.by_owner = true;
    wish.who = "caf-node";
    wish.run = run;
    static_cast<void>(take_back_run(std::move(wish)));
    take_back_leftovers(first_version);
  });
}

} // namespace cafnode::control
