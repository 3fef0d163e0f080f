#include "chaos/script/actor_picker.hpp"

#include "chaos/script/actor_paths.hpp"

#include <tuple>

namespace cafnode::chaos {

void actor_picker::take(const told_event& happened) {
  if (happened.what.kind == "order_changed")
    ++order_events_[std::string{stable_name(happened.what.subject)}];
}

const seen_actor* actor_picker::pick(const sight& seen, const filter& accepts) const {
  std::map<std::string_view, const seen_actor*> by_path;
  std::map<std::string_view, std::size_t> flow; // of each subtree
  for (const auto& actor : seen.actors) {
    by_path[actor.path] = &actor;
    if (const auto events = order_events_.find(stable_name(actor.path)); events != order_events_.end())
      for (std::string_view path = actor.path; !path.empty(); path = supervisor_of(path))
        flow[path] += events->second;
  }
  const auto rank = [&flow](const seen_actor& actor) {
    return std::tuple{flow[actor.path], flow[supervisor_of(actor.path)]};
  };
  const seen_actor* best = nullptr;
  for (const auto& actor : seen.actors)
    if (actor.state == "running" && accepts(actor, by_path[supervisor_of(actor.path)]) &&
        (best == nullptr || rank(actor) > rank(*best)))
      best = &actor;
  return best;
}

} // namespace cafnode::chaos
