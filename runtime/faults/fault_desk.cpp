#include "runtime/faults/fault_desk.hpp"

#include "runtime/base/actor_names.hpp"
#include "runtime/process/messages.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <exception>
#include <set>
#include <utility>

namespace cafnode::faults {

namespace {

constexpr std::size_t name_max = 128; // bytes of a run's name
constexpr std::chrono::milliseconds lease_min{100};
constexpr std::chrono::milliseconds lease_max{600'000};
constexpr std::chrono::milliseconds lasts_max{86'400'000};
constexpr std::chrono::seconds heals_again{1}; // what could not be healed

struct look_again {};

std::optional<refusal> why_not(const fault_wish& wish) {
  const auto no = [](std::string text) { return refusal{refusal_code::bad_value, std::move(text)}; };
  if (wish.run.empty() || wish.run.size() > name_max)
    return no(fmt::format("a fault belongs to a run, with a name of 1 to {} bytes", name_max));
  if (wish.lease < lease_min || wish.lease > lease_max)
    return no(fmt::format("a lease takes {} to {} ms", lease_min.count(), lease_max.count()));
  if (wish.lasts.count() < 0 || wish.lasts > lasts_max)
    return no(fmt::format("a fault lasts 0 to {} ms", lasts_max.count()));
  return std::nullopt;
}

bool is_in_main_tree(const std::string& path, const desk_options& options) {
  return path == options.root || path.starts_with(options.root + "/") || path.starts_with(options.beside);
}

} // namespace

} // namespace cafnode::faults

CAFNODE_LOCAL_MESSAGE(cafnode::faults::look_again)

namespace cafnode::faults {

/// Told once the lock has been let go.
struct fault_desk::told {
  const fault_desk& desk;
  std::vector<std::pair<fault_view, base::moment>> news{};

  ~told() {
    for (const auto& [fault, at] : news)
      if (desk.options_.on_news)
        desk.options_.on_news(fault, at);
  }
};

/// Ends faults in time. Its own end, whoever wants it, ends all of them.
class fault_desk::alarm final : public process::process_base {
public:
  alarm(caf::actor_config& config, std::shared_ptr<fault_desk> desk)
      : process_base{config, "faults"}, desk_{std::move(desk)} {}

private:
  caf::behavior behave() override {
    return {[this](look_again) { look(); }};
  }

  void look() {
    const auto next = desk_->tick();
    timer_.cancel();
    if (!next)
      stop({});
    else if (*next != base::time_point::max())
      timer_ = after(*next - now().steady, [this] { look(); });
  }

  void on_end(const caf::error&) override { std::exchange(desk_, nullptr)->close(); }

