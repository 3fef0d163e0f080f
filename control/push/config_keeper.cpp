#include "control/push/config_keeper.hpp"

#include "conf/diff.hpp"
#include "conf/settings.hpp"
#include "control/push/config_drift.hpp"
#include "control/push/stored_secrets.hpp"
#include "control/push/tuning_plan.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::chrono::seconds file_looked_at{30};

config_answer from_store(const store_fault& fault) {
  const auto outcome = fault.code == store_errc::not_found ? config_outcome::not_found : config_outcome::unavailable;
  return not_done(outcome, fault.message, fault.hint);
}

std::string_view word_of(push_act act) noexcept {
  constexpr std::array<std::string_view, 8> words{"hold_orders",    "look_at_orders", "change", "tell",
                                                  "look_at_health", "commit",         "undo",   "finish"};
  return words[static_cast<std::size_t>(act)];
}

supervisor_profiles supervisors_under(const config_outside& outside, const conf::node_config& config,
                                      const std::string& region) {
  if (config.supervisors.empty() || !outside.tunings)
    return {};
  return with_configured(outside.tunings->profiles(), config, region);
}

/// Whether the file is as it was when the node took a version from it.
bool has_run_its_file(const config_outside& outside) {
  std::string why;
  const auto text = outside.read_file(why);
  const auto history = outside.store->history();
  if (!text || !history)
    return false;
  const auto hash = config_hash(*text);
  const auto seen = outside.store->file_hash();
  return (seen && seen.value() == hash) || std::ranges::contains(history.value(), hash, &version_entry::hash);
}

/// A value that came into force unasked, as at a start, deletes nothing and stands against no other change. Pushing it
/// again asks for its deletion.
bool asks_for_deletion(const config_wish& wish, const config_plan& plan, bool changes_keep_days) {
  if (wish.limits.catches_up && !wish.limits.force) // a node cannot refuse what the cluster has decided on
    return false;
  return changes_keep_days || (!plan.changes() && wish.what != config_question::reread);
}

} // namespace

struct config_keeper::saved_state {
  conf::loaded running;
  std::string text;
  version_entry version;
  std::uint64_t epoch = 0;
  std::uint64_t holds = 0;
  std::optional<push> open_push;
  std::optional<pool_updater::offers> offers_before;
  std::optional<config_plan> torn;
  std::optional<unwritten> unwritten_undo;
  std::string trouble;
};

config_keeper::config_keeper(caf::actor_config& config, config_outside outside, config_start start, std::string label,
                             std::shared_ptr<state_slot> saved)
    : process_base{config, std::move(label)},
      outside_{std::move(outside)},
      begun_{start.read.config},
      running_{std::move(start.read)},
      text_{std::move(start.text)},
      version_{std::move(start.version)},
      tree_{*this, *outside_.depot, outside_.find, outside_.tunings},
      saved_{std::move(saved)} {}

caf::behavior config_keeper::behave() {
  const auto first_version = version_.number;
  if (const auto saved = std::exchange(*saved_, nullptr))
    take_over(std::move(*saved));
  watch_file();
  take_back_leftovers(first_version);
  return {
      [this](const config_wish& wish) { return on_wish(wish); },
  };
}

void config_keeper::on_end(const caf::error&) {
  // The promise holds this actor, which would never be freed. After `busy`, a rollout tries again.
  if (auto promise = push_ ? std::exchange(push_->promise, {}) : caf::response_promise{}; promise.pending())
    promise.deliver(not_done(config_outcome::busy, label() + " ended during this change, which is being taken back",
                             "cafctl config status shows when it is; then try again"));
  if (!*saved_) // otherwise it has ended before it took over
    *saved_ = std::make_shared<saved_state>(saved_state{std::move(running_), std::move(text_), std::move(version_),
                                                        epoch_, holds_, std::move(push_), pools_.exchange_undo({}),
                                                        std::move(torn_), std::move(unwritten_), std::move(trouble_)});
}

void config_keeper::take_over(saved_state saved) {
  running_ = std::move(saved.running);
  text_ = std::move(saved.text);
  version_ = std::move(saved.version);
  epoch_ = saved.epoch;
  holds_ = saved.holds;
  push_ = std::move(saved.open_push);
  pools_.exchange_undo(std::move(saved.offers_before));
  torn_ = std::move(saved.torn);
  unwritten_ = std::move(saved.unwritten_undo);
  trouble_ = std::move(saved.trouble);
  if (unwritten_)
    write_undone_again();
  if (torn_)
    converge_again();
  if (!push_)
    return;
  const auto why = label() + " was restarted during the change";
  auto& course = push_->course;
  push_->checks_logins = false;
  if (course.next() != push_act::change)
    course.give_up(why);
  else if (push_->number == 0)
    course.not_proposed(why);
  else // the supervisors' answers went to the last incarnation
    course.changed(why, now().steady);
  go_on();
}

