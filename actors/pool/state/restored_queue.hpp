#pragma once

#include "actors/risk/rule_command.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::pool {

/// Appends the halt of a restore to the pools' queue among a backup's values, at that revision. As the queue's last
/// entry, it is read by every node before the node gets a connection. Pure.
void append_halt(std::vector<consensus::shared_value>& values, consensus::log_index revision,
                 const risk::command::halt& halt);

} // namespace cafnode::pool
