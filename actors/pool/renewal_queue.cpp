#include "actors/pool/renewal_queue.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

void renewal_queue::look(const pool_tables& tables, base::time_point now) {
  if (now - failed_ >= pause_after_failure)
    failure_.clear();
  std::erase_if(epochs_, [&](const auto& each) {
    const auto& row = tables.connections.at(each.first);
    if (row.epoch == each.second)
      return false;
    if (row.cause == move_cause::failed) {
      failure_ = fmt::format("{} was renewed, and {}", each.first, row.why);
      failed_ = now;
    }
    return row.cause == move_cause::failed || row.node != node_ || row.said.is_live;
  });
}

std::optional<command::assign> renewal_queue::begin(const std::string& connection, const connection_row& row) {
  const auto* asked = row_of(epochs_, connection);
  const bool has_to_wait = row.said.is_live && (!epochs_.empty() || !failure_.empty());
  if (has_to_wait || !row.heir.empty() || (asked != nullptr && *asked == row.epoch))
    return std::nullopt;
  epochs_[connection] = row.epoch;
  const auto cause = row.cause == move_cause::asked ? row.cause : move_cause::drained; // it stays where it was put
  return command::assign{connection, row.epoch, node_, cause, "its settings or its key have changed", true};
}

} // namespace cafnode::pool
