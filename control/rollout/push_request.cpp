#include "control/rollout/push_request.hpp"

#include "conf/settings.hpp"
#include "control/config/config_version.hpp"
#include "control/rollout/member_checks.hpp"
#include "control/rollout/plan_checks.hpp"
#include "control/rollout/queries.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

namespace {

constexpr std::chrono::milliseconds write_again_after{200};
constexpr std::string_view status_hint = "cafctl config status --cluster shows how far it is";

std::uint64_t head_number(const cluster_state& state) noexcept {
  const auto* head = head_of(state);
  return head == nullptr ? 0 : head->number;
}

config_answer owner_only(const std::string& what) {
  return not_done(config_outcome::not_allowed, what, "push it over the unix socket of any one node");
}

constexpr std::string_view may_be_forced = " (--force overrides this)";

/// A pool lives while any node has it, so one that is away would keep it open for orders.
void refuse_removal_while_away(std::vector<trial_result>& all) {
  std::string pool;
  for (const auto& each : all)
    if (each.answer && pool.empty())
      pool = pool_removed_by(each.answer->plan);
  for (auto& each : all)
    if (!each.answer && !pool.empty())
      each.answer = {
          0, verdict::nack,
          fmt::format("it is away, and would keep the pool {} alive: start it, or run `cafctl node forget`{}", pool,
                      may_be_forced)};
}

/// Nodes with the same reason are named together. Empty: all agree.
std::string refusals_text(const std::vector<trial_result>& all) {
  std::map<std::string, std::vector<std::string>> nodes_by_reason;
  for (const auto& [node, answer] : all)
    if (answer && answer->verdict != verdict::ack)
      nodes_by_reason[answer->reason].push_back(node.name);
  std::string text;
  for (const auto& [reason, nodes] : nodes_by_reason)
    text += fmt::format("{}NACK from {}: {}", text.empty() ? "" : "; ", fmt::join(nodes, ", "), reason);
  return text;
}

} // namespace

void push_request::step(bool may_begin) {
  if (stage_ == stage::queued && waits_for_turn() && is_rolling(context_.log().state()))
    waited_ = age();
  else if (stage_ == stage::queued && may_begin && context_.is_current())
    begin();
  else if (stage_ == stage::queued && trial_age() > trial_max)
    finish(not_done(config_outcome::not_now, "this node cannot read the cluster's log: nothing was changed",
                    "cafctl master show says why"));
  if (stage_ == stage::trying)
    collect_answers();
  if (stage_ == stage::writing)
    write_version();
  if (stage_ == stage::rolling)
    await_rollout();
}

bool push_request::waits_for_turn() const {
  return wanted_.edits && wanted_.index == 0 && wanted_.hash.empty() && age() < turn_max;
}

/// Another version has won, so this request's conditional write can no longer succeed.
bool push_request::requeue_if_overtaken() {
  if (!waits_for_turn() || !context_.is_current() || head_number(context_.log().state()) == base_number_)
    return false;
  withdraw_trial();
  stage_ = stage::queued;
  waited_ = age();
  id_ += 2; // the answers to the last trial do not count for the next
  write_due_ = {};
  return true;
}

std::optional<config_answer> push_request::apply_settings() {
  const auto& state = context_.log().state();
  const auto* current = target_of(state, {});
  const auto text = current == nullptr || current->text.hash.empty() ? std::string{conf::empty_cluster_text}
                                                                     : context_.log().text(current->text);
  if (!text)
    return not_done(config_outcome::not_now, "this node has not read the cluster's configuration yet", "try again");
  auto edited = conf::set_in_cluster_text(*text, settings_);
  if (!edited)
    return not_done(config_outcome::bad_text, edited.fault(), "nothing was changed");
  wanted_.text = std::move(edited).value();
  if (wanted_.why.empty())
    wanted_.why = conf::describe_settings(settings_);
  return std::nullopt;
}

std::optional<config_answer> push_request::why_stale() const {
  const auto& state = context_.log().state();
  if (wanted_.what == config_question::plan && !wanted_.edits)
    return std::nullopt;
  if (is_rolling(state))
    return not_done(config_outcome::busy,
                    fmt::format("version {} is being rolled out: nothing was changed", head_number(state)),
                    std::string{status_hint});
  if (head_number(state) != base_number_)
    return not_done(
        config_outcome::stale,
        fmt::format("this changes version {}, and the cluster has version {}", base_number_, head_number(state)),
        "plan it again");
  if (!wanted_.hash.empty() && wanted_.hash != version_.text.hash)
    return not_done(config_outcome::stale, "the text is not the one that was planned", "plan it again");
  return std::nullopt;
}

