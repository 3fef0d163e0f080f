#pragma once

#include "actors/risk/limit_units.hpp"
#include "actors/risk/position_book.hpp"
#include "actors/risk/rule_command.hpp"
#include "runtime/base/shared_map.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace cafnode::risk {

/// A node that has written nothing to the log for this long is lost.
inline constexpr std::chrono::milliseconds node_loss_grace{3000};

/// The kinds of events.
namespace happened {
inline constexpr std::string_view key_created = "key_created";
inline constexpr std::string_view key_revoked = "key_revoked";
inline constexpr std::string_view limits_changed = "limits_changed";
inline constexpr std::string_view halted = "halted";
inline constexpr std::string_view resumed = "resumed";
inline constexpr std::string_view lease_ended = "lease_ended";
inline constexpr std::string_view position_uncertain = "position_uncertain";
inline constexpr std::string_view position_set = "position_set";
inline constexpr std::string_view positions_moved = "positions_moved";
inline constexpr std::string_view loss_limit_reached = "loss_limit_reached";
inline constexpr std::string_view loss_unknown = "loss_unknown";
inline constexpr std::string_view flatten_started = "flatten_started";
inline constexpr std::string_view flatten_done = "flatten_done";
inline constexpr std::string_view flatten_failed = "flatten_failed";
inline constexpr std::string_view stop_continued = "stop_continued";
inline constexpr std::string_view stop_completed = "stop_completed";
inline constexpr std::string_view protection_missing = "protection_missing";
inline constexpr std::string_view protection_restored = "protection_restored";
inline constexpr std::string_view state_unconfirmed = "state_unconfirmed";
inline constexpr std::string_view leverage_set = "leverage_set";
inline constexpr std::string_view state_inconsistent = "state_inconsistent";
inline constexpr std::string_view margin_low = "margin_low";
inline constexpr std::string_view exchange_lost = "exchange_lost";
inline constexpr std::string_view node_lost = "node_lost";
inline constexpr std::string_view key_passed = "key_passed";
inline constexpr std::string_view key_unheld = "key_unheld";
inline constexpr std::string_view program_ended = "program_ended";
inline constexpr std::string_view program_failed = "program_failed";
inline constexpr std::string_view alert_cleared = "alert_cleared";
inline constexpr std::array kinds{
    state_unconfirmed,  key_created,         key_revoked,        limits_changed,     halted,         resumed,
    lease_ended,        position_uncertain,  position_set,       loss_limit_reached, loss_unknown,   flatten_started,
    flatten_done,       flatten_failed,      state_inconsistent, positions_moved,    stop_continued, stop_completed,
    protection_missing, protection_restored, leverage_set,       margin_low,         exchange_lost,  node_lost,
    alert_cleared,      key_passed,          key_unheld,         program_ended,      program_failed};

/// Whether money is at risk until a person acts.
[[nodiscard]] constexpr bool needs_person(std::string_view kind) noexcept {
  return kind == state_unconfirmed || kind == position_uncertain || kind == loss_limit_reached ||
         kind == loss_unknown || kind == flatten_failed || kind == state_inconsistent || kind == protection_missing ||
         kind == margin_low || kind == exchange_lost || kind == node_lost || kind == key_unheld ||
         kind == program_failed;
}

/// Whether the alert hooks hear of it, on a single node as in a cluster.
[[nodiscard]] constexpr bool is_alert(std::string_view kind) noexcept {
  return needs_person(kind) || kind == halted || kind == resumed || kind == protection_restored ||
         kind == alert_cleared;
}
} // namespace happened

struct scope_limits {
  base::shared_map<instrument_limits> instruments; // the empty name: any
  std::uint32_t rate = 0;
  std::optional<loss_limit> loss{};
  bool is_loss_reached = false;    // until the scope is resumed, or gets another loss limit
  base::numeric option_slippage{}; // percent, for its flattens; zero: the default

  /// Those that hold for one instrument, without their units; none is zero.
  [[nodiscard]] instrument_limits of(std::string_view instrument) const;
  [[nodiscard]] applied_units units_of(std::string_view instrument) const;
};

/// While it lasts, the orders that were placed under it may rest and be restored.
struct strategy_lease {
  std::uint64_t number = 0;
  std::string key;
  std::string session;
  std::int64_t timeout_ms = 0;
  std::vector<std::string> holders; // nodes; never empty
  bool is_orphan = false;           // its holder took it over from a lost node, and has not heard from the strategy
};

