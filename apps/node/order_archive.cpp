#include "apps/node/order_archive.hpp"

#include "apps/node/counter_folder.hpp"
#include "apps/node/level_file.hpp"
#include "migrate/old_journal.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/store/disk_file.hpp"

#include <cstdlib>
#include <unistd.h>
#include <utility>

namespace cafnode::node {

namespace {

const observe::channel log{"orders"};

} // namespace

store::result<std::shared_ptr<orders::order_records>> open_orders(const node_options& options, const std::string& node,
                                                                  std::uint64_t seed, std::int64_t now_ms,
                                                                  std::function<void(std::string_view)> alarm) {
  const auto& state_folder = options.state_folder;
  if (const auto warning = store::copy_on_write_warning(state_folder); !warning.empty())
    log.warn(warning);
  const auto counter = open_counter(
      {.node = node,
       .state_folder = state_folder,
       .named_folder = options.counter_folder,
       .runtime_folders = net::counter_folders([](const char* name) { return std::getenv(name); }, ::geteuid()),
       .new_id = static_cast<std::uint64_t>(now_ms)});
  if (!counter && !options.counter_folder.empty())
    return base::failure{counter.fault()};
  store::journal_options journal;
  journal.log.seed = seed;
  journal.counter = counter ? counter.value() : nullptr;
  const auto tell = [alarm = std::move(alarm)](std::string_view text) {
    log.warn(std::string{text});
    alarm(text);
  };
  auto opened = orders::open_records(migrate::converting_opener(state_folder + "/orders", journal, tell), {}, tell,
                                     orders::counter_check{journal.counter.get(), now_ms});
  if (opened)
    store_level(state_folder);
  if (opened && !counter)
    log.warn("no counter is kept, so orders that a restart loses are not placed again: " + counter.fault().message +
             "; repair that folder, or name another with --counter");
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
