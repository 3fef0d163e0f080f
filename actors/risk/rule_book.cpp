#include "actors/risk/rule_book.hpp"

#include "actors/risk/outside_rules.hpp"
#include "actors/risk/rule_editors.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::risk {

namespace {

constexpr std::array limit_fields{&instrument_limits::amount, &instrument_limits::value, &instrument_limits::collar,
                                  &instrument_limits::position};

void override_with(instrument_limits& limits, const instrument_limits& newer) {
  for (const auto field : limit_fields)
    if (newer.*field)
      limits.*field = newer.*field;
}

void drop_zeros(instrument_limits& limits) {
  for (const auto field : limit_fields)
    if (limits.*field && (limits.*field)->is_zero())
      (limits.*field).reset();
}

/// A bare number for any instrument keeps the unit that the one before it has got.
void change_units(instrument_limits& row, const command::set_limits& what) {
  for (const auto& measure : measures) {
    const auto& number = what.limits.*measure.number;
    const auto& stated = what.limits.*measure.unit;
    if (number && (number->is_zero() || stated.is_stated() || !what.instrument.empty()))
      row.*measure.unit = number->is_zero() ? limit_unit{} : stated;
  }
}

/// Empty: no bare number would take the place of a limit that states its unit.
std::string why_unit_is_needed(const scope_limits& before, const command::set_limits& what) {
  const auto* row = what.instrument.empty() && !what.clears ? entry_of(before.instruments, what.instrument) : nullptr;
  for (const auto& measure : measures)
    if (const auto& number = what.limits.*measure.number; row != nullptr && number && !number->is_zero() &&
                                                          (row->*measure.unit).is_stated() &&
                                                          !(what.limits.*measure.unit).is_stated())
      return fmt::format("its {0} limit is in {1}, so write the unit, as in `--max-{0} {2}{1}`: nothing was changed",
                         measure.name, (row->*measure.unit).currency, number->to_string());
  return {};
}

bool has_none(const instrument_limits& limits) {
  return std::ranges::none_of(limit_fields, [&limits](auto field) { return (limits.*field).has_value(); });
}

std::string change_text(const command::set_limits& what) {
  auto text =
      (what.instrument.empty() ? "for any instrument" : "for " + what.instrument) + (what.clears ? ", cleared" : "");
  const auto& to = what.limits;
  const auto add = [&text](std::string_view name, const std::optional<base::numeric>& limit, const limit_unit& unit) {
    if (limit)
      text += fmt::format(", {} {}{}", name, limit->is_zero() ? "off" : limit->to_string(),
                          unit.is_stated() ? " " + unit.currency : "");
  };
  add("amount", to.amount, to.amount_unit);
  add("value", to.value, to.value_unit);
  add("collar", to.collar, {});
  add("position", to.position, to.position_unit);
  if (what.rate)
    text += ", rate " + (*what.rate == 0 ? "off" : std::to_string(*what.rate));
  if (what.loss)
    text += ", daily loss " +
            (what.loss->amount.is_zero() ? "off" : what.loss->amount.to_string() + " " + what.loss->currency);
  return what.option_slippage ? text + ", option slippage " + what.option_slippage->to_string() : text;
}

scope_limits changed_by(scope_limits limits, const command::set_limits& what) {
  if (what.clears && what.instrument.empty())
    limits = {};
  auto& row = limits.instruments[what.instrument];
  if (what.clears)
    row = {};
  override_with(row, what.limits);
  change_units(row, what);
  if (what.instrument.empty())
    drop_zeros(row);
  if (has_none(row))
    limits.instruments.erase(what.instrument);
  limits.rate = what.rate.value_or(limits.rate);
  limits.option_slippage = what.option_slippage.value_or(limits.option_slippage);
  if (what.loss) {
    const auto slippage = limits.loss ? limits.loss->flatten_slippage : std::nullopt;
    limits.loss = what.loss->amount.is_zero() ? std::nullopt : what.loss;
    if (limits.loss && !limits.loss->flatten_slippage) // what is not given stays
      limits.loss->flatten_slippage = slippage;
    limits.is_loss_reached = false;
  }
  return limits;
}

bool allows_more_loss(const std::optional<loss_limit>& next, const loss_limit& before) {
  return !next || next->currency != before.currency || next->amount > before.amount ||
         (before.flatten_slippage && !next->flatten_slippage);
}

bool allows_more(const scope_limits& before, const command::set_limits& what) {
  const auto next = changed_by(before, what);
  const auto is_raised = [&](const std::string& instrument) {
    const auto was = before.of(instrument);
    const auto is = next.of(instrument);
    const auto has_other_unit = [&](const measure& measure) {
      const auto unit_in = [&](const scope_limits& limits) {
        const auto* unit = limits.units_of(instrument).at(measure.place);
        return unit != nullptr ? *unit : limit_unit{};
      };
      return was.*measure.number && unit_in(before) != unit_in(next);
    };
    return std::ranges::any_of(measures, has_other_unit) || std::ranges::any_of(limit_fields, [&](auto field) {
             return was.*field && (!(is.*field) || is.*field > was.*field);
           });
  };
  return (before.rate != 0 && (next.rate == 0 || next.rate > before.rate)) ||
         (before.loss && allows_more_loss(next.loss, *before.loss)) || is_raised(what.instrument) ||
         (what.instrument.empty() && std::ranges::any_of(before.instruments | std::views::keys, is_raised));
}

read_version read_version_of(const command::any& what) {
  return std::visit(
      [](const auto& one) -> read_version {
        if constexpr (requires { one.read; })
          return one.read;
        else
          return std::nullopt;
      },
      what);
}

std::string move_text(const command::position_moved& what) {
  if (!what.word.empty())
    return fmt::format("the exchange has booked `{}`, which the nodes cannot count, so its size and profit are unknown",
                       what.word);
  return fmt::format("a {} has changed the account's position by {}", to_string(what.cause), what.change.to_string());
}

bool restricts_trading(const rule_book& rules, const position_entry& row) {
  return row.restricts() && (!row.unknown_word.empty() || has_position_limit(rules, row.scope, row.instrument));
}

/// The successor takes the place in the list, since the first pool gets the orders that name none.
void follow_rename(strategy_key& key, const command::pool_replaced& what) {
  const auto from = std::ranges::find(key.pools, what.from);
  if (!key.has_implied_pools || from == key.pools.end())
    return;
  *from = what.to;
  const auto later = std::ranges::find(key.pools, what.to) + 1;
  key.pools.erase(std::remove(later, key.pools.end(), what.to), key.pools.end());
}

void suspend(flatten_rule& target) {
  if (target.is_over || CAFNODE_MUTANT(old_target_revived))
    return;
  target.is_over = target.is_suspended = true;
  // Whoever waits for the target must not take its end for a closed position.
  target.left = {{.instrument = "any instrument", .why = "it is suspended, since it rests on a state from the past"}};
}

} // namespace

