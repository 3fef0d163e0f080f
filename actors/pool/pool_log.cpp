#include "actors/pool/pool_log.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "runtime/base/idle_work.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/queue_key.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::pool {

namespace {

const observe::channel queue_log{"pool"};

/// Covers the queue and its copies: one watch gives both in the order of the log.
constexpr std::string_view watched_prefix = "queue";

constexpr std::string_view published_note = "pool fills published";
constexpr std::chrono::seconds published_note_every{1}; // the fills of so long may be repeated after a crash
constexpr std::string_view position_note = "log read";
constexpr std::chrono::milliseconds position_note_every{250};
constexpr std::size_t bytes_read_at_once = 12'000;
constexpr std::chrono::milliseconds time_read_at_once{1};
constexpr std::size_t late_fills_at_once = 64; // so that orders and cancels do not wait for a backlog

/// The first entry after a restore gives orders up. The run that wrote it may have ended before reading it.
void raise_missed_alarm(keeper_context& at, std::vector<observe::event> events) {
  if (events.empty() || at.picture.has_called_for_help())
    return;
  for (auto& each : events) {
    if (each.kind != happened::orders_given_up)
      continue;
    each.at = at.self.now();
    each.fields.push_back(observe::kv("replayed", true));
    at.picture.call_for_help(each);
    at.inputs.tell(std::move(each), true);
  }
}

} // namespace

pool_log::pool_log(keeper_context& context, std::function<void(const batch&, pool_news)> applied)
    : at_{context}, applied_{std::move(applied)} {}

void pool_log::tick() {
  batching_ = batching::is_due; // in case that call was lost
  if (!is_watching_)
    watch();
  if (std::exchange(has_failed_, false) || at_.out.is_overdue(at_.lease_now()))
    at_.out.send_again();
  note_position();
  if (!published_)
    return;
  publish_fills(0);
  if (at_.now() >= note_due_)
    note_published();
}

/// The counter follows only the node's own journal. With this note it also shows a copy of the log.
void pool_log::note_position() {
  if (!at_.inputs.notes || at_.now() < position_due_ || !std::exchange(has_unnoted_entry_, false))
    return;
  at_.inputs.notes->write_note(std::string{position_note}, consensus::bytes_of(at_.tables().applied));
  position_due_ = at_.now() + position_note_every;
}

/// A connection is live in this run's time if its owner reports that, or still runs after an earlier report.
void pool_log::note_live_connections(const batch& entry, bool is_taken) {
  auto& live = at_.reported_live;
  const auto& connections = at_.tables().connections;
  const auto known = live.size();
  for (const auto& each : entry.commands)
    if (const auto* report = std::get_if<command::connection_report>(&each); report != nullptr && report->is_live)
      live.insert(report->connection);
  if (is_taken && entry.number != 0 && heard_nodes_.insert(entry.node).second)
    for (const auto& [name, row] : connections)
      if (row.node == entry.node && row.said.is_live)
        live.insert(name);
  const auto& notes = at_.inputs.notes;
  if (live.size() != known && notes && !notes->note(orders::unconfirmed_log_note).empty() &&
      std::ranges::all_of(connections, [&live](const auto& each) { return live.contains(each.first); }))
    notes->write_note(std::string{orders::unconfirmed_log_note}, {});
}

/// A node without a note is new to the pools, and owes no earlier fill. A log that was restored may end before the
/// note.
void pool_log::recall_published() {
  const auto last = at_.picture.state.records()->fill_numbers().second;
  const auto& notes = at_.inputs.notes;
  if (notes && !CAFNODE_MUTANT(caught_up_fills_unpublished))
    noted_ = consensus::read_as<std::uint64_t>(notes->note(published_note));
  published_ = std::min(noted_.value_or(last), last);
  if (notes && noted_ != published_) {
    note_published();
    static_cast<void>(notes->sync_notes());
  }
}

void pool_log::note_published() {
  if (!at_.inputs.notes || std::exchange(noted_, published_) == published_)
    return;
  at_.inputs.notes->write_note(std::string{published_note}, consensus::bytes_of(published_.value_or(0)));
  note_due_ = at_.now() + published_note_every;
}

void pool_log::publish_fills(std::size_t fresh) {
  if (!published_)
    recall_published();
  else if (fresh == 0 && published_ == at_.picture.state.records()->fill_numbers().second)
    return;
  for (const auto& each :
       at_.picture.state.records()->fills_after(published_.value_or(0), fresh + late_fills_at_once)) {
    published_ = each.number;
    if (const auto* pool = at_.tables().spec_named(each.ledger))
      at_.inputs.depot.notices->publish({session::fact::seen(each), pool->exchange,
                                         std::string{sessions_path} + "/" + each.ledger, at_.self.now(), "filled"});
  }
}

/// A batch costs every node a wake-up and a sync. The first leaves at once. What comes behind it would wait for the
/// disks anyway, and takes the rest of this thread's burst along.
bool pool_log::waits_for_more() {
  if (batching_ == batching::is_due)
    batching_ = batching::none;
  else if (batching_ == batching::none && at_.out.has_unsent() && at_.out.has_uncommitted_batch() &&
           base::idle_work::add([this, post = at_.post] { post([this] { batching_ = batching::is_due; }); }))
    batching_ = batching::waits;
  return batching_ == batching::waits;
}

