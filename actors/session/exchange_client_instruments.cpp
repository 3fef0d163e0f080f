#include "actors/orders/instrument_book.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/session/exchange_client.hpp"
#include "actors/session/path_calls.hpp"

#include <algorithm>
#include <utility>

// When the client has the instruments read, for all connections to its exchange: once it is live, and nothing
// waits for it. It is earlier after a rollback, for the markers, and while the connection sends only exits.
// instrument_reader does the reading.
namespace cafnode::session {

namespace {

bool follows_rollback(const session_context& context) {
  const auto& tenure = context.outside.tenure;
  return tenure ? tenure->given_up != 0 : orders::rolled_back_ms(context.orders->records()) != 0;
}

} // namespace

void exchange_client::tend_instruments() {
  const auto& book = context_->outside.instruments;
  if (!book || !context_->outside.make_reader_link || stopping_ || is_reading_)
    return;
  const bool is_early = !context_->was_live || sends_exits_;
  if (is_early && !sends_exits_ && !follows_rollback(*context_))
    return;
  orders::instrument_book::turn turn{false, orders::instrument_book::keeper_looks};
  if (phase_.current() == (is_early ? phase::reconciling : phase::live) && !path_.is_outdated())
    turn = book->ask_turn(id(), now().steady);
  if (context_->outside.tenure) // the connection that has read last may move away, and a new option must not wait
    turn.wait = std::min<base::duration>(turn.wait, orders::instrument_book::keeper_looks);
  if (!turn.granted) {
    instruments_timer_ = after(turn.wait, [this] { tend_instruments(); });
    return;
  }
  is_reading_ = true;
  const auto& dials = context_->outside.dials;
  if (const auto wait = dials ? dials->book(now().steady) : base::duration{}; wait > base::duration::zero())
    instruments_timer_ = after(wait, [this] { read_instruments(); });
  else
    read_instruments();
}

void exchange_client::read_instruments() {
  const auto& outside = context_->outside;
  reader_limit_ = context_->config.instruments_bytes_max;
  auto left_out = outside.instruments->too_large_for(reader_limit_);
  if (std::ranges::count(left_out, std::string{}) != 0) // the first part names the others
    return end_reading({"its first part is larger than limits.instruments_max"});
  auto machine = outside.make_reader_machine(); // it prepares the recorder
  reader_.emplace(*this, std::move(machine), path_.reader_links(),
                  calls_from(*this, [this] { return path_.reader_calls(); }),
                  orders::instrument_reading{std::move(left_out)}, take_recorder());
  instruments_timer_ =
      after(orders::instrument_book::reading_max, [this] { end_reading({"it did not come in time"}); });
}

void exchange_client::on_instrument_link() {
  if (const auto how = reader_ ? reader_->step() : std::nullopt)
    end_reading(*how);
}

void exchange_client::end_reading(const instrument_reader::outcome& how) {
  auto& book = *context_->outside.instruments;
  const auto at = now();
  if (how.is_banned)
    path_.banned(how.retry_after);
  if (how.too_large)
    book.was_too_large(*how.too_large, reader_limit_);
  if (how.failure.empty())
    book.has_read(id(), std::move(reader_->reading().found()), reader_->reading().complete(), at.steady);
  else
    context_->notify(fact::upkeep_failed{book.failed(id(), at.steady, how.retry_after)}, at,
                     "the instrument list was not read: " + how.failure + "; the connection stays up");
  reader_.reset();
  is_reading_ = false;
  instruments_timer_.cancel();
  tend_instruments();
}

/// A request has failed, perhaps since what is known of an instrument is out of date.
void exchange_client::note_failure(const venues::request_failed& failed) {
  obstacles_.note_refusal(failed);
  if (failed.breaks_a_rule && context_->outside.instruments)
    context_->outside.instruments->doubt();
}

} // namespace cafnode::session