std::string crossed_text(std::string_view scope) {
  std::string name{scope == all_scope ? "the halt of all trading" : scope};
  std::ranges::replace(name, ':', ' ');
  return fmt::format("{} {}", name, crossed_note);
}

std::string left_text(const std::vector<position_left>& left) {
  const auto& first = left.front();
  return fmt::format("{} of {} is left: {}{}", first.size.to_string(), position_name(first.instrument, first.pool),
                     first.why, left.size() > 1 ? fmt::format("; and {} more", left.size() - 1) : "");
}

std::string scope_of(const command::any& what) {
  if (const auto* created = std::get_if<command::create_key>(&what))
    return key_scope(created->key.name);
  if (const auto* revoked = std::get_if<command::revoke_key>(&what))
    return key_scope(revoked->name);
  return std::visit(
      [](const auto& one) -> std::string {
        if constexpr (requires { one.scope; })
          return one.scope;
        else
          return {};
      },
      what);
}

void set_read_version(command::any& what, std::uint64_t version) {
  std::visit(
      [&](auto& one) {
        if constexpr (requires { one.read; })
          one.read = version;
      },
      what);
}

bool covers(const halt_rule& halt, const halt_rule& other) noexcept {
  return (halt.mode == halt_mode::halted || other.mode != halt_mode::halted) &&
         (!halt.keeps_orders || other.keeps_orders);
}

halt_rule stricter_of(const halt_rule& older, halt_rule newer) {
  if (older.mode == halt_mode::halted)
    newer.mode = halt_mode::halted;
  newer.keeps_orders = newer.keeps_orders && older.keeps_orders;
  newer.past_mark = newer.past_mark != 0 ? newer.past_mark : older.past_mark;
  return newer;
}

flatten_rule target_of(const command::flatten& wanted, const rule_book& rules, std::uint64_t number, std::string node) {
  const auto* limits = entry_of(rules.limits(), wanted.scope);
  return {.number = number,
          .slippage = wanted.slippage,
          .node = std::move(node),
          .is_attended = true,
          .closes_account = wanted.closes_account,
          .option_slippage = wanted.option_slippage.value_or(limits ? limits->option_slippage : base::numeric{})};
}

command::halt halt_for_past(std::string reason, std::uint64_t mark, std::int64_t at_ms) {
  return {.scope = std::string{all_scope},
          .rule = {.keeps_orders = true,
                   .reason = std::move(reason),
                   .at_ms = at_ms,
                   .past_mark = std::max<std::uint64_t>(mark, 1)},
          .read = 0};
}

