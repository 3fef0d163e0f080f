// The alarms that nobody has acknowledged are a note of the order journal, which has room on a full disk too.
#include "actors/orders/order_records.hpp"
#include "actors/orders/trading_thread.hpp"
#include "apps/node/sight.hpp"
#include "runtime/base/deferred_work.hpp"

#include <atomic>

namespace cafnode::node {

namespace {

constexpr std::string_view alarms_note = "alarms";

struct alarm_writer {
  std::weak_ptr<control::standing_alarms> alarms;
  std::weak_ptr<orders::order_records> records;
  std::atomic<bool> is_due{false}; // a burst of alarms makes one record

  void write() {
    is_due = false;
    const auto standing = alarms.lock();
    const auto journal = records.lock();
    if (!standing || !journal)
      return;
    const auto events = standing->saved();
    auto text = events.empty() ? std::string{} : observe::stored_form(events);
    if (text == journal->note(alarms_note))
      return;
    journal->write_note(std::string{alarms_note}, std::move(text));
    static_cast<void>(journal->sync_notes());
  }
};

} // namespace

void recall_alarms(const node_sight& sight, const orders::order_records& records) {
  auto& alarms = *sight.views.alarms;
  alarms.recall(observe::read_stored_events(records.note(alarms_note)));
  if (const auto last = alarms.tally(control::alarm_tally::level::alarm, *sight.views.events).last()) {
    auto again = *last;
    again.fields.push_back(observe::kv("replayed", true));
    sight.told->alert(std::move(again));
  }
}

void store_alarms(const node_sight& sight, const std::shared_ptr<orders::order_records>& records) {
  const auto writer = std::make_shared<alarm_writer>();
  writer->alarms = sight.views.alarms;
  writer->records = records;
  const auto write_soon = [writer] {
    if (!writer->is_due.exchange(true))
      orders::post_to_trading_thread([writer] { base::deferred_work::defer([writer] { writer->write(); }); });
  };
  sight.views.alarms->on_change(write_soon);
  write_soon();
}

} // namespace cafnode::node
