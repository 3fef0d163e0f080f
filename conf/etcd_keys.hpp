#pragma once

#include "conf/schema.hpp"

namespace cafnode::conf {

/// `others`, and the keys that put the cluster's log on etcd.
[[nodiscard]] std::vector<key> with_etcd_keys(std::span<const key> others);

/// Whether it is such a key, and has its default. Those are not printed, since few nodes use etcd.
[[nodiscard]] bool is_unset_etcd_key(const key& which, const scopes& of);

} // namespace cafnode::conf
