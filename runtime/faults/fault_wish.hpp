#pragma once

#include "runtime/base/result.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::faults {

/// A fault that somebody wants of this node.
struct fault_wish {
  static constexpr std::chrono::milliseconds lease_default{5000};

  std::string run;                                // who wants it: one run at a time holds a node
  std::string type;                               // "freeze_actor"
  std::string target{};                           // for actors: a path or a pattern, see actor_names.hpp
  std::map<std::string, std::string> params{};    // "delay": "50ms"
  std::chrono::milliseconds lasts{0};             // 0: it strikes once, or until it is healed
  std::chrono::milliseconds lease{lease_default}; // the run's faults are healed when it is not heard of for this long
};

enum class fault_state : std::uint8_t {
  requested, // it is being carried out
  active,
  healed,
  stuck, // it could not be healed, and is tried again
};

[[nodiscard]] std::string_view to_string(fault_state state) noexcept;

/// A fault that is or was under way.
struct fault_view {
  std::uint64_t id = 0;
  std::string run;
  std::string type;
  std::string target;               // as it was asked for
  std::vector<std::string> targets; // the paths that this meant; the root for the node
  fault_state state = fault_state::requested;
  base::moment began;
  base::time_point until = base::time_point::max(); // max: until it is healed
  std::string text;                                 // why it is stuck
};

/// What became of a wish.
struct fault_begun {
  std::uint64_t id = 0;
  std::vector<std::string> targets;
  base::moment at;
};

enum class refusal_code : std::uint8_t {
  unknown_fault,
  bad_value,   // of a param, a time, a name
  not_running, // what is meant is known, and has no process now
  no_target,   // nothing has such a path
  held,        // another run holds this node
  too_many,    // faults at once
  failed,      // it could not be carried out
  closed,      // the node is ending
};

struct refusal {
  refusal_code code = refusal_code::failed;
  std::string text; // a sentence for whoever asked
};

template<class Value>
using outcome = base::result<Value, refusal>;

/// The param `name` of `wish`, "250ms", "5s" or "2m", also below zero; `otherwise` where it is not given.
[[nodiscard]] outcome<std::chrono::milliseconds> span_param(const fault_wish& wish, const std::string& name,
                                                            std::chrono::milliseconds otherwise);

/// The same for a whole number up to `most`.
[[nodiscard]] outcome<std::size_t> count_param(const fault_wish& wish, const std::string& name, std::size_t otherwise,
                                               std::size_t most);

} // namespace cafnode::faults
