#include "actors/egress/share_agent.hpp"

#include "actors/egress/egress_state.hpp"
#include "runtime/base/points.hpp"

#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds agent_tick{100};
constexpr std::chrono::seconds watch_patience{1};
constexpr std::chrono::milliseconds write_again_after{500};
constexpr std::chrono::seconds clock_awaited{2};    // a node that is down is never measured
constexpr std::chrono::seconds refusal_repeated{2}; // a reader may have misjudged its age while a clock was set
constexpr std::string_view key_prefix = "egress/";
constexpr std::string_view claims_prefix = "egress/claims/";
constexpr std::string_view bans_prefix = "egress/bans/";

std::string key_of(std::string_view prefix, const std::string& node) {
  return std::string{prefix} + node;
}

/// A node writes the ends of its bans by its own wall clock.
base::moment by_clock_of(std::string_view node, const log_access::members& members, base::moment now) {
  if (const auto found = members.ahead.find(node); found != members.ahead.end())
    now.wall += std::chrono::duration_cast<base::wall_time::duration>(found->second);
  if (CAFNODE_MUTANT(egress_ban_cut_short))
    now.wall += std::chrono::seconds{1};
  return now;
}

} // namespace

share_agent::share_agent(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs, std::uint64_t run)
    : process_base{config, std::string{root_name} + "/shares"}, inputs_{std::move(inputs)}, run_{run} {}

caf::behavior share_agent::behave() {
  inputs_->board->with([this](egress_state& state, base::moment) {
    state.shares.emplace(inputs_->node, run_);
    state.share_refusal = posted_to<bool>(*this, [this](bool) { tick(); });
  });
  read_on();
  tick();
  return {[](const posted_call& call) { call.what(); }};
}

void share_agent::read_on() {
  inputs_->log->watch(resume_, std::string{key_prefix}, is_scanning_ ? base::duration{} : watch_patience,
                      posted_to<std::optional<consensus::changes>>(
                          *this, [this](const std::optional<consensus::changes>& page) { on_changes(page); }));
}

/// A scan from the beginning takes several pages in a large log, and each but the first counts as after a gap. Claims
/// are written only after it, so the watch shows them behind all that was there before.
void share_agent::on_changes(const std::optional<consensus::changes>& page) {
  if (!page) {
    read_timer_ = after(agent_tick, [this] { read_on(); });
    return;
  }
  const auto members = inputs_->log->look();
  inputs_->board->with([&](egress_state& state, base::moment at) {
    if (page->has_gap && !is_scanning_) {
      state.shares->start_over();
      revisions_.clear();
      resume_ = 0;
      is_scanning_ = true;
      return;
    }
    is_scanning_ = is_scanning_ && (page->has_gap || resume_ == 0) && page->resume != 0;
    resume_ = page->resume;
    for (const auto& each : page->values) {
      written_at_.erase(each.key);
      if (each.bytes)
        revisions_[each.key] = each.revision;
      else
        revisions_.erase(each.key);
      if (each.key.starts_with(claims_prefix))
        state.shares->saw(each.key.substr(claims_prefix.size()), each.bytes ? read_claims(*each.bytes) : std::nullopt,
                          each.revision);
      else if (each.key.starts_with(bans_prefix) && each.bytes && !CAFNODE_MUTANT(ban_not_shared))
        merge_bans(state, each.key.substr(bans_prefix.size()), *each.bytes, members, at);
      if (each.key == key_of(bans_prefix, inputs_->node))
        bans_logged_ = each.bytes == bans_written_.second ? bans_written_.first : 0;
    }
    state.shares->set_complete(!is_scanning_);
    state.bans_in_log = bans_logged_;

    state.save_bans(at);
  });
  read_on();
}

/// The end of a refusal is never brought forward, so it waits until the writer's clock is known. Bans count at once.
void share_agent::merge_bans(egress_state& into, const std::string& node, const std::string& bytes,
                             const log_access::members& members, base::moment at) {
  const auto before = into.bans.refusals();
  into.merge_bans(bytes, by_clock_of(node, members, at));
  unmeasured_.erase(node);
  if (node != inputs_->node && !members.ahead.contains(node) && into.bans.refusals().version() != before.version()) {
    into.bans.refusals() = before;
    unmeasured_[node] = {bytes, at.steady + clock_awaited};
  }
}

bool share_agent::may_write(const std::string& key) const {
  const auto last = written_at_.find(key);
  return !is_scanning_ && (last == written_at_.end() || now().steady - last->second >= write_again_after);
}

/// On condition that the key is as it was last read, so that a write which was delayed cannot undo a later one. The
/// watch shows what came of it.
void share_agent::write(const std::string& key, std::optional<std::string> bytes) {
  written_at_[key] = now().steady;
  const auto known = revisions_.find(key);
  inputs_->log->ask(
      {consensus::act::write, {}, {0, key, std::move(bytes), known == revisions_.end() ? 0 : known->second}},
      [](const consensus::wish_answer&) {});
}

void share_agent::tick() {
  timer_ = after(agent_tick, [this] { tick(); });
  const auto members = inputs_->log->look();
  const auto claims_key = key_of(claims_prefix, inputs_->node);
  const auto bans_key = key_of(bans_prefix, inputs_->node);
  std::optional<std::string> claims;
  bool writes_bans = false;
  inputs_->board->with([&](egress_state& state, base::moment at) {
    std::erase_if(unmeasured_, [&](const auto& each) {
      const bool is_due = members.ahead.contains(each.first) || at.steady >= each.second.second;
      if (is_due) {
        state.merge_bans(each.second.first, by_clock_of(each.first, members, at));
        state.save_bans(at);
      }
      return is_due;
    });
    auto wanted = state.routes.share_out(*state.shares, members.heard, at.steady);
    state.add_banned_pools(wanted, at.steady);
    if (state.shares->is_logged(wanted)) // so it has read all that was committed before it began
      state.addresses.await_log({});
    if (!state.shares->is_logged(wanted) && may_write(claims_key)) {
      state.shares->propose();
      claims = written(wanted);
    }
    const bool repeats =
        at.steady - bans_written_at_ >= refusal_repeated && state.bans.refusals().has_own_wait(at.steady);
    writes_bans = (bans_logged_ != state.bans.version() || repeats) && may_write(bans_key);
    if (writes_bans) {
      bans_written_ = {state.bans.version(), state.bans.written(at)};
      bans_written_at_ = at.steady;
    }
  });
  if (claims)
    write(claims_key, std::move(claims));
  if (writes_bans)
    write(bans_key, bans_written_.second);
  for (const auto& node : members.forgotten)
    for (const auto prefix : {claims_prefix, bans_prefix})
      if (const auto key = key_of(prefix, node); revisions_.contains(key) && may_write(key))
        write(key, std::nullopt);
}

} // namespace cafnode::egress