instrument_limits scope_limits::of(std::string_view instrument) const {
  instrument_limits found;
  for (const auto name : {std::string_view{}, instrument})
    if (const auto row = instruments.find(name); row != instruments.end())
      override_with(found, row->second);
  drop_zeros(found);
  return found;
}

applied_units scope_limits::units_of(std::string_view instrument) const {
  const auto* general = entry_of(instruments, std::string_view{});
  const auto* own = instrument.empty() ? nullptr : entry_of(instruments, instrument);
  applied_units units{};
  for (const auto& measure : measures)
    if (own != nullptr && own->*measure.number)
      units[measure.place] = (own->*measure.unit).is_stated() ? &(own->*measure.unit) : nullptr;
    else if (general != nullptr && general->*measure.number)
      units[measure.place] = &(general->*measure.unit);
  return units;
}

constexpr std::uint64_t leases_of_one_run = std::uint64_t{1} << 32U;

rule_result rule_book::lose_node(const std::string& node, const std::string& successor) {
  rule_result result;
  for (auto* targets : {&flattens_, &stop_targets_})
    for (auto& [name, target] : *targets)
      if (target.node == node && !target.is_over) {
        target.node = successor;
        target.is_attended = false;
        ++version_;
      }
  for (auto& [key, line] : lines_)
    if (const auto host = line.hosts.find(node); host != line.hosts.end() && host->second.is_offered) {
      host->second.is_offered = false;
      ++version_;
    }
  for (auto next = leases_.begin(); next != leases_.end();) {
    auto& lease = (next++)->second;
    if (std::erase(lease.holders, node) == 0)
      continue;
    ++version_;
    if (!lease.holders.empty())
      continue;
    if (lease.is_orphan || (node != successor && lease.timeout_ms <= node_loss_grace.count())) {
      lease_editor{*this, successor}.end_lease(lease.number, fmt::format("{} was lost, and it has not come back", node),
                                               result);
      continue;
    }
    lease.is_orphan = true;
    lease.holders.push_back(successor);
  }
  return result;
}

void rule_book::restart() {
  rule_result unheard;
  while (!leases_.empty())
    lease_editor{*this, {}}.end_lease(leases_.begin()->first, {}, unheard);
  for (auto& [key, line] : lines_)
    for (auto& [node, host] : line.hosts)
      host.is_offered = false;
  for (auto& [scope, flatten] : flattens_)
    flatten.is_attended = false;
  last_lease_ = (last_lease_ / leases_of_one_run + 1) * leases_of_one_run;
}

rule_result rule_book::apply(const command::any& what, const std::string& sender) {
  const auto scope = scope_of(what);
  const auto read = CAFNODE_MUTANT(old_change_applies) ? std::nullopt : read_version_of(what);
  const auto changed = changed_.find(scope);
  const bool would_undo =
      read && *read < (changed != changed_.end() ? changed->second : others_changed_) && is_widened_by(what);
  const auto* halt = std::get_if<command::halt>(&what);
  if (would_undo && halt == nullptr)
    return {crossed_text(scope)};
  // A halt is never refused for being late: what is stricter of the two stays.
  editor edit{*this, sender};
  const auto take = [&](const auto& command) {
    if constexpr (requires { edit.take(command); })
      return edit.take(command);
    else
      return lease_editor{*this, sender}.take(command);
  };
  auto result = would_undo
                    ? edit.take(command::halt{scope, stricter_of(halts_.at(scope), halt->rule), {}, halt->is_waived})
                    : std::visit(take, what);
  if (!result.refusal.empty())
    return result;
  ++version_;
  if (!scope.empty()) // even if nothing has changed: a repeated halt must also win over a resume that crosses it
    note_change(scope, version_);
  if (std::holds_alternative<command::resume>(what))
    resumed_[scope] = version_;
  return result;
}

bool rule_book::is_resumed_after(std::string_view scope, std::uint64_t version) const {
  const auto resumed = resumed_.find(scope);
  return resumed != resumed_.end() && resumed->second > version;
}

void rule_book::note_change(const std::string& scope, std::uint64_t version) {
  changed_[scope] = version;
  if (changed_.size() <= scopes_max)
    return;
  const auto oldest = std::ranges::min_element(changed_, {}, [](const auto& each) { return each.second; });
  others_changed_ = oldest->second;
  resumed_.erase(oldest->first);
  changed_.erase(oldest);
}

bool rule_book::is_widened_by(const command::any& what) const {
  if (const auto* limits = std::get_if<command::set_limits>(&what)) {
    const auto known = limits_.find(limits->scope);
    return known != limits_.end() && allows_more(known->second, *limits);
  }
  if (const auto* halt = std::get_if<command::halt>(&what)) {
    const auto known = halts_.find(halt->scope);
    return known != halts_.end() && !covers(halt->rule, known->second);
  }
  if (const auto* created = std::get_if<command::create_key>(&what))
    return find_key(created->key.name) == nullptr;
  if (std::holds_alternative<command::set_position>(what))
    return true;
  const auto* resume = std::get_if<command::resume>(&what);
  return resume != nullptr && halts_.contains(resume->scope);
}

