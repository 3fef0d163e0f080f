#include "runtime/cluster/master/etcd_log.hpp"

namespace cafnode::cluster {

etcd_log::etcd_log(log_inputs inputs, etcd_inputs etcd)
    : log_host{std::move(inputs)},
      on_restored_{std::move(etcd.on_restored)},
      client_{std::move(etcd.client), [this] { wake(); }},
      member_{{this->inputs().who, std::move(etcd.prefix), std::move(etcd.restored), etcd.compaction_within},
              client_,
              {[this](const std::string& node, const consensus::packet& what) { send_packet(node, what); },
               [this](base::lease granted) { hold_lease(granted); }, [this] { return now(); }}} {
  this->inputs().board->show(member_.status());
}

void etcd_log::begin_turn() {
  client_.run_callbacks();
}

base::time_point etcd_log::end_turn() {
  const auto due = member_.turn();
  if (on_restored_ && !member_.has_backup())
    std::exchange(on_restored_, nullptr)();
  return due;
}

etcd_log::role_summary etcd_log::summary() const {
  const auto master = member_.master();
  if (master.empty())
    return {consensus::node_role::standby, 0, 0};
  return {member_.role_of(member_.node()), std::hash<std::string_view>{}(master) | 1U, member_.epoch()};
}

log_copy etcd_log::snapshot() const {
  const auto known = member_.status();
  log_copy copy{known.owner, {known.last, {}, values().all()}};
  for (const auto& each : known.seats)
    copy.committed.members.seats.push_back(each.sits);
  return copy;
}

} // namespace cafnode::cluster
