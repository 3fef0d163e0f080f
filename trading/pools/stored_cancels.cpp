#include "trading/pools/stored_cancels.hpp"

#include "actors/orders/order_records.hpp"
#include "runtime/base/record_codec.hpp"

namespace cafnode::pool {

namespace {

constexpr std::string_view cancels_note = "unlogged cancels";

} // namespace

stored_cancels::stored_cancels(std::shared_ptr<orders::order_records> notes) : notes_{std::move(notes)} {
  const auto note = notes_ ? notes_->note(cancels_note) : std::string{};
  std::vector<std::string> targets;
  std::vector<std::string> names;
  base::record_reader{note}(targets, names);
  for (std::size_t place = 0; place < std::min(targets.size(), names.size()); ++place)
    recalled_.emplace(targets[place], names[place]);
  stored_ = recalled_;
}

void stored_cancels::store(cancel_names waiting) {
  waiting.insert(recalled_.begin(), recalled_.end());
  if (!notes_ || waiting == stored_)
    return;
  stored_ = std::move(waiting);
  std::vector<std::string> targets;
  std::vector<std::string> names;
  for (const auto& [target, name] : stored_) {
    targets.push_back(target);
    names.push_back(name);
  }
  std::string note;
  base::record_writer{note}(targets, names);
  notes_->write_note(std::string{cancels_note}, std::move(note));
  static_cast<void>(notes_->sync_notes());
}

} // namespace cafnode::pool