rule_book rule_book::with_local(const by_name<halt_rule>& halts) const {
  auto made = *this;
  for (const auto& [scope, halt] : halts) {
    auto& shown = made.halts_.try_emplace(scope, halt).first->second;
    shown = stricter_of(shown, halt);
    shown.is_local = true;
  }
  return made;
}

std::string rule_book::editor::why_unknown(const std::string& scope) const {
  const bool is_unknown =
      scope.starts_with(key_prefix) && !book_.keys_.contains(std::string_view{scope}.substr(key_prefix.size()));
  return is_unknown ? "no key has the name " + scope.substr(key_prefix.size()) : std::string{};
}

rule_result rule_book::editor::take(const command::set_limits& what) {
  if (auto why = why_unknown(what.scope); !why.empty())
    return {std::move(why)};
  const auto known = book_.limits_.find(what.scope);
  if (auto why = known != book_.limits_.end() ? why_unit_is_needed(known->second, what) : ""; !why.empty())
    return {std::move(why)};
  auto next = changed_by(known == book_.limits_.end() ? scope_limits{} : known->second, what);
  auto rows = next.instruments.size();
  for (const auto& [scope, each] : book_.limits_)
    rows += scope == what.scope ? 0 : each.instruments.size();
  if (next.instruments.empty() && next.rate == 0 && !next.loss && next.option_slippage.is_zero())
    book_.limits_.erase(what.scope);
  else if (rows > limit_rows_max || (known == book_.limits_.end() && book_.limits_.size() >= scopes_max))
    return {"there is no room for more limits: clear some first"};
  else
    book_.limits_[what.scope] = std::move(next);
  return {{}, {{happened::limits_changed, what.scope, change_text(what)}}};
}

rule_result rule_book::editor::take(const command::bind_units& what) {
  for (const auto& scope : {key_scope(what.key), pool_scope(what.pool)}) {
    const auto limits = book_.limits_.find(scope);
    const auto units = limits != book_.limits_.end() ? limits->second.units_of(what.instrument) : applied_units{};
    for (const auto& measure : measures)
      if (const auto* unit = units.at(measure.place); unit != nullptr && unit->currency.empty())
        limits->second.instruments[{}].*measure.unit = measure.is_value() ? what.value_unit : what.amount_unit;
  }
  return {};
}

rule_result rule_book::editor::take(const command::bind_pools& what) {
  for (auto& [name, key] : book_.keys_)
    if (lacks_pools(key)) {
      key.pools = what.pools;
      key.has_implied_pools = true;
    }
  return {};
}

/// Forgets the oldest revoked key if it has to.
bool rule_book::editor::make_room_for_key() {
  if (book_.keys_.size() < keys_max)
    return true;
  const auto oldest = std::ranges::min_element(book_.keys_, {}, [](const auto& each) {
    return std::pair{!each.second.is_revoked, each.second.created_ms};
  });
  if (!oldest->second.is_revoked)
    return false;
  book_.limits_.erase(key_scope(oldest->first));
  book_.halts_.erase(key_scope(oldest->first));
  book_.flattens_.erase(key_scope(oldest->first));
  book_.saved_.erase(oldest->first);
  book_.keys_.erase(oldest);
  return true;
}

rule_result rule_book::editor::take(const command::create_key& what) {
  const auto& name = what.key.name;
  if (book_.find_key(name) != nullptr)
    return {fmt::format("there is a key {} already: revoke it first to get a new secret", name)};
  if (what.key.is_exclusive && book_.lines_.size() >= lines_max)
    return {fmt::format("there are {} exclusive keys already: revoke one first", lines_max)};
  if (!book_.keys_.contains(name) && !make_room_for_key())
    return {fmt::format("there are {} keys already: revoke one first", keys_max)};
  auto& key = book_.keys_[name] = what.key;
  auto limits = what.limits;
  limits.scope = key_scope(name);
  auto limited = take(limits);
  key.is_revoked = !limited.refusal.empty(); // never a key without the limits that were asked for
  if (key.is_exclusive && !key.is_revoked)
    book_.lines_[name] = {};
  return key.is_revoked
             ? limited
             : rule_result{{},
                           {{happened::key_created, limits.scope, key.may_trade ? "it may trade" : "it is read-only"}}};
}

