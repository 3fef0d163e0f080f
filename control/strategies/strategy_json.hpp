#pragma once

#include "control/api_value.hpp"
#include "control/node_views.hpp"
#include "runtime/base/numeric.hpp"

#include <functional>
#include <string>

namespace cafnode::risk {
class rule_book;
} // namespace cafnode::risk

namespace cafnode::control {

namespace api {
struct halt;
struct restriction;
} // namespace api

/// Chooses keys and pools by their scope, such as "key:maker". Empty: all are chosen.
using scope_choice = std::function<bool(const std::string& scope)>;

/// Keys, sessions, limits with their use, and halts. Never a secret.
[[nodiscard]] std::string strategies_json(const node_views& views, const scope_choice& is_chosen = {});

[[nodiscard]] std::string programs_json(const risk::rule_book& rules);

/// Both lists are from one state of the rules.
struct halt_lists {
  api::list<api::halt> halts;
  api::list<api::restriction> restrictions;
};

[[nodiscard]] halt_lists describe_halts(const node_views& views);

/// As an amount of that instrument. None: the scope has no such limit.
[[nodiscard]] std::optional<base::numeric> position_limit_of(const node_views& views, const risk::rule_book& rules,
                                                             const std::string& scope, const std::string& instrument);

/// Where money is at risk until a person acts, in sentences.
[[nodiscard]] std::vector<std::string> risk_troubles(const node_views& views);

/// The warnings of a halt of all. A node's own connections need no master, so they trade on while it is cut off.
/// `nodes` may be null.
[[nodiscard]] std::vector<std::string> unreached_nodes(const cluster::cluster_board* nodes);

} // namespace cafnode::control