void config_keeper::on_stop(const caf::error& reason) {
  if (!push_)
    return stop(reason);
  stopping_ = reason;
  push_->course.give_up("the node is asked to end");
  push_->checks_logins = false;
  pause_.cancel();
  go_on();
}

caf::result<config_answer> config_keeper::on_wish(config_wish wish) {
  if (wish.edits) {
    auto edited = conf::set_in_node_text(text_, wish.text);
    if (!edited)
      return not_done(config_outcome::bad_text, edited.fault(), "nothing was changed");
    if (wish.why.empty())
      wish.why = conf::describe_settings(wish.text);
    wish.text = std::move(edited).value();
  }
  switch (wish.what) {
  case config_question::status:
    return on_status();
  case config_question::history:
    return on_history();
  case config_question::version:
    return on_version(wish.version);
  case config_question::diff:
    return on_diff(wish.version, wish.other);
  case config_question::plan:
    return on_plan(wish);
  case config_question::apply:
    return on_apply(wish, version_source::pushed);
  case config_question::rollback:
    return on_rollback(wish);
  case config_question::reread:
    return on_reread(wish);
  }
  return not_done(config_outcome::not_found, "there is no such question");
}

config_answer config_keeper::on_status() {
  config_status status;
  status.node = begun_.name;
  status.running = version_;
  if (push_) {
    status.stage = push_->checks_logins ? "check_logins" : word_of(push_->course.next());
    status.proposed = push_->number;
  }
  status.trouble = trouble_;
  if (trouble_.empty()) // no plan has checked the file that a node starts with
    status.trouble =
        why_strategy_is_unsafe({}, running_.config, supervisors_under(outside_, running_.config, begun_.region));
  status.store = outside_.store_place;
  status.file = outside_.file;
  status.drift = drift();
  status.is_file_edited = !status.drift.empty() && !has_run_its_file(outside_);
  status.after_restart = waits_for_restart();
  return {config_outcome::done, {}, {}, to_json(status)};
}

void config_keeper::watch_file() {
  outside_.show(version_.number, !drift().empty());
  file_timer_ = after(file_looked_at, [this] { watch_file(); });
}

/// How the node's file differs from what runs.
std::string config_keeper::drift() {
  if (outside_.file.empty())
    return {};
  std::string why;
  auto text = outside_.read_file(why);
  if (!text)
    return why;
  auto whole = with_stored_secrets(*outside_.store, *text);
  if (!whole)
    return whole.fault();
  auto read = outside_.read(outside_.file, std::move(whole).value());
  if (!read.usable())
    return "the file has errors: caf-node --check-config shows them";
  return drift_from(running_.config, std::move(read.config));
}

std::vector<conf::change> config_keeper::waits_for_restart() const {
  auto changes = conf::diff(begun_, running_.config);
  for (auto& each : changes)
    if (each.concerns_pool && !pools_.runs_pools())
      each.effect = conf::apply_effect::restart_node;
  std::erase_if(changes, [](const conf::change& each) { return each.effect != conf::apply_effect::restart_node; });
  return changes;
}

config_answer config_keeper::on_history() {
  const auto kept = outside_.store->history();
  if (!kept)
    return from_store(kept.fault());
  return {config_outcome::done, {}, {}, to_json(kept.value())};
}

config_answer config_keeper::on_version(std::uint64_t number) {
  const auto kept = outside_.store->get(number == 0 ? version_.number : number);
  if (!kept)
    return from_store(kept.fault());
  return {config_outcome::done, {}, {}, to_json(kept.value())};
}

config_answer config_keeper::on_diff(std::uint64_t from, std::uint64_t to) {
  std::array<conf::loaded, 2> both;
  for (std::size_t i = 0; i < both.size(); ++i) {
    const auto number = i == 0 ? from : to;
    auto kept = outside_.store->get(number == 0 ? version_.number : number);
    if (!kept)
      return from_store(kept.fault());
    both[i] = outside_.read(fmt::format("version {}", number), std::move(kept).value().text);
    if (!both[i].usable())
      return not_done(config_outcome::bad_text, fmt::format("version {} cannot be read any more", number));
  }
  return {config_outcome::done, {}, {}, to_json(conf::diff(both[0].config, both[1].config))};
}

config_answer config_keeper::on_plan(const config_wish& wish) {
  auto found = consider(wish);
  if (!found)
    return found.fault();
  found.value().plan.overridden = overridden(found.value());
  publish(config_step::planned, fmt::format("{} would be interrupted", found.value().plan.interrupted()),
          version_.number, event_fields::config_planned{.hash = found.value().plan.hash, .by = wish.who});
  return {config_outcome::done, {}, {}, to_json(found.value().plan)};
}

std::vector<conf::overridden_value> config_keeper::overridden(const candidate& found) {
  const auto is_over = [](const auto& each) { return each.second > conf::origin::file; };
  if (std::none_of(found.read.origins.begin(), found.read.origins.end(), is_over))
    return {};
  return conf::overridden_in(conf::load_text({}, found.text), found.read);
}