/// Live nodes guard their `owner` keys themselves. This check speaks for those that are away, or join later.
std::optional<config_answer> push_request::check_document() {
  if (wanted_.text.size() > text_bytes_max)
    return not_done(config_outcome::unavailable,
                    fmt::format("a cluster's configuration has at most {} bytes", text_bytes_max));
  const conf::cluster_document document{wanted_.name, wanted_.text};
  warnings_ = document.check();
  if (conf::has_errors(warnings_) && wanted_.edits)
    return not_done(config_outcome::bad_text, conf::describe_first_error(warnings_), "nothing was changed");
  if (conf::has_errors(warnings_))
    return config_answer{config_outcome::bad_text, conf::sum_up(warnings_),
                         "nothing was changed: correct the file, and try again", conf::faults_to_json(warnings_)};
  const auto members = context_.members();
  auto found = check_members(document, members, wanted_.name);
  std::ranges::move(found.warnings, std::back_inserter(warnings_));
  obstacle_ = std::move(found.obstacle);
  const auto* current = target_of(context_.log().state(), {});
  const auto text =
      current == nullptr || current->text.hash.empty() ? std::nullopt : context_.log().text(current->text);
  const conf::cluster_document before{{}, text.value_or("")};
  if (before.has_exchanges() && !document.has_exchanges() && wanted_.what != config_question::rollback)
    obstacle_ = "the file has no `exchanges`, so each node would go back to those of its own file";
  if (obstacle_.empty() && wanted_.edits)
    obstacle_ = why_no_section(settings_, members);
  if (wanted_.by_owner)
    return std::nullopt;
  if (!text &&
      (!document.regions().empty() || !document.nodes().empty() || !std::ranges::all_of(members, &member::is_heard)))
    return owner_only(
        "a first cluster configuration with sections, or while a node is away, cannot be pushed over TCP");
  if (const auto first = text ? conf::first_for_owner(before, document) : std::nullopt)
    return owner_only(*first + " concerns secrets or access, and cannot be changed over TCP");
  return std::nullopt;
}

void push_request::begin() {
  if (auto refused = wanted_.edits ? apply_settings() : std::nullopt)
    return finish(std::move(*refused));
  auto whole = with_logged_secrets(context_.log(), wanted_.text);
  if (!whole)
    return finish(not_done(config_outcome::bad_text, whole.fault(), "nothing was changed"));
  wanted_.text = std::move(whole).value();
  base_number_ = wanted_.index == 0 ? head_number(context_.log().state()) : wanted_.index;
  version_ = {.request = id_,
              .who = wanted_.who,
              .why = wanted_.why,
              .text = {config_hash(wanted_.text),
                       static_cast<std::uint32_t>((wanted_.text.size() + piece_bytes - 1) / piece_bytes)},
              .source = wanted_.what == config_question::rollback ? source::rollback : source::pushed,
              .force = wanted_.limits.force,
              .healthy_within_ms = wanted_.limits.healthy_within.count()};
  if (auto refused = check_document())
    return finish(std::move(*refused));
  if (auto refused = why_stale())
    return finish(std::move(*refused));
  stage_ = stage::trying;
}

/// The trial first: the master removes texts that nothing refers to.
void push_request::write_trial() {
  write_due_ = base::time_point::max();
  has_trial_ = true;
  const auto retry = [self = shared_from_this()](const consensus::wish_answer& answer) {
    if (answer.was == consensus::fate::done || self->stage_ != stage::trying)
      return;
    self->log_trouble_ = answer.text;
    self->write_due_ = self->context_.now().steady + write_again_after;
  };
  const trial wanted{id_,
                     version_.text,
                     shortened(wanted_.name, why_max),
                     shortened(wanted_.who, who_max),
                     wanted_.by_owner,
                     !wanted_.limits.force};
  context_.write(
      {0, trial_key(context_.given().node), encode(wanted)}, [self = shared_from_this(), retry](const auto& answer) {
        retry(answer);
        for (std::size_t piece = 0; answer.was == consensus::fate::done && piece < self->version_.text.pieces; ++piece)
          self->context_.write({0, piece_key(self->version_.text.hash, piece),
                                self->wanted_.text.substr(piece * piece_bytes, piece_bytes)},
                               retry);
      });
}

/// Empty while a node that is there has not answered, and still has time.
std::vector<trial_result> push_request::results() const {
  std::vector<trial_result> all;
  for (const auto& node : context_.members()) {
    auto answer = context_.log().answer(context_.given().node, node.name);
    if (answer && answer->id != id_)
      answer.reset();
    if (!answer && !node.is_gone && trial_age() < trial_max)
      return {};
    if (!answer && !node.is_gone)
      answer = {id_, verdict::nack, fmt::format("no answer within {} s", trial_max.count())};
    all.push_back({node, std::move(answer)});
  }
  if (!wanted_.limits.force)
    add_objections(all);
  return all;
}

