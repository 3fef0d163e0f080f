#include "apps/ctl/backup_views.hpp"

#include "apps/ctl/views.hpp"
#include "migrate/old_queue.hpp"
#include "runtime/identity/certificate.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

boost::json::object count_values(const std::vector<consensus::shared_value>& values) {
  const auto count = [&values](std::string_view prefix) {
    return std::ranges::count_if(values, [prefix](const auto& each) { return each->key.starts_with(prefix); });
  };
  return {{"pools", count("queue")}, {"config", count("config/")}, {"user", count("user/")}};
}

boost::json::value count_pools(const std::vector<consensus::shared_value>& values) {
  const auto replayed = migrate::replay_any_queue(values);
  if (!replayed || replayed->has_unreadable_entry)
    return nullptr;
  const auto& tables = replayed->state.tables();
  const auto is_used = [](const auto& each) { return each.second.spec.count != 0; };
  const auto is_valid = [](const auto& each) { return !each.second.is_revoked; };
  return boost::json::object{{"count", std::ranges::count_if(tables.pools, is_used)},
                             {"orders_live", replayed->state.live_orders()},
                             {"keys", std::ranges::count_if(tables.rules.keys(), is_valid)},
                             {"halts", tables.rules.halts().size()}};
}

} // namespace

boost::json::object backup_summary(const backup_state& saved, const std::string& file) {
  const auto& header = saved.header;
  boost::json::object all{{"file", file},
                          {"format", header.format()},
                          {"version", header.version},
                          {"node", header.node},
                          {"region", header.region},
                          {"taken", identity::utc_text(base::wall_time{std::chrono::milliseconds{header.taken_ms}})}};
  for (const auto* each :
       {"cluster", "epoch", "revision", "is_current", "log_values", "pools", "orders_live", "orders_ended"})
    all[each] = nullptr;
  if (const auto& log = header.log) {
    all["cluster"] = log->cluster;
    all["epoch"] = log->epoch;
    all["revision"] = log->revision;
    all["is_current"] = log->is_current;
    all["log_values"] = saved.log_values.size();
    all["log_values_of"] = count_values(saved.log_values);
    all["pools"] = count_pools(saved.log_values);
  }
  if (header.has_orders) {
    std::size_t live = 0;
    std::size_t ended = 0;
    for (const auto& [name, each] : saved.orders->ledgers()) {
      live += each.book.live().size();
      ended += each.book.ended().size();
    }
    all["orders_live"] = live;
    all["orders_ended"] = ended;
  }
  all["history"] = nullptr;
  if (const auto& counts = saved.history; header.has_history)
    all["history"] = {
        {"fills", counts.fills}, {"orders", counts.orders}, {"days", counts.days}, {"is_whole", counts.is_whole}};
  return all;
}

std::string backup_text(const boost::json::value& summary) {
  const auto at = [&summary](const char* name) {
    const auto& field = summary.at_pointer(std::string{"/"} + name);
    if (field.is_string())
      return text_of(value::of_string(field.get_string()));
    return boost::json::serialize(field);
  };
  auto out = fmt::format("file        {}, format {}\ntaken       {} on {} in {}, version {}\n", at("file"),
                         at("format"), at("taken"), at("node"), at("region"), at("version"));
  if (summary.at("cluster").is_null())
    out += "cluster     none: a single node\n";
  else
    out += fmt::format("cluster     {}\nlog         epoch {}, revision {}; {} values: {} of pools, {} of the "
                       "configuration, {} of users\n",
                       at("cluster"), at("epoch"), at("revision"), at("log_values"), at("log_values_of/pools"),
                       at("log_values_of/config"), at("log_values_of/user"));
  if (!summary.at("cluster").is_null())
    out += summary.at("pools").is_null()
               ? "pools       in the log, but this cafctl cannot count their orders\n"
               : fmt::format("pools       {}, with {} live orders; {} keys, {} halts\n", at("pools/count"),
                             at("pools/orders_live"), at("pools/keys"), at("pools/halts"));
  out += summary.at("orders_live").is_null()
             ? "own orders  none: the node had no state folder\n"
             : fmt::format("own orders  {} live, {} finished\n", at("orders_live"), at("orders_ended"));
  out += summary.at("history").is_null() ? "history     none\n"
                                         : fmt::format("history     {} fills, {} finished orders, {} rows of profit\n",
                                                       at("history/fills"), at("history/orders"), at("history/days"));
  if (!summary.at("history").is_null() && summary.at("history").at("is_whole") == false)
    out += "warning     the node could not read all of its history: its log says why\n";
  if (summary.as_object().contains("history_trouble"))
    out += fmt::format("warning     the history has stopped, and lacks its newest rows: {}\n", at("history_trouble"));
  if (summary.at("is_current") == false)
    out += "warning     no master confirmed it: the other nodes may have had a newer log\n";
  return out;
}

boost::json::array next_steps(const restore_target& target) {
  boost::json::array steps;
  if (target.has_log)
    steps.emplace_back("Stop all other nodes, and move their state folders away.");
  steps.emplace_back(fmt::format("Start {} with --state {}.", target.node, target.folder));
  if (target.has_log) {
    steps.emplace_back("Check its `cafctl status`. Start the others with empty state folders, and wait until "
                       "`cafctl log status` shows all voters again, or on etcd all members.");
    steps.emplace_back(
        "Those nodes have started without the cluster's configuration. If `cafctl config status --cluster` "
        "shows keys that wait for a restart, run `cafctl node roll --with COMMAND`.");
  }
  steps.emplace_back("Repeat what was changed after the backup: revoked keys, limits, halts and cancels.");
  steps.emplace_back(
      "Check `cafctl order ls` and `cafctl position ls`. Lost orders are not placed again: use new IDs.");
  steps.emplace_back("`cafctl status` names each position to set, and each flatten that waits for you. Then run "
                     "`cafctl alarm ack`.");
  if (target.is_halted)
    steps.emplace_back("Trading is halted until you run `cafctl resume --all`.");
  return steps;
}

} // namespace cafnode::ctl
