#include "actors/risk/holder_fence.hpp"
#include "actors/risk/rule_editors.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::risk {

namespace {

constexpr std::string_view outdated = "the key has changed hands meanwhile";

std::size_t count_leases(const rule_book& rules, std::string_view key) {
  return static_cast<std::size_t>(std::ranges::count(rules.leases() | std::views::values, key, &strategy_lease::key));
}

/// Forgets a host whose runner has gone, if it has to. False: all are in use.
bool make_room_for_host(key_line& line) {
  if (line.hosts.size() < key_line::hosts_max)
    return true;
  const auto gone = std::ranges::find_if(line.hosts, [](const auto& host) { return !host.second.is_offered; });
  if (gone == line.hosts.end())
    return false;
  line.hosts.erase(gone);
  return true;
}

} // namespace

key_line* rule_book::lease_editor::line_of(std::string_view key) const {
  const auto found = book_.lines_.find(key);
  return found != book_.lines_.end() ? &found->second : nullptr;
}

// -- leases -----------------------------------------------------------------------------------------------------------

rule_result rule_book::lease_editor::take(const command::hold_lease& what) {
  if (book_.find_key(what.key) == nullptr)
    return {fmt::format("the key {} is revoked", what.key)};
  const auto* known = book_.find_lease(what.key, what.session);
  if (known != nullptr ? is_passing(book_, *known) : !what.may_create)
    return {std::string{lease_ended_text}};
  if (known == nullptr && count_leases(book_, what.key) >= leases_max)
    return {fmt::format("the key {} has {} sessions already", what.key, leases_max)};
  const auto number = known != nullptr ? known->number : ++book_.last_lease_;
  auto& lease = book_.leases_.try_emplace(number, strategy_lease{number, what.key, what.session, 0, {}}).first->second;
  lease.timeout_ms = what.timeout_ms;
  if (std::exchange(lease.is_orphan, false))
    lease.holders.clear();
  if (std::ranges::count(lease.holders, sender_) == 0)
    lease.holders.push_back(sender_);
  return {};
}

rule_result rule_book::lease_editor::take(const command::release_lease& what) {
  rule_result result;
  const auto found = book_.leases_.find(what.number);
  if (found == book_.leases_.end())
    return result;
  auto& lease = found->second;
  if (!what.session.empty() && (lease.session != what.session || is_passing(book_, lease)))
    return result;
  if (std::erase(lease.holders, sender_) != 0 && lease.holders.empty())
    end_lease(what.number,
              lease.is_orphan ? "its node was lost, and it has not come back"
                              : "it has left, or has not renewed in time",
              result);
  return result;
}

void rule_book::lease_editor::end_lease(std::uint64_t number, const std::string& why, rule_result& result) {
  const auto lease = std::move(book_.leases_.extract(number).mapped());
  auto* line = line_of(lease.key);
  if (line != nullptr && line->lease != number) // a waiting copy has no orders
    return;
  result.news.push_back(
      {happened::lease_ended, key_scope(lease.key), fmt::format("session {}: {}", lease.session, why), number});
  if (line != nullptr) {
    end_holder(*line);
    line->lease = 0;
    line->is_deserted = book_.keys_.at(lease.key).flatten_slippage.has_value();
  } else if (count_leases(book_, lease.key) == 0) {
    editor{book_, sender_}.flatten_deserted(lease.key, result);
  }
}

void rule_book::lease_editor::end_all_leases(const std::string& key, const std::string& why, rule_result& result) {
  for (auto next = book_.leases_.begin(); next != book_.leases_.end();)
    if (const auto& lease = (next++)->second; lease.key == key)
      end_lease(lease.number, why, result);
  if (auto* line = line_of(key); line != nullptr && std::exchange(line->is_deserted, false))
    editor{book_, sender_}.flatten_deserted(key, result);
}

// -- the holder of an exclusive key -----------------------------------------------------------------------------------