/// A target: the latest flatten of a scope, or the rest of a stop. It stands until it is reached, or a resume ends it.
struct flatten_rule {
  std::uint64_t number = 0; // rises, over all scopes
  base::numeric slippage{}; // percent from the mark price
  std::string node{};       // that carries it out
  bool is_attended = false; // a person waits for it at that node, so it is overdue soon
  bool lifts_halt = false;  // once all is closed: nothing but the end of a lease has halted the scope
  bool is_over = false;
  std::vector<position_left> left{}; // when it ended, or became overdue
  bool is_automatic = false;         // no person has asked for it, so it follows the market
  bool closes_account = false;
  std::optional<stop_rest> stop{};
  bool is_suspended = false; // it is over because it rests on a state from the past, and no person has decided on it
  base::numeric option_slippage{};       // percent; zero: the default
  std::vector<position_left> unpriced{}; // its node lacks market data for these, so one that has it takes over

  [[nodiscard]] bool is_overdue() const noexcept { return !is_over && !left.empty(); }
};

struct rule_news {
  std::string_view kind;
  std::string subject; // a scope
  std::string cause;
  std::uint64_t lease = 0; // the one that has ended
};

struct rule_result {
  std::string refusal{}; // empty: it is done
  std::vector<rule_news> news{};
  std::vector<row_change> changes{}; // for the stream of strategies and the profit books
};

/// The end of the refusal of a command that would undo a change which its node had not read.
inline constexpr std::string_view crossed_note =
    "has changed since this node read it: nothing was changed; look at it, and ask again if this is still wanted";

/// That refusal, whole.
[[nodiscard]] std::string crossed_text(std::string_view scope);

/// The first of what a flatten has left, and how much more there is. `left` is not empty.
[[nodiscard]] std::string left_text(const std::vector<position_left>& left);

/// Whose key, limits, halt or position the command changes; empty: no person has given it.
[[nodiscard]] std::string scope_of(const command::any& what);

/// Makes the command conditional on this version of the rules, if it is of a kind that can allow more.
void set_read_version(command::any& what, std::uint64_t version);

/// Whether `halt` refuses and cancels all that `other` does.
[[nodiscard]] bool covers(const halt_rule& halt, const halt_rule& other) noexcept;

/// `newer`, made as strict as `older`.
[[nodiscard]] halt_rule stricter_of(const halt_rule& older, halt_rule newer);

/// For a state that lacks what came after it. Such a state wants nothing: the command suspends every target, and its
/// halt suspends each automatic target that would begin before the resume. Resting orders and a stricter halt stay.
[[nodiscard]] command::halt halt_for_past(std::string reason, std::uint64_t mark, std::int64_t at_ms);

/// Keys, limits, halts, leases and corrections of positions. The same commands make the same book on every node. Pure.
class rule_book {
public:
  static constexpr std::size_t keys_max = 4'096;
  static constexpr std::size_t scopes_max = 8'192;      // with limits, with halts, and with a known change
  static constexpr std::size_t limit_rows_max = 65'536; // of all scopes
  static constexpr std::size_t leases_max = 32;         // of one key
  static constexpr std::size_t lines_max = 256;         // exclusive keys
  static constexpr std::size_t programs_max = 64;
  static constexpr std::size_t saved_values_max = 256;
  static constexpr std::size_t stop_targets_max = 32'768;

  template<class Row>
  using by_name = std::map<std::string, Row, std::less<>>;

  rule_result apply(const command::any& what, const std::string& sender);

  /// Whether the command would let an order pass, or rest, that the rules forbid now.
  [[nodiscard]] bool is_widened_by(const command::any& what) const;

  /// The same rules with these halts on top, which are marked as local.
  [[nodiscard]] rule_book with_local(const by_name<halt_rule>& halts) const;

  /// `node` no longer times its leases: it is lost, or has restarted. A lease that only it held goes to `successor` for
  /// the rest of its timeout, once.
  rule_result lose_node(const std::string& node, const std::string& successor);

  /// A process goes on from a stored book: no strategy is connected, and no lease number is used again.
  void restart();

  /// Rises with each change; 0: there never was a rule.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

  [[nodiscard]] const by_name<strategy_key>& keys() const noexcept { return keys_; }

  [[nodiscard]] const by_name<scope_limits>& limits() const noexcept { return limits_; }

  [[nodiscard]] const by_name<halt_rule>& halts() const noexcept { return halts_; }

  [[nodiscard]] const std::map<std::uint64_t, strategy_lease>& leases() const noexcept { return leases_; }

  [[nodiscard]] std::uint64_t last_lease() const noexcept { return last_lease_; }