rule_result rule_book::editor::take(const command::revoke_key& what) {
  const auto key = book_.keys_.find(what.name);
  if (key == book_.keys_.end())
    return {why_unknown(key_scope(what.name))};
  if (std::exchange(key->second.is_revoked, true))
    return {};
  key->second.secret = {};
  rule_result result{{}, {{happened::key_revoked, key_scope(what.name), "its orders are cancelled"}}};
  lease_editor{book_, sender_}.end_all_leases(what.name, {}, result);
  std::erase_if(result.news, [](const rule_news& news) { return news.kind == happened::lease_ended; });
  book_.lines_.erase(what.name);
  return result;
}

rule_result rule_book::editor::take(const command::halt& what) {
  if (auto why = why_unknown(what.scope); !why.empty())
    return {std::move(why)};
  if (book_.halts_.size() >= scopes_max && !book_.halts_.contains(what.scope) && what.scope != all_scope)
    return {"there is no room for more halts: halt all instead"};
  const auto known = book_.halts_.find(what.scope);
  const auto known_past = known != book_.halts_.end() ? known->second.past_mark : 0;
  rule_result result;
  if (what.rule.past_mark != 0 && what.rule.past_mark != known_past) {
    suspend_targets(result);
    // Copies that still run know later holders than this state does, and a holder's number must rise.
    if (!book_.lines_.empty())
      book_.last_lease_ += std::max(static_cast<std::uint64_t>(what.rule.at_ms), leases_of_one_run);
  }
  if (what.is_waived)
    return result;
  const auto flatten = book_.flattens_.find(what.scope);
  const bool is_closing = flatten != book_.flattens_.end() && !flatten->second.is_over;
  if (is_closing)
    flatten->second.lifts_halt = false;
  auto& rule = book_.halts_[what.scope] = is_closing ? stricter_of({}, what.rule) : what.rule;
  rule.past_mark = rule.past_mark != 0 ? rule.past_mark : known_past; // only a resume confirms a state
  result.news.insert(
      result.news.begin(),
      {happened::halted, what.scope,
       fmt::format("{}{}{}", rule.mode == halt_mode::halted ? "no order passes" : "only reduce-only orders pass",
                   what.rule.reason.empty() ? "" : ": ", what.rule.reason)});
  return result;
}

/// An old lease of a key that is flattened at its end would become a target later, so it ends here.
void rule_book::editor::suspend_targets(rule_result& result) {
  rule_result ended;
  for (const auto& [name, key] : book_.keys_)
    if (key.flatten_slippage)
      lease_editor{book_, sender_}.end_all_leases(name, "it is of a state from the past", ended);
  std::ranges::copy_if(ended.news, std::back_inserter(result.news),
                       [](const rule_news& news) { return news.kind == happened::lease_ended; });
  for (auto* targets : {&book_.flattens_, &book_.stop_targets_})
    for (auto& [name, target] : *targets)
      suspend(target);
}

bool rule_book::editor::make_automatic(flatten_rule& target) const {
  target.is_attended = false;
  target.is_automatic = true;
  if (book_.unconfirmed_past() != nullptr)
    suspend(target);
  return !target.is_suspended;
}

rule_result rule_book::editor::take(const command::resume& what) {
  rule_result result;
  for (auto& [name, target] : book_.stop_targets_)
    if (target.stop && target.stop->scope() == what.scope) {
      if (target.is_overdue())
        result.news.push_back({happened::protection_restored, what.scope, "the stop " + name + " is withdrawn"});
      target.is_over = true;
      target.is_suspended = false;
    }
  if (book_.halts_.erase(what.scope) == 0) {
    result.refusal = why_unknown(what.scope);
    return result;
  }
  book_.flattens_.erase(what.scope);
  // A flatten that lifts its own halt must not refill the budget of a program that keeps crashing.
  if (const auto line = book_.lines_.find(key_in(what.scope));
      line != book_.lines_.end() && !std::exchange(line->second.why_given_up, {}).empty())
    line->second.failures_ms.clear();
  if (const auto limits = book_.limits_.find(what.scope); limits != book_.limits_.end())
    limits->second.is_loss_reached = false;
  result.news.push_back({happened::resumed, what.scope, "its halt is lifted"});
  return result;
}