/// Reads a text, and looks whether this machine can run it.
base::result<config_keeper::candidate, config_answer> config_keeper::consider(const config_wish& wish) {
  auto whole = with_stored_secrets(*outside_.store, wish.text);
  if (!whole)
    return base::failure{not_done(config_outcome::bad_text, whole.fault(), "nothing was changed")};
  candidate found;
  found.text = std::move(whole).value();
  found.read = outside_.read(wish.name, found.text);
  if (!found.read.usable() && wish.edits)
    return base::failure{
        not_done(config_outcome::bad_text, conf::describe_first_error(found.read.faults), "nothing was changed")};
  if (!found.read.usable())
    return base::failure{config_answer{config_outcome::bad_text, conf::sum_up(found.read.faults),
                                       "nothing was changed: fix the file, and try again",
                                       conf::faults_to_json(found.read.faults)}};
  if (auto refused = why_not_allowed(wish, found.text))
    return base::failure{std::move(*refused)};
  if (found.read.config.name.empty())
    found.read.config.name = running_.config.name; // the host's, which the node has taken
  found.plan = make_config_plan(running_.config, found.read.config, begun_.region,
                                [this](const auto& name) { return look(name); });
  found.plan.node = begun_.name;
  found.plan.index = version_.number;
  found.plan.hash = config_hash(wish.text);
  if (auto lacks = outside_.why_not(found.read.config))
    return base::failure{not_done(config_outcome::unavailable, std::move(*lacks))};
  const auto supervisors = supervisors_under(outside_, found.read.config, begun_.region);
  found.plan.tunings = plan_tunings(found.read.config, supervisors);
  if (auto unsafe = why_strategy_is_unsafe(running_.config, found.read.config, supervisors); !unsafe.empty())
    return base::failure{not_done(config_outcome::unavailable, std::move(unsafe))};
  // A file may be shared with nodes that have other supervisors.
  if (wish.edits && wish.what == config_question::apply && !wish.limits.force)
    if (auto why = why_tuning_needs_force(found.plan.tunings, found.plan.node_changes); !why.empty())
      return base::failure{
          not_done(config_outcome::unavailable, std::move(why), "nothing was changed; --force overrides this")};
  auto offers = pools_.plan(found.plan, running_.config, found.read.config);
  if (!offers)
    return base::failure{not_done(config_outcome::unavailable, offers.fault())};
  found.offers = std::move(offers).value();
  if (const auto days = found.read.config.history_keep_days;
      outside_.plan_deletion && asks_for_deletion(wish, found.plan, days != running_.config.history_keep_days))
    found.plan.deletion = outside_.plan_deletion(days);
  return found;
}

/// Who only operates the node may not say where secrets are and go, nor who may do what. The texts are compared as they
/// stand: a flag that hides a value today is not there at every start.
std::optional<config_answer> config_keeper::why_not_allowed(const config_wish& wish, const std::string& text) const {
  if (wish.by_owner || wish.what == config_question::reread)
    return std::nullopt;
  const auto first = conf::first_for_owner(conf::load_text({}, text_).config, conf::load_text({}, text).config);
  if (!first)
    return std::nullopt;
  return not_done(config_outcome::not_allowed,
                  fmt::format("{} concerns secrets or access, and cannot be {} over TCP", first->path,
                              conf::to_string(first->kind)),
                  "push it over the node's unix socket (cafctl --addr with its name or path), or edit the node's file "
                  "and send SIGHUP");
}

void config_keeper::want(const conf::node_config& config) {
  auto here = config;
  here.region = begun_.region; // a node stays where it is while it runs
  want_egress(here);           // first, or a new connection would find no group, and dial directly
  outside_.depot->want(session::wanted_of(here), ++epoch_, true);
  if (outside_.tunings)
    outside_.tunings->set_rules(tuning_rules_of(here));
  outside_.use(here);
}

void config_keeper::want_egress(conf::node_config config) const {
  config.region = begun_.region;
  if (outside_.want_egress)
    outside_.want_egress(config);
}

child_facts config_keeper::look(const std::string& name) const {
  child_facts facts;
  if (const auto record = outside_.board->find(name)) {
    facts.orders_open = record->counters.orders_open;
    facts.orders_in_doubt = record->counters.orders_in_doubt;
    facts.live = record->view().phase == session::phase::live;
    const auto wanted = outside_.depot->find(name);
    facts.orders_known =
        record->counters.lives > 0 || (wanted && wanted->entry->auth.method == conf::auth_method::none);
  }
  return facts;
}

void config_keeper::publish(config_step what, std::string cause, std::uint64_t version, observe::field_list fields) {
  outside_.tell({what, now(), begun_.region, std::move(cause), version, std::move(fields)});
}

} // namespace cafnode::control
