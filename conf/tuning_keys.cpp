#include "conf/tuning_keys.hpp"

#include "conf/egress_keys.hpp"

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

constexpr std::array tuning_keys{
    key{scope::node, "node.io_wait", value_form::choice, 0, 0, apply_effect::restart_node, pushed_by::operate, false,
        [](const scopes& o) -> field { return &o.node->io_wait; },
        "`spin`: each I/O thread takes a core for itself and polls, which saves the wake-up. One core must stay free; "
        "`node.io_threads: 0` then means one thread."},
    key{scope::node, "node.io_spin_for", value_form::duration, 1, 60'000, apply_effect::restart_node,
        pushed_by::operate, false, [](const scopes& o) -> field { return &o.node->io_spin_for; },
        "A spinning thread sleeps after this long without a message or a timer."},
    key{scope::node, "history.keep_days", value_form::integer, 0, 3'660, apply_effect::live, pushed_by::operate, false,
        [](const scopes& o) -> field { return &o.node->history_keep_days; },
        "The history keeps today and so many days before it, in UTC; with 0 it keeps all. A value that would delete "
        "rows at once needs `--force`."},
    key{scope::connection, "pool.predict", value_form::choice, 0, 0, apply_effect::live, pushed_by::operate, false,
        [](const scopes& o) -> field { return &o.connection->pool.predict; },
        "When a trend of this node nears its limit: `advise` reports it, `act` also moves connections and mastership "
        "away."},
    key{scope::connection, "pool.spares", value_form::integer, 0, 8, apply_effect::live, pushed_by::operate, false,
        [](const scopes& o) -> field { return &o.connection->pool.spares; },
        "Deribit: logged-in sockets that this node keeps ready for a takeover, at most. `pool.sessions_max` bounds "
        "those of all nodes."}};

} // namespace

std::vector<key> with_tuning_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  for (const auto& each : tuning_keys)
    insert_key(all, each);
  return all;
}

bool is_unset_tuning_key(const key& which, const scopes& of) {
  if (std::ranges::count(tuning_keys, which.path, &key::path) == 0)
    return false;
  node_config node;
  connection_config connection;
  return write_value(which.at(of)) == write_value(which.at({&node, nullptr, &connection}));
}

} // namespace cafnode::conf