void push_request::add_objections(std::vector<trial_result>& all) const {
  const auto common =
      obstacle_.empty() && wanted_.what != config_question::rollback ? why_tunings_need_force(all) : obstacle_;
  for (auto& [node, answer] : all) {
    if (!answer || answer->verdict != verdict::ack)
      continue;
    if (const auto why = common.empty() && wanted_.edits ? why_more_changes(settings_, answer->plan) : common;
        !why.empty())
      answer = {id_, verdict::nack, why + std::string{may_be_forced}};
  }
  refuse_removal_while_away(all);
}

void push_request::collect_answers() {
  if (requeue_if_overtaken())
    return;
  const auto own = context_.log().answer(context_.given().node, context_.given().node);
  if (const auto all = own && own->id == id_ ? results() : std::vector<trial_result>{}; !all.empty())
    decide(all);
  else if (trial_age() > trial_max)
    finish(not_done(config_outcome::not_now, "the cluster's log does not take the plan: nothing was changed",
                    log_trouble_.empty() ? "cafctl master show says why" : log_trouble_));
  else if (write_due_ <= context_.now().steady)
    write_trial();
}

void push_request::decide(const std::vector<trial_result>& all) {
  const auto refusals = refusals_text(all);
  bool changes = false;
  version_.gates_pools = true;
  for (const auto& [node, answer] : all) {
    if (!answer)
      continue;
    if (answer->verdict == verdict::needs_owner)
      return finish(owner_only(node.name + ": " + answer->reason));
    changes = changes || answer->changes;
    version_.gates_pools = version_.gates_pools && answer->pools_healthy;
  }
  const auto& state = context_.log().state();
  if (wanted_.what == config_question::plan)
    return finish({config_outcome::done, {}, {}, plan_json(base_number_, version_.text.hash, all, warnings_)});
  if (auto refused = why_stale())
    return finish(std::move(*refused));
  if (!refusals.empty() && !CAFNODE_MUTANT(config_nack_ignored))
    return finish(not_done(config_outcome::unavailable, refusals, "nothing was changed on any node"));
  if (wanted_.edits || wanted_.what == config_question::rollback)
    plan_ = plan_json(base_number_, version_.text.hash, all, warnings_);
  if (const auto* head = head_of(state); !changes && head != nullptr && head->text.hash == version_.text.hash)
    return finish({config_outcome::done,
                   {},
                   {},
                   report_json("unchanged", head->number, context_.members(), state, age(), plan_)});
  stage_ = stage::writing;
  write_due_ = {};
  version_.time_ms = base::to_unix_ms(context_.now().wall);
}

/// The write is conditional, so it can be repeated until the log shows who has won.
void push_request::write_version() {
  const auto& state = context_.log().state();
  if (const auto own = std::ranges::find(state.versions, id_, &version::request); own != state.versions.end()) {
    version_.number = own->number;
    stage_ = stage::rolling;
    withdraw_trial();
  } else if (auto refused = context_.is_current() ? why_stale() : std::nullopt) {
    if (!requeue_if_overtaken())
      finish(std::move(*refused));
  } else if (trial_age() > 2 * trial_max) {
    finish(not_done(config_outcome::not_now,
                    "the cluster's log has not confirmed the version: it may still be rolled out",
                    std::string{status_hint}));
  } else if (context_.is_current() && write_due_ <= context_.now().steady) { // else it was not checked above
    write_due_ = context_.now().steady + write_again_after;
    context_.write({0, std::string{state_key}, encode(with_version(state, version_)), context_.log().state_revision()},
                   [](const auto&) {});
  }
}

void push_request::await_rollout() {
  const auto& state = context_.log().state();
  const auto members = context_.members();
  const auto own = std::ranges::find(state.versions, id_, &version::request);
  const auto now = own == state.versions.end() ? progress::rolling : own->progress;
  const bool is_late = age() >= wait_;
  if (now == progress::undone) {
    const auto is_applying = [&state](const member& node) { return standing_of(node, state) == "applying"; };
    if (is_late || std::ranges::none_of(members, is_applying))
      finish(not_done(
          config_outcome::undone, fmt::format("version {} was undone: {}", own->number, own->failure),
          fmt::format("version {} has the configuration of before; cafctl config status --cluster shows each node",
                      own->number + 1)));
  } else if (now != progress::rolling || is_late) {
    finish(
        {config_outcome::done,
         {},
         {},
         report_json(now == progress::rolling ? "rolling" : "applied", version_.number, members, state, age(), plan_)});
  }
}

void push_request::withdraw_trial() {
  if (std::exchange(has_trial_, false))
    context_.write({0, trial_key(context_.given().node)}, [](const auto&) {});
}

void push_request::finish(config_answer answer) {
  withdraw_trial();
  stage_ = stage::done;
  reply_(std::move(answer));
}

} // namespace cafnode::control::rollout
