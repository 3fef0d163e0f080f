#pragma once

#include "actors/orders/order_records.hpp"
#include "runtime/base/time.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/consensus/log/value_table.hpp"
#include "runtime/store/backup_file.hpp"

namespace cafnode::history {
class service;
} // namespace cafnode::history

namespace cafnode::node {

/// What a node's backups are taken from.
struct backup_source {
  std::string node;
  std::string region;
  std::string version;
  const base::clock_source* clock = nullptr;
  std::shared_ptr<const orders::order_records> records;
  std::function<cluster::cluster_log&()> log;  // empty: the node is in no cluster
  std::shared_ptr<history::service> history{}; // null: it keeps none
  std::function<std::string()> config{};       // gives control::saved_config
};

/// The state of a node at one moment. It shares the values with the log.
struct backup_content {
  store::backup_header header;
  std::vector<consensus::shared_value> log_values;
  std::vector<std::string> orders_items;
};

/// Blocks while it asks the master and reads the journal. The fault is a sentence for the operator.
[[nodiscard]] base::result<backup_content, std::string> take_backup(const backup_source& from);

} // namespace cafnode::node
