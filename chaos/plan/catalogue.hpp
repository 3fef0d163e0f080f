#pragma once

#include "chaos/plan/fault_order.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// What a fault strikes, and so what its `target` names.
enum class aim : std::uint8_t {
  actor,      // a path of the supervisor tree, or a pattern: "tokyo/deribit/*/exchange_client"
  node,       // the name of a node
  connection, // the name of a connection
  exchange,   // a connection whose account is meant, or empty for all
  link,       // between nodes: "node-1>node-2" one way, "node-1+node-2" both, "node-1" all of its
  proxy,      // of a script's stage: "proxy-1", "active", "random", or a connection whose proxy is meant
};

enum class param_type : std::uint8_t {
  span,   // "250ms"
  count,  // a whole number
  word,   // one of a few
  change, // "KEY=VALUE"
};

struct fault_param {
  std::string_view name;
  param_type type = param_type::count;
  std::string_view fallback; // empty: it has to be given
  std::string_view what;
  std::int64_t least = 0; // of a count, and of a span in milliseconds: what every target takes
  std::int64_t most = 0;
  std::span<const std::string_view> words{}; // that a word may be
};

/// How a fault goes on once it has struck.
enum class course_of : std::uint8_t {
  once,  // done when it has struck
  lasts, // for as long as the order says, or until it is healed
  back,  // once; what it took down comes back after as long as the order says
};

/// One kind of fault: the same name, the same params and the same effect in the simulation and on real processes.
struct fault_kind {
  std::string_view type;
  aim at = aim::actor;
  course_of course = course_of::once;
  bool in_simulation = true;
  bool on_processes = true;
  std::span<const fault_param> params;
  std::string_view what; // for people: "an actor ends at once, as by a crash"
};

/// All there are, by aim and name.
[[nodiscard]] std::span<const fault_kind> fault_kinds() noexcept;

/// Whether the exchange has this fault for everybody, or not at all.
[[nodiscard]] bool is_of_all_accounts(std::string_view type) noexcept;

/// Null: there is no such type.
[[nodiscard]] const fault_kind* find_fault_kind(std::string_view type) noexcept;

/// The param of that name as the order has it, or as its kind has it otherwise; empty: there is none.
[[nodiscard]] std::string value_of(const fault_order& order, std::string_view name);

/// "exchange_delay c1 ms=300 for 500 ms"
[[nodiscard]] std::string to_text(const fault_order& order);

/// Reads "250ms", "5s", "2m", "1h" and the like with a minus, a day at most.
[[nodiscard]] std::optional<std::chrono::milliseconds> parse_span(std::string_view text);

/// What is wrong with the value of one param, for a person; none: nothing, or there is no such param.
[[nodiscard]] std::optional<std::string> why_not(const fault_kind& kind, std::string_view name, std::string_view text);

/// Two things that an order says and that do not go together.
struct order_clash {
  std::string_view key; // "for", or a param: what has to change
  std::string text;     // for a person
  std::string_view hint;
};

/// What is wrong with an order whose params are good one by one; none: nothing.
[[nodiscard]] std::optional<order_clash> clash_in(const fault_order& order);

/// What is wrong with an order, for a person; none: it can be carried out where the kind can.
[[nodiscard]] std::optional<std::string> why_not(const fault_order& order);

} // namespace cafnode::chaos