  std::shared_ptr<fault_desk> desk_;
  process::timer timer_;
};

std::shared_ptr<fault_desk> fault_desk::open(caf::actor_system& system, desk_options options) {
  std::shared_ptr<fault_desk> desk{new fault_desk{system, std::move(options)}};
  desk->services_.use_interference(desk->brakes_);
  desk->brakes_->use_alarm([who = process::spawn_process<alarm>(system, nullptr, desk)] {
    process::tell_urgent_anonymous(who, look_again{});
  });
  return desk;
}

fault_desk::fault_desk(caf::actor_system& system, desk_options options)
    : services_{process::services_of(system)},
      options_{std::move(options)},
      brakes_{std::make_shared<brakes>(services_.timers())},
      kinds_{actor_faults(brakes_)} {
  kinds_.insert(options_.of_node.begin(), options_.of_node.end());
}

fault_desk::~fault_desk() = default;

// -- beginning --------------------------------------------------------------------------------------------------------

outcome<fault_begun> fault_desk::begin(const fault_wish& wish) {
  if (auto wrong = why_not(wish))
    return base::failure{std::move(*wrong)};
  auto begun = [&] {
    told news{*this};
    const std::lock_guard guard{mutex_};
    return strike(wish, news);
  }();
  brakes_->ring();
  return begun;
}

outcome<fault_begun> fault_desk::strike(const fault_wish& wish, told& news) {
  if (is_closed_)
    return base::failure{refusal{refusal_code::closed, "the node is ending"}};
  const auto kind = kind_of(wish);
  if (!kind)
    return base::failure{kind.fault()};
  const auto now = services_.timers().now();
  heal_now(table_.due(now.steady), news);
  auto targets = find(kind.value()->at, wish.target);
  if (!targets)
    return base::failure{targets.fault()};
  if (const auto held = table_.claim(wish.run, wish.lease, now.steady); !held)
    return base::failure{held.fault()};
  std::vector<std::string> paths;
  for (const auto& target : targets.value())
    paths.push_back(target.label);
  const auto id = table_.add(wish, paths, now);
  if (!id)
    return base::failure{id.fault()};
  auto heal = kind.value()->strike({id.value(), wish, targets.value()});
  if (!heal) {
    static_cast<void>(table_.remove(id.value()));
    return base::failure{heal.fault()};
  }
  table_.activate(id.value());
  if (kind.value()->deafens)
    table_.deafen(wish.lasts);
  news.news.emplace_back(table_.faults().back(), now);
  const bool lasts = static_cast<bool>(heal.value());
  heals_[id.value()] = std::move(heal).value();
  count_ = table_.faults().size();
  if (!lasts)
    heal_now({id.value()}, news);
  return fault_begun{id.value(), std::move(paths), now};
}

outcome<const fault_kind*> fault_desk::kind_of(const fault_wish& wish) const {
  const auto found = kinds_.find(wish.type);
  if (found == kinds_.end()) {
    std::vector<std::string> names;
    for (const auto& [name, kind] : kinds_)
      names.push_back(name);
    return base::failure{refusal{refusal_code::unknown_fault, fmt::format("this node knows no fault '{}', but {}",
                                                                          wish.type, fmt::join(names, ", "))}};
  }
  const auto& known = found->second.params;
  for (const auto& [name, value] : wish.params)
    if (std::ranges::find(known, name) == known.end())
      return base::failure{
          refusal{refusal_code::bad_value,
                  known.empty() ? fmt::format("{} takes no params, so no '{}'", wish.type, name)
                                : fmt::format("{} has no '{}', but {}", wish.type, name, fmt::join(known, ", "))}};
  return &found->second;
}

// -- targets ----------------------------------------------------------------------------------------------------------

std::vector<process::live_process> fault_desk::within_reach(fault_kind::aim at) const {
  auto found = services_.live();
  std::set<std::string> supervised; // and their roots
  for (auto& path : brakes_->started_paths()) {
    supervised.insert({path, path.substr(0, path.find('/'))});
    if (at == fault_kind::aim::children)
      found.push_back({std::move(path), {}});
  }
  std::erase_if(found, [&](const process::live_process& each) {
    const bool is_above = !is_in_main_tree(each.label, options_) && !supervised.contains(each.label);
    const auto* alive = process::find_process(each.handle);
    return is_above || (alive != nullptr && alive->is_fenced()); // another has its path by now
  });
  // By name, and one that runs before one of which only the name is known.
  std::ranges::stable_sort(found, {}, &process::live_process::label);
  if (at == fault_kind::aim::children)
    found.erase(std::ranges::unique(found, {}, &process::live_process::label).begin(), found.end());
  return found;
}

outcome<std::vector<process::live_process>> fault_desk::find(fault_kind::aim at, const std::string& pattern) const {
  if (at == fault_kind::aim::node)
    return std::vector<process::live_process>{{options_.root, {}}};
  auto found = within_reach(at);
  std::vector<std::string> there;
  for (const auto& each : found)
    there.push_back(each.label);
  auto known = brakes_->started_paths();
  known.insert(known.end(), there.begin(), there.end());
  const auto meant = base::resolve_actor_name(pattern, known);
  const std::set<std::string> paths{meant.matches.begin(), meant.matches.end()};
  std::erase_if(found, [&](const process::live_process& each) { return !paths.contains(each.label); });
  // "**" or "c*/*" is meant for connections, and must not take the cluster's agent along.
  const auto is_main = [&](const std::string& path) { return is_in_main_tree(path, options_) && paths.contains(path); };
  const bool is_broad = pattern.find('*', pattern.starts_with("**/") ? 3 : 0) != std::string::npos;
  if (is_broad && (std::ranges::any_of(there, is_main) || std::ranges::any_of(brakes_->started_paths(), is_main)))
    std::erase_if(found, [&](const process::live_process& each) { return !is_main(each.label); });
  if (!found.empty())
    return found;
  for (const auto& path : brakes_->started_paths())
    if (paths.contains(path))
      return base::failure{refusal{refusal_code::not_running, fmt::format("{} does not run now", path)}};
  const auto& nearest = meant.nearest;
  return base::failure{
      refusal{refusal_code::no_target, fmt::format("nothing that runs here is meant by '{}'{}", pattern,
                                                   nearest.empty() ? "" : "; nearest is " + nearest)}};
}

// -- ending -----------------------------------------------------------------------------------------------------------

void fault_desk::heal_now(const std::vector<std::uint64_t>& which, told& news) {
  const auto now = services_.timers().now();
  for (const auto id : which) {
    const auto& heal = heals_[id];
    if (auto why = heal ? heal() : std::nullopt) {
      if (const auto* stuck = table_.get_stuck(id, std::move(*why), now.steady + heals_again))
        news.news.emplace_back(*stuck, now);
      continue;
    }
    heals_.erase(id);
    auto over = table_.remove(id);
    over.state = fault_state::healed;
    news.news.emplace_back(std::move(over), now);
  }
  count_ = table_.faults().size();
}

outcome<bool> fault_desk::hold(const fault_wish& wish) {
  if (auto wrong = why_not(wish))
    return base::failure{std::move(*wrong)};
  const std::lock_guard guard{mutex_};
  if (is_closed_)
    return base::failure{refusal{refusal_code::closed, "the node is ending"}};
  return table_.claim(wish.run, wish.lease, services_.timers().now().steady);
}

bool fault_desk::renew(std::string_view run) {
  const std::lock_guard guard{mutex_};
  return table_.renew(run, services_.timers().now().steady);
}

std::size_t fault_desk::heal_run(std::string_view run) {
  told news{*this};
  const std::lock_guard guard{mutex_};
  const auto which = table_.of_run(run);
  heal_now(which, news);
  if (run.empty() || (table_.held_by() && table_.held_by()->run == run))
    table_.release();
  return which.size();
}

bool fault_desk::heal(std::uint64_t id) {
  told news{*this};
  const std::lock_guard guard{mutex_};
  const bool known = table_.has(id);
  if (known)
    heal_now({id}, news);
  return known;
}

std::optional<base::time_point> fault_desk::tick() {
  brakes_->let_on();
  told news{*this};
  const std::lock_guard guard{mutex_};
  if (is_closed_)
    return std::nullopt;
  heal_now(table_.due(services_.timers().now().steady), news);
  return std::min(table_.next_due(), brakes_->next_due());
}

void fault_desk::close() {
  {
    told news{*this};
    const std::lock_guard guard{mutex_};
    if (std::exchange(is_closed_, true))
      return;
    heal_now(table_.of_run({}), news);
  }
  brakes_->ring();
  brakes_->close();
}

// -- looking ----------------------------------------------------------------------------------------------------------

desk_view fault_desk::look() const {
  const std::lock_guard guard{mutex_};
  return {table_.held_by(), table_.faults()};
}

std::string fault_desk::fault_at(std::string_view path) const {
  if (count() == 0)
    return {};
  const std::lock_guard guard{mutex_};
  for (const auto& fault : table_.faults())
    if (std::ranges::find(fault.targets, path) != fault.targets.end())
      return fault.type;
  return {};
}

} // namespace cafnode::faults