  /// By key, for each exclusive key that is not revoked.
  [[nodiscard]] const by_name<key_line>& lines() const noexcept { return lines_; }

  /// Rises whenever an exclusive key loses its holder.
  [[nodiscard]] std::uint64_t holders_ended() const noexcept { return holders_ended_; }

  /// By key.
  [[nodiscard]] const by_name<saved_value>& saved() const noexcept { return saved_; }

  /// The same rules with these limits and values. A node's own journal has a note for each row of those.
  [[nodiscard]] rule_book with_rows(by_name<scope_limits> limits, by_name<saved_value> values) const;

  [[nodiscard]] const position_book& positions() const noexcept { return positions_; }

  [[nodiscard]] const by_name<flatten_rule>& flattens() const noexcept { return flattens_; }

  /// By stop_rest::name. Those that are over stay while there is room, so that no stop is taken up twice.
  [[nodiscard]] const by_name<flatten_rule>& stop_targets() const noexcept { return stop_targets_; }

  /// The flattens and the rests of stops that are not over, each with its scope.
  [[nodiscard]] std::vector<std::pair<std::string, const flatten_rule*>> standing_targets() const;

  /// The halt of a state from the past which no person has confirmed yet; null: there is none.
  [[nodiscard]] const halt_rule* unconfirmed_past() const;

  /// Whether a person has resumed the scope after that version.
  [[nodiscard]] bool is_resumed_after(std::string_view scope, std::uint64_t version) const;

  /// Null: there is none, or it is revoked.
  [[nodiscard]] const strategy_key* find_key(std::string_view name) const;
  /// Null: there is none.
  [[nodiscard]] const strategy_lease* find_lease(std::string_view key, std::string_view session) const;

  /// Only the halts, which a cluster's node keeps on its own disk too.
  [[nodiscard]] rule_book only_halts() const;

  template<class Archive>
  friend void fields(Archive& all, rule_book& of);
  template<class Archive>
  friend void old_fields(Archive& all, rule_book& of);

private:
  class editor;
  class lease_editor;

  void note_change(const std::string& scope, std::uint64_t version);

  std::uint64_t version_ = 0;
  by_name<strategy_key> keys_;
  by_name<scope_limits> limits_; // by scope
  by_name<halt_rule> halts_;     // likewise
  std::map<std::uint64_t, strategy_lease> leases_;
  std::uint64_t last_lease_ = 0;
  by_name<std::uint64_t> changed_;   // by scope: the version that its latest change made
  std::uint64_t others_changed_ = 0; // the latest version that was dropped from there
  position_book positions_;
  by_name<flatten_rule> flattens_; // by scope; each has a halt
  by_name<flatten_rule> stop_targets_;
  std::uint64_t last_flatten_ = 0; // of both
  by_name<std::uint64_t> resumed_; // by scope, of those in `changed_`: the version that its latest resume made
  by_name<key_line> lines_;
  std::uint64_t holders_ended_ = 0;
  by_name<saved_value> saved_;
};

[[nodiscard]] flatten_rule target_of(const command::flatten& wanted, const rule_book& rules, std::uint64_t number = 0,
                                     std::string node = {});

[[nodiscard]] inline bool has_read_only_key(const rule_book& rules) {
  return std::ranges::any_of(rules.keys(),
                             [](const auto& each) { return !each.second.may_trade && !each.second.is_revoked; });
}

[[nodiscard]] inline bool has_loss_limit(const rule_book& rules) {
  return std::ranges::any_of(rules.limits(), [](const auto& each) { return each.second.loss.has_value(); });
}

[[nodiscard]] bool has_position_limit(const rule_book& rules, std::string_view scope, std::string_view instrument);

/// Whether a key follows this pool when it is renamed.
[[nodiscard]] bool is_implied_pool(const rule_book& rules, std::string_view pool);

/// Whether it trades, and has no pools yet.
[[nodiscard]] inline bool lacks_pools(const strategy_key& key) noexcept {
  return key.may_trade && !key.is_revoked && key.pools.empty();
}

/// The restricting position of this key or of this pool on which a limit rests, or whose profit is unknown; null: there
/// is none. While there is one, only reduce-only orders pass. `key` may be empty.
[[nodiscard]] const position_entry* restriction(const rule_book& rules, std::string_view key, std::string_view pool,
                                                std::string_view instrument);

/// All such positions.
[[nodiscard]] std::vector<const position_entry*> restrictions(const rule_book& rules);

} // namespace cafnode::risk