void pool_log::send() {
  if (waits_for_more())
    return;
  while (auto bytes = at_.out.next(at_.tables().applied, at_.lease_now()))
    at_.inputs.log->ask({consensus::act::write, {}, {0, std::string{pool_queue}, std::move(bytes)}},
                        [this, post = at_.post](const consensus::wish_answer& answer) {
                          if (answer.was == consensus::fate::unavailable) {
                            post([this] { has_failed_ = true; });
                          } else if (answer.was == consensus::fate::refused) { // it is sent again when it is overdue
                            queue_log.error("the log takes nothing of the pools", {observe::kv("err", answer.text)});
                            post([this] { at_.is_queue_full = true; });
                          }
                        });
}

void pool_log::watch() {
  is_watching_ = true;
  at_.inputs.log->watch({cursor_, std::string{watched_prefix}, std::chrono::seconds{30},
                         [this, post = at_.post](std::optional<consensus::changes> page) {
                           post([this, page = std::move(page)]() mutable {
                             is_watching_ = page.has_value();
                             if (page)
                               read(std::make_shared<const consensus::changes>(std::move(*page)), 0);
                           });
                         }});
}

/// A full page is read in parts, so that orders need not wait for all of it.
void pool_log::read(std::shared_ptr<const consensus::changes> page, std::size_t next) {
  // A short entry can change many orders, so the time counts too.
  const auto until = next + 1 < page->values.size() ? at_.now() + time_read_at_once : base::time_point::max();
  for (std::size_t bytes = 0; next < page->values.size(); ++next) {
    const auto& each = page->values[next];
    if (bytes >= bytes_read_at_once || (bytes != 0 && at_.now() >= until))
      return at_.post([this, page, next] { read(page, next); });
    bytes += each.weight();
    if ((each.key.starts_with(pool_queue) && !take_entry(each)) ||
        (each.key.starts_with(queue_copies::prefix) && !take_copy(each)))
      return at_.self.stop(
          process::make_reason(process::reason_code::peer_unavailable,
                               "this node was away for so long that it reloads the state of the pools"));
    if (levels_.has_later())
      throw std::runtime_error{"the log has entries on pools that a later version wrote: run that version here"};
  }
  cursor_ = page->resume;
  watch();
}

bool pool_log::is_enrolled() const {
  const auto* own = row_of(at_.tables().nodes, at_.inputs.node);
  return own != nullptr && own->run == at_.run;
}

bool pool_log::take_entry(const consensus::value& one) {
  at_.is_queue_full = false;
  const auto number = consensus::number_in(pool_queue, one.key);
  if (levels_.passes(number, one))
    return take(number, entry_in(one));
  at_.last_earlier_entry = levels_.last_earlier();
  return !at_.picture.has_caught_up || levels_.has_later();
}

/// A copy stands for the entries that were trimmed after it was written. False: as with `take`.
bool pool_log::take_copy(const consensus::value& piece) {
  const auto whole = at_.copies.take(piece);
  if (!whole || whole->base <= at_.tables().applied)
    return true;
  if (at_.awaits_conversion())
    return take_converted(*whole);
  if (auto state = reader_.take(*whole))
    at_.picture.state = std::move(*state);
  return !at_.picture.has_caught_up && !is_enrolled();
}

/// False: this run cannot know any more what has become of its own batches.
/// The entries after it are applied as any others, since the first of them may tell of a restore.
bool pool_log::take_converted(const command::checkpoint& whole) {
  auto state = whole.base >= at_.last_earlier_entry ? pool_state::recall(whole.bytes) : std::nullopt;
  const auto later = state ? reader_.take_after(whole.base) : std::nullopt;
  if (!state || !later)
    return true;
  at_.picture.state = std::move(*state);
  at_.out.send_again();
  at_.needs_review = true;
  return std::ranges::all_of(*later, [this](const batch& entry) { return apply(entry); });
}

bool pool_log::take(std::uint64_t number, batch entry) {
  const auto epoch = at_.queue.epoch();
  at_.queue.take(number, entry);
  if (at_.queue.epoch() != epoch) // what went to the master before may be lost
    at_.out.send_again();
  if (number == at_.tables().applied + 1)
    return apply(entry);
  if (auto state = reader_.take(number, std::move(entry)))
    at_.picture.state = std::move(*state);
  return !at_.picture.has_caught_up && !is_enrolled();
}

bool pool_log::apply(const batch& entry) {
  auto& picture = at_.picture;
  auto news = picture.state.apply(entry);
  if (entry.number != 0 && entry.run == at_.run && news.is_taken) {
    at_.lease_end = at_.out.taken(entry.number, at_.lease_now()) + node_lease;
    picture.has_caught_up = true;
    at_.show_lease();
  }
  if (!picture.has_caught_up && entry.node == at_.inputs.node)
    raise_missed_alarm(at_, std::move(news.events));
  if (!picture.has_caught_up || !is_enrolled())
    return !picture.has_caught_up;
  has_unnoted_entry_ |= !entry.commands.empty();
  note_live_connections(entry, news.is_taken);
  note_position();
  applied_(entry, std::move(news));
  return true;
}

} // namespace cafnode::pool