rule_result rule_book::editor::take(const command::position_moved& what) {
  rule_result result;
  if (!book_.positions_.remember(what))
    return result;
  // An order of others can have hundreds of fills, and one alert is enough.
  auto untold = what.holders;
  std::erase_if(untold, [&](const position_holder& holder) {
    const auto* row = book_.positions_.find(holder.scope, holder.pool, what.instrument);
    return what.changes_rows && what.cause == position_cause::difference && row != nullptr && row->restricts();
  });
  if (what.changes_rows)
    result.changes = book_move(book_.positions_, what);
  if (is_transfer(what.cause))
    return result;
  for (const auto& each : what.holders) {
    const bool is_limited = !what.word.empty() || has_position_limit(book_, each.scope, what.instrument);
    const auto text = position_name(what.instrument, each.pool) + ": " + move_text(what);
    if (!book_.positions_.mark(each, what)) { // without a row, a halt has to keep the limit
      if (is_limited &&
          book_.halts_.try_emplace(each.scope, halt_rule{halt_mode::reduce_only, false, text, what.at_ms}).second)
        result.news.push_back({happened::halted, each.scope, "only reduce-only orders pass: " + text});
    } else if (what.cause != position_cause::expiry && std::ranges::count(untold, each) != 0) {
      result.news.push_back({happened::position_uncertain, each.scope,
                             text + (is_limited ? "; only reduce-only orders pass until `cafctl position set`"
                                                : "; `cafctl position set` corrects it here")});
    }
    // A position that was set without knowing of this must not make it certain again.
    book_.note_change(each.scope, book_.version_ + 1);
  }
  return result;
}

rule_result rule_book::editor::take(const command::outside_changed& what) {
  rule_result result{.changes = book_outside(book_.positions_, what)};
  for (const auto& change : result.changes) {
    if (!change.is_newly_doubted)
      continue;
    result.news.push_back(
        {happened::position_uncertain, change.holder.scope,
         fmt::format("{}: others have changed the account's position by {}, which may have closed {} "
                     "of this one; limits hold for both sizes until `cafctl position set`. If another "
                     "program trades there, set orders.shared_account",
                     position_name(change.instrument, change.holder.pool), change.trade.change.to_string(),
                     change.doubt.value_or(base::numeric{}).magnitude().to_string())});
    book_.note_change(change.holder.scope, book_.version_ + 1);
  }
  return result;
}

rule_result rule_book::editor::take(const command::set_position& what) {
  if (auto why = why_unknown(what.scope); !why.empty())
    return {std::move(why)};
  const auto name = position_name(what.instrument, what.pool);
  const auto counted = what.held;
  if (what.has_orders && !CAFNODE_MUTANT(position_set_during_fill))
    return {fmt::format("orders of {} are open, and a fill may be on its way: nothing was changed; cancel them, "
                        "then look at the position again. A protective stop can stay while it is known to wait",
                        name)};
  if (counted != what.was)
    return {fmt::format("the position of {} is {} by now, not {}: nothing was changed; look at it again", name,
                        counted.to_string(), what.was.to_string())};
  if (!book_.positions_.correct(what, what.size - counted))
    return {
        fmt::format("{} positions are corrected or uncertain, and there is no room for more", position_book::rows_max)};
  return {{},
          {{happened::position_set, what.scope,
            fmt::format("{} is set from {} to {} by {}: {}", name, counted.to_string(), what.size.to_string(), what.by,
                        what.reason)}}};
}

rule_result rule_book::editor::take(const command::pool_replaced& what) {
  const bool is_first = book_.positions_.successor_of(what.from) != what.to;
  const auto count = what.from == what.to ? std::nullopt : book_.positions_.replace_pool(what);
  if (!count)
    return {"there is no room for the positions of " + what.from};
  for (auto& [name, key] : book_.keys_)
    follow_rename(key, what);
  // The old name keeps its limits and its halt, since it may come back.
  const auto from = pool_scope(what.from);
  const auto to = pool_scope(what.to);
  const bool takes_limits =
      is_first && book_.limits_.contains(from) && !book_.limits_.contains(to) && book_.limits_.size() < scopes_max;
  if (takes_limits) // so a loss halts the new name too
    book_.limits_.emplace(to, book_.limits_.at(from)).first->second.is_loss_reached = false;
  rule_result result;
  if (*count != 0 || takes_limits)
    result.news.push_back(
        {happened::positions_moved, to,
         fmt::format("it has taken over the positions{} of {}, which {} no longer has",
                     takes_limits ? ", the profit and the limits" : " and the profit", what.from, what.account)});
  if (const auto halt = book_.halts_.find(from); is_first && halt != book_.halts_.end() && !book_.halts_.contains(to))
    std::ranges::move(take(command::halt{to, halt->second}).news, std::back_inserter(result.news));
  return result;
}

rule_result rule_book::editor::take(const command::flatten& what) {
  return start_flatten(what, halt_mode::halted);
}

