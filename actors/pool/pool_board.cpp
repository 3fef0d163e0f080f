#include "actors/pool/pool_board.hpp"

#include "actors/pool/offer_board.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/observe/stored_events.hpp"

#include <utility>

namespace cafnode::pool {

namespace {

constexpr std::string_view calls_note = "pool alarms";
constexpr std::string_view call_revision_note = "pool alarms raised"; // the revision of the latest call's entry

void store_calls(const pool_picture& picture) {
  if (!picture.notes)
    return;
  observe::named_events calls;
  for (const auto& [pool, call] : picture.calls_for_help)
    calls[pool] = {1, call};
  picture.notes->write_note(std::string{calls_note}, observe::stored_form(calls));
  static_cast<void>(picture.notes->sync_notes());
}

} // namespace

void pool_picture::keep_calls_in(std::shared_ptr<orders::order_records> journal) {
  notes = std::move(journal);
  if (notes)
    for (auto& [pool, call] : observe::read_stored_events(notes->note(calls_note)))
      calls_for_help[pool] = std::move(call.last);
}

/// The revision is written second, so that a crash in between raises the call again.
void pool_picture::call_for_help(const observe::event& call) {
  calls_for_help[call.subject] = call;
  store_calls(*this);
  if (notes)
    notes->write_note(std::string{call_revision_note}, consensus::bytes_of(tables().revision));
}

bool pool_picture::has_called_for_help() const {
  const auto raised = notes ? consensus::read_as<std::uint64_t>(notes->note(call_revision_note)) : std::nullopt;
  return raised && tables().revision <= *raised;
}

// Not in the header: each unit that includes it would instantiate all of a picture's tables.
pool_board::pool_board() : shown_{std::make_shared<const pool_picture>()}, offers_{std::make_shared<offer_board>()} {}

by_name<observe::event> pool_board::take_calls_for_help() const {
  return read([](const pool_picture& picture) {
    auto calls = std::exchange(picture.calls_for_help, {});
    if (!calls.empty())
      store_calls(picture);
    return calls;
  });
}

} // namespace cafnode::pool
