#include "apps/ctl/backup_history.hpp"

#include "history/backup_pages.hpp"
#include "history/store.hpp"
#include "migrate/history/old_history.hpp"

#include <fstream>

namespace cafnode::ctl {

std::string history_folder(const std::string& state_folder) {
  return state_folder + "/" + std::string{history::folder_name};
}

bool count_history(std::string_view item, history_counts& counts) {
  const auto rows = migrate::decode_any_history(item);
  if (!rows)
    return false;
  counts.fills += rows->fills.size();
  counts.orders += rows->orders.size();
  counts.days += rows->days.size();
  counts.is_whole = history::ends_backup(*rows);
  return true;
}

std::optional<store::fault> restore_history(const backup_state& saved, const std::string& folder, bool with_own_rows) {
  auto file = history::store::open(folder, migrate::convert_history);
  if (!file)
    return store::fault{file.fault().message, file.fault().hint};
  history::store_result<history::stored> written = history::stored{};
  std::ifstream from{saved.path, std::ios::binary};
  const auto read = store::read_backup(from, saved.path, [&](store::backup_frame kind, std::string_view item) {
    auto rows = kind == store::backup_frame::history_rows && written ? migrate::decode_any_history(item) : std::nullopt;
    if (!rows)
      return;
    if (!with_own_rows)
      history::drop_own_rows(*rows);
    written = file.value().write(*rows);
  });
  if (!read)
    return read.fault();
  return written ? std::nullopt : std::optional{store::fault{written.fault().message, written.fault().hint}};
}

} // namespace cafnode::ctl