rule_result rule_book::editor::start_flatten(const command::flatten& what, halt_mode mode) {
  const auto known = book_.halts_.find(what.scope);
  halt_rule halt{mode, false, what.reason, what.at_ms};
  if (known != book_.halts_.end() && !known->second.reason.empty()) // whoever resumes must still see why it was halted
    halt.reason = known->second.reason + "; then " + what.reason;
  auto result = known == book_.halts_.end()    ? take(command::halt{what.scope, halt})
                : !covers(known->second, halt) ? take(command::halt{what.scope, stricter_of(known->second, halt)})
                                               : rule_result{};
  if (!result.refusal.empty())
    return result;
  if (book_.flattens_[what.scope].is_overdue())
    result.news.push_back({happened::protection_restored, what.scope, "a new flatten replaces the overdue one"});
  book_.flattens_[what.scope] = target_of(what, book_, ++book_.last_flatten_, sender_);
  result.news.push_back({happened::flatten_started, what.scope,
                         fmt::format("its positions are closed within {} % of the mark price: {}",
                                     what.slippage.to_string(), what.reason)});
  return result;
}

rule_result rule_book::editor::take(const command::close_for_stop& what) {
  auto& targets = book_.stop_targets_;
  const auto& rest = what.rest;
  if (const auto known = targets.find(rest.name()); known != targets.end()) {
    if (known->second.is_over || known->second.node != sender_)
      return {"that stop is known"};
    known->second.stop->kept = rest.kept;
    return {};
  }
  if (targets.size() >= stop_targets_max) {
    const auto oldest = std::ranges::min_element(targets, {}, [](const auto& each) {
      return std::pair{!each.second.is_over, each.second.number};
    });
    if (!oldest->second.is_over)
      return {fmt::format("the remainders of {} stops are being closed already", stop_targets_max)};
    targets.erase(oldest);
  }
  targets[rest.name()] = {.number = ++book_.last_flatten_, .slippage = what.slippage, .node = sender_, .stop = rest};
  if (!make_automatic(targets[rest.name()]))
    return {};
  return {{},
          {{happened::stop_continued, rest.scope(),
            fmt::format("the stop {} has left {} {} open, which the nodes now close", rest.name(),
                        rest.amount.to_string(), rest.instrument)}}};
}

rule_result rule_book::editor::note_stop_progress(flatten_rule& target, const command::flatten_progress& what) {
  const auto scope = target.stop->scope();
  const auto name = "the stop " + target.stop->name();
  const bool was_overdue = target.is_overdue();
  target.node = sender_;
  target.is_over = what.is_over;
  target.unpriced = what.unpriced;
  if (what.is_over || what.is_overdue)
    target.left = what.left;
  rule_result result;
  if (target.is_overdue() && !was_overdue)
    result.news.push_back({happened::protection_missing, scope, name + ": " + left_text(what.left)});
  if (what.is_over)
    result.news.push_back({happened::stop_completed, scope, "nothing is left of " + name});
  if (what.is_over && was_overdue)
    result.news.push_back({happened::protection_restored, scope, "nothing is left of " + name});
  return result;
}

rule_result rule_book::editor::take(const command::flatten_progress& what) {
  for (auto& [name, target] : book_.stop_targets_)
    if (target.number == what.number && !target.is_over && target.stop)
      return note_stop_progress(target, what);
  const auto found =
      std::ranges::find(book_.flattens_, what.number, [](const auto& each) { return each.second.number; });
  if (found == book_.flattens_.end() || found->second.is_over)
    return {"that flatten has ended"};
  const auto scope = found->first;
  auto& rule = found->second;
  if (auto& halt = book_.halts_[scope]; halt.at_ms == 0) // the end of a lease has no time
    halt.at_ms = what.at_ms;
  if (std::exchange(rule.node, sender_) != sender_)
    rule.is_attended = false;
  rule.unpriced = what.unpriced;
  if (!what.is_over && !what.is_overdue)
    return {};
  const bool was_overdue = rule.is_overdue();
  rule.is_over = what.is_over;
  rule.left = what.left;
  if (!what.left.empty())
    return was_overdue ? rule_result{} : rule_result{{}, {{happened::flatten_failed, scope, left_text(what.left)}}};
  if (!what.is_over)
    return {};
  auto result = rule.lifts_halt ? take(command::resume{scope}) : rule_result{};
  result.news.insert(result.news.begin(), {happened::flatten_done, scope, "no position is left"});
  if (was_overdue)
    result.news.push_back({happened::protection_restored, scope, "its flatten has closed all positions"});
  return result;
}

