#include "apps/node/order_archive.hpp"

#include "actors/orders/open_records.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/store/disk_file.hpp"

#include <utility>

namespace cafnode::node {

namespace {

const observe::channel log{"orders"};

} // namespace

store::result<std::shared_ptr<orders::order_records>> open_orders(const std::string& state_folder, std::uint64_t seed,
                                                                  std::function<void(std::string_view)> alarm) {
  if (state_folder.empty()) {
    log.warn(
        "orders are kept in memory only: after a crash they are unknown until the exchange names them, and are not "
        "placed again; start the node with --state FOLDER");
    return std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  }
  if (const auto warning = store::copy_on_write_warning(state_folder); !warning.empty())
    log.warn(warning);
  store::journal_options options;
  options.log.seed = seed;
  return orders::open_records(state_folder + "/orders", options, [alarm = std::move(alarm)](std::string_view text) {
    log.warn(std::string{text});
    alarm(text);
  });
}

void tell_left_behind(orders::order_records& records, std::int64_t now_ms) {
  for (const auto& [ledger, count] : records.left_behind())
    log.error("orders of a connection that is not configured any more may be open at the exchange: look there, or give "
              "it back its connection",
              {observe::kv("ledger", ledger), observe::kv("orders", count)});
  records.open_left_behind(now_ms);
}

} // namespace cafnode::node
