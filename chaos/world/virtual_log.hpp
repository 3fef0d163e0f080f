#pragma once

#include "chaos/world/virtual_member.hpp"
#include "runtime/cluster/master/log_host.hpp"

namespace cafnode::chaos {

/// A virtual node's log: on the model of etcd if its place has one, else on its virtual disk. Null: the disk does not
/// give it.
[[nodiscard]] std::unique_ptr<cluster::cluster_log> open_virtual_log(cluster::log_inputs inputs, cluster_place& where,
                                                                     sim::agenda& io, std::uint64_t segment_bytes);

/// Makes a log that holds `content` on an empty disk.
void write_virtual_log(virtual_disk& disk, const store::digest& content);

} // namespace cafnode::chaos