rule_result rule_book::editor::take(const command::loss_reached& what) {
  const auto found = book_.limits_.find(what.scope);
  const auto limit = found != book_.limits_.end() && !found->second.is_loss_reached ? found->second.loss : std::nullopt;
  if (!limit || limit->amount != what.limit.amount || limit->currency != what.limit.currency ||
      CAFNODE_MUTANT(loss_limit_ignored))
    return {"that loss limit has changed, or was reached before"};
  const auto text = fmt::format("it has lost {} {} today, and its limit is {}", what.loss.to_string(), limit->currency,
                                limit->amount.to_string());
  halt_rule halt{halt_mode::reduce_only, false, text, what.at_ms};
  if (const auto known = book_.halts_.find(what.scope); known != book_.halts_.end())
    halt = stricter_of(known->second, halt);
  // The limit's own flatten would be suspended, so it must not replace one that a person has given.
  const auto running = book_.flattens_.find(what.scope);
  const bool is_confirmed = book_.unconfirmed_past() != nullptr && running != book_.flattens_.end() &&
                            !running->second.is_over && !running->second.is_suspended;
  const auto slippage = is_confirmed ? std::nullopt : limit->flatten_slippage;
  auto result = slippage ? start_flatten({what.scope, *slippage, text, what.at_ms},
                                         what.admits_exits ? halt_mode::reduce_only : halt_mode::halted)
                         : take(command::halt{what.scope, halt});
  if (!result.refusal.empty())
    return result;
  if (slippage && !make_automatic(book_.flattens_.at(what.scope)))
    result.news.pop_back(); // no flatten has started
  found->second.is_loss_reached = true;
  result.news.insert(result.news.begin(), {happened::loss_limit_reached, what.scope, text});
  return result;
}

rule_result rule_book::editor::take(const command::book_profit& /*what*/) {
  return {"prices and funding are no part of the rules"};
}

rule_result rule_book::editor::take(const command::book_values& /*what*/) {
  return take(command::book_profit{});
}

void rule_book::editor::flatten_deserted(const std::string& key, rule_result& result) {
  const auto known = book_.keys_.find(key);
  const auto slippage = known != book_.keys_.end() ? known->second.flatten_slippage : std::nullopt;
  if (!slippage)
    return;
  const auto scope = key_scope(key);
  if (const auto running = book_.flattens_.find(scope); running != book_.flattens_.end() && !running->second.is_over)
    return;
  const bool was_halted = book_.halts_.contains(scope);
  const auto begun = take(command::flatten{scope, *slippage, "its lease has ended"});
  if (!begun.refusal.empty())
    return result.news.push_back({happened::flatten_failed, scope, begun.refusal});
  book_.flattens_.at(scope).lifts_halt = !was_halted;
  if (make_automatic(book_.flattens_.at(scope)))
    result.news.push_back(begun.news.back());
}

std::vector<std::pair<std::string, const flatten_rule*>> rule_book::standing_targets() const {
  std::vector<std::pair<std::string, const flatten_rule*>> targets;
  for (const auto& [name, target] : stop_targets_)
    if (!target.is_over && target.stop)
      targets.emplace_back(target.stop->scope(), &target);
  for (const auto& [scope, target] : flattens_)
    if (!target.is_over)
      targets.emplace_back(scope, &target);
  return targets;
}

const halt_rule* rule_book::unconfirmed_past() const {
  const auto halt = halts_.find(all_scope);
  return halt != halts_.end() && halt->second.past_mark != 0 ? &halt->second : nullptr;
}

const strategy_key* rule_book::find_key(std::string_view name) const {
  const auto found = keys_.find(name);
  return found == keys_.end() || found->second.is_revoked ? nullptr : &found->second;
}

const strategy_lease* rule_book::find_lease(std::string_view key, std::string_view session) const {
  for (const auto& [number, lease] : leases_)
    if (lease.key == key && lease.session == session)
      return &lease;
  return nullptr;
}

rule_book rule_book::with_rows(by_name<scope_limits> limits, by_name<saved_value> values) const {
  auto made = *this;
  made.limits_ = std::move(limits);
  made.saved_ = std::move(values);
  return made;
}

rule_book rule_book::only_halts() const {
  rule_book made;
  made.halts_ = halts_;
  made.version_ = halts_.empty() ? 0 : 1;
  return made;
}

bool has_position_limit(const rule_book& rules, std::string_view scope, std::string_view instrument) {
  const auto found = rules.limits().find(scope);
  return found != rules.limits().end() && found->second.of(instrument).position;
}

bool is_implied_pool(const rule_book& rules, std::string_view pool) {
  return std::ranges::any_of(rules.keys() | std::views::values, [pool](const strategy_key& key) {
    return key.has_implied_pools && !key.is_revoked && std::ranges::contains(key.pools, pool);
  });
}

const position_entry* restriction(const rule_book& rules, std::string_view key, std::string_view pool,
                                  std::string_view instrument) {
  if (rules.positions().rows().empty())
    return nullptr;
  for (const auto& scope : {key_scope(key), pool_scope(pool)})
    if (const auto* row = rules.positions().find(scope, pool, instrument);
        row != nullptr && restricts_trading(rules, *row))
      return row;
  return nullptr;
}

std::vector<const position_entry*> restrictions(const rule_book& rules) {
  std::vector<const position_entry*> all;
  for (const auto& [name, row] : rules.positions().rows())
    if (restricts_trading(rules, row))
      all.push_back(&row);
  return all;
}

} // namespace cafnode::risk