void rule_book::lease_editor::end_holder(key_line& line) {
  book_.holders_ended_ += std::exchange(line.holder, 0) != 0 ? 1 : 0;
  line.why_recalled.clear();
}

void rule_book::lease_editor::leave(const strategy_lease& lease, bool hands_over, const std::string& why,
                                    rule_result& result) {
  auto& line = *line_of(lease.key);
  if (is_passing(book_, lease))
    return;
  if (line.lease == lease.number && hands_over && count_leases(book_, lease.key) > 1 &&
      !CAFNODE_MUTANT(orders_not_handed_over))
    end_holder(line);
  else
    end_lease(lease.number, why, result);
}

rule_result rule_book::lease_editor::take(const command::leave_key& what) {
  rule_result result;
  if (const auto* lease = line_of(what.key) != nullptr ? book_.find_lease(what.key, what.session) : nullptr)
    leave(*lease, what.hands_over, "it has logged out", result);
  return result;
}

rule_result rule_book::lease_editor::take(const command::pass_key& what) {
  auto* line = line_of(what.key);
  const auto* waiting = book_.find_lease(what.key, what.session);
  if (line == nullptr || line->holder != 0 || line->last_holder != what.last_holder || waiting == nullptr ||
      waiting->number == line->lease)
    return {std::string{outdated}};
  const bool inherits = line->is_passing();
  if (inherits) {
    auto successor = std::move(book_.leases_.extract(waiting->number).mapped());
    successor.number = line->lease;
    book_.leases_.at(line->lease) = std::move(successor);
  } else {
    line->lease = waiting->number;
  }
  line->holder = line->last_holder = ++book_.last_lease_;
  line->is_deserted = false;
  const auto host = line->host_of(what.session);
  if (!host.empty())
    line->hosts.find(host)->second.has_held = true;
  return {
      {},
      {{happened::key_passed, key_scope(what.key),
        fmt::format("{} holds it{}", host.empty() ? "session " + what.session : fmt::format("the program at {}", host),
                    inherits ? ", with the orders of the last holder" : "")}}};
}

rule_result rule_book::lease_editor::take(const command::end_key_lease& what) {
  const auto* line = line_of(what.key);
  const auto is_named = [&what](const std::string& node) { return std::ranges::contains(what.nodes, node); };
  if (line == nullptr || line->lease == 0 || line->last_holder != what.last_holder ||
      !std::ranges::all_of(book_.leases_.at(line->lease).holders, is_named))
    return {std::string{outdated}};
  rule_result result;
  end_lease(line->lease, what.why, result);
  return result;
}

rule_result rule_book::lease_editor::take(const command::recall_holder& what) {
  auto* line = line_of(what.key);
  if (line == nullptr || line->holder != what.holder)
    return {std::string{outdated}};
  line->why_recalled = what.why;
  return {};
}

rule_result rule_book::lease_editor::take(const command::desert_key& what) {
  auto* line = line_of(what.key);
  if (line == nullptr || line->last_holder != what.last_holder || !std::exchange(line->is_deserted, false))
    return {std::string{outdated}};
  rule_result result;
  editor{book_, sender_}.flatten_deserted(what.key, result);
  return result;
}

// -- saved values -----------------------------------------------------------------------------------------------------

rule_result rule_book::lease_editor::take(const command::save_value& what) {
  const auto* key = book_.find_key(what.key);
  if (key == nullptr)
    return {fmt::format("the key {} is revoked", what.key)};
  const auto* line = line_of(what.key);
  const auto number = what.saved.lease;
  const bool has_lease = line != nullptr ? number != 0 && line->holder == number
                                         : (number == 0 ? key->lease_ms == 0 : book_.leases_.contains(number));
  if (!has_lease && !CAFNODE_MUTANT(save_unfenced))
    return {std::string{lease_ended_text}};
  const auto* before = entry_of(book_.saved_, what.key);
  if (before == nullptr && book_.saved_.size() >= saved_values_max)
    return {fmt::format("{} keys have a saved value already: `cafctl key clear-saved` makes room", saved_values_max)};
  const bool is_late = line != nullptr && before != nullptr && before->lease == number && what.saved.sequence != 0 &&
                       what.saved.sequence < before->sequence;
  if (!is_late)
    book_.saved_[what.key] = what.saved;
  return {};
}

