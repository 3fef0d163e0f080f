#include "apps/node/order_archive.hpp"

#include "actors/orders/open_records.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/store/disk_file.hpp"
#include "runtime/store/disk_folder.hpp"
#include "runtime/store/sync_counter.hpp"

#include <cerrno>
#include <filesystem>
#include <sys/stat.h>
#include <utility>

namespace cafnode::node {

namespace {

const observe::channel log{"orders"};

/// Absolute, and without a slash at its end.
std::string whole_path(const std::string& folder) {
  std::error_code ignored;
  auto path = std::filesystem::absolute(folder, ignored).lexically_normal().string();
  if (path.ends_with('/'))
    path.pop_back();
  return path;
}

store::result<std::shared_ptr<store::sync_counter>> open_counter(const node_options& options, std::int64_t now_ms) {
  const auto state = whole_path(options.state_folder);
  const auto folder = options.counter_folder.empty() ? state + "-counter" : whole_path(options.counter_folder);
  if ((folder + "/").starts_with(state + "/"))
    return base::failure{store::fault{"--counter " + folder + " is inside the state folder",
                                      "a copy of the state would include it: name a folder outside " + state, true}};
  if (::mkdir(folder.c_str(), 0700) == 0)
    static_cast<void>(store::sync_name_of(folder));
  else if (errno != EEXIST)
    return base::failure{store::system_fault(errno, "cannot make the counter's folder " + folder)};
  auto where = store::open_folder(folder + "/orders");
  if (!where)
    return base::failure{where.fault()};
  return store::sync_counter::open(std::move(where).value(), static_cast<std::uint64_t>(now_ms));
}

} // namespace

store::result<std::shared_ptr<orders::order_records>> open_orders(const node_options& options, std::uint64_t seed,
                                                                  std::int64_t now_ms,
                                                                  std::function<void(std::string_view)> alarm) {
  const auto& state_folder = options.state_folder;
  if (state_folder.empty()) {
    log.warn(
        "orders are kept in memory only: after a crash they are unknown until the exchange names them, and are not "
        "placed again; start the node with --state FOLDER");
    return std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  }
  if (const auto warning = store::copy_on_write_warning(state_folder); !warning.empty())
    log.warn(warning);
  const auto counter = open_counter(options, now_ms);
  if (!counter && !options.counter_folder.empty())
    return base::failure{counter.fault()};
  store::journal_options journal;
  journal.log.seed = seed;
  journal.counter = counter ? counter.value() : nullptr;
  const auto tell = [alarm = std::move(alarm)](std::string_view text) {
    log.warn(std::string{text});
    alarm(text);
  };
  auto opened = orders::open_records(state_folder + "/orders", journal, tell, {},
                                     orders::counter_check{journal.counter.get(), now_ms});
  if (opened && !counter)
    log.warn("no counter is kept, so orders that a restart loses are not placed again: " + counter.fault().message +
             "; make that folder for the node's user, or name another with --counter");
  return opened;
}

void tell_left_behind(orders::order_records& records, std::int64_t now_ms) {
  for (const auto& [ledger, count] : records.left_behind())
    log.error("orders of a connection that is not configured any more may be open at the exchange: check there, or add "
              "the connection to the configuration again",
              {observe::kv("ledger", ledger), observe::kv("orders", count)});
  records.open_left_behind(now_ms);
}

} // namespace cafnode::node
