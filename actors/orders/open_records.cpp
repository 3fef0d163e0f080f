#include "actors/orders/open_records.hpp"

#include "actors/orders/rollback_mark.hpp"
#include "runtime/base/level.hpp"
#include "runtime/store/open_journal.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::orders {

store::result<std::shared_ptr<order_records>> open_records(const journal_opener& open, const ledger_limits& limits,
                                                           const std::function<void(std::string_view)>& tell,
                                                           std::optional<counter_check> check) {
  auto found = std::make_unique<ledger_archive>(limits);
  auto journal = open(*found, [limits] { return std::make_unique<ledger_archive>(limits); });
  if (!journal)
    return base::failure{journal.fault()};
  if (found->set_aside() > 0 && tell)
    tell(fmt::format("records of orders were set aside: {}; the first because {}. Compare the open orders and the "
                     "positions with the exchange",
                     found->set_aside(), found->why_set_aside()));
  if (check)
    if (const auto news = check_against_counter(*found, *journal.value(), check->counter, check->now_ms);
        !news.empty() && tell)
      tell(news);
  const auto level = found->level();
  auto records = std::make_shared<order_records>(std::move(found), std::move(journal).value(), limits);
  if (level < base::level)
    records->write_note(std::string{ledger_archive::level_note}, std::to_string(base::level));
  return records;
}

store::result<std::shared_ptr<order_records>> open_records(const std::string& folder,
                                                           const store::journal_options& options,
                                                           std::function<void(std::string_view)> tell,
                                                           const ledger_limits& limits,
                                                           std::optional<counter_check> check) {
  return open_records(
      [&](store::digest& start, store::digest_maker maker) {
        return store::open_journal(folder, options, start, std::move(maker), tell);
      },
      limits, tell, check);
}

} // namespace cafnode::orders