rule_result rule_book::lease_editor::take(const command::clear_value& what) {
  book_.saved_.erase(what.key);
  return {};
}

// -- programs ---------------------------------------------------------------------------------------------------------

rule_result rule_book::lease_editor::take(const command::offer_program& what) {
  auto* line = line_of(what.key);
  if (line == nullptr)
    return {fmt::format("the key {} is not exclusive", what.key)};
  if (what.copy.empty()) {
    if (const auto host = line->hosts.find(sender_); host != line->hosts.end())
      host->second.is_offered = false;
    return {};
  }
  if (!has_room_for_program(book_, what.key) || (!line->hosts.contains(sender_) && !make_room_for_host(*line)))
    return {"there is no room for another program or host"};
  auto& host = line->hosts[sender_];
  host.has_held = host.has_held && host.copy == what.copy;
  host.failed_turns = host.version == what.version ? host.failed_turns : 0;
  host.is_offered = true;
  host.copy = what.copy;
  host.version = what.version;
  return {};
}

rule_result rule_book::lease_editor::take(const command::end_program& what) {
  auto* line = line_of(what.key);
  if (line == nullptr || !line->hosts.contains(sender_))
    return {fmt::format("{} does not offer the program {}", sender_, what.key)};
  auto& host = line->hosts.at(sender_);
  // A broken spare on one host must not halt a holder that works.
  const bool has_failed = !what.was_asked && ((host.copy == what.copy && host.has_held) || line->holder == 0);
  if (host.copy == what.copy && host.has_held)
    host.failed_turns = what.was_asked ? 0 : host.failed_turns + 1;
  host.last_exit = what.exit;
  if (host.copy == what.copy)
    host.copy.clear();
  const auto text = fmt::format("the program at {} has ended with {}", sender_, what.exit.how);
  rule_result result{{}, {{happened::program_ended, key_scope(what.key), text + (what.was_asked ? ", as asked" : "")}}};
  if (const auto* lease = lease_of_copy(book_, what.key, what.copy))
    leave(*lease, what.is_clean, text, result);
  if (has_failed)
    count_failure(*line, what, result);
  return result;
}

void rule_book::lease_editor::count_failure(key_line& line, const command::end_program& what, rule_result& result) {
  if (!line.why_given_up.empty())
    return;
  std::erase_if(line.failures_ms, [&what](std::int64_t at_ms) { return at_ms <= what.exit.at_ms - what.period_ms; });
  line.failures_ms.push_back(what.exit.at_ms);
  if (line.failures_ms.size() <= what.intensity)
    return;
  line.why_given_up = fmt::format("the program {} has ended {} times within {} s, last at {} with {}", what.key,
                                  line.failures_ms.size(), what.period_ms / 1000, sender_, what.exit.how);
  const auto scope = key_scope(what.key);
  halt_rule halt{.reason = line.why_given_up, .at_ms = what.exit.at_ms};
  if (const auto* known = entry_of(book_.halts_, scope); known != nullptr && !known->reason.empty())
    halt.reason = known->reason + "; then " + halt.reason;
  result.news.push_back({happened::program_failed, scope,
                         fmt::format("{0}: `cafctl program logs {1}` shows why, and `cafctl resume --key {1}` lets it "
                                     "trade again",
                                     line.why_given_up, what.key)});
  std::ranges::move(editor{book_, sender_}.take(command::halt{scope, halt}).news, std::back_inserter(result.news));
  book_.note_change(scope, book_.version_ + 1);
  // No successor can trade now, so none is waited for.
  line.is_deserted = false;
  editor{book_, sender_}.flatten_deserted(what.key, result);
}

} // namespace cafnode::risk
