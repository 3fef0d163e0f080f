#include "gateway/market/exchange_source.hpp"

#include <algorithm>
#include <iterator>

namespace cafnode::gateway {

namespace {

using namespace std::chrono_literals;

constexpr auto idle_max = 60s;
constexpr auto successor_gap = 500ms;
constexpr auto proxy_wait_max = 1s; // before it asks again
constexpr base::backoff_config dial_pauses{100ms, 5s, 50};

void append_answers(read_answers& to, read_answers more) {
  std::ranges::move(more, std::back_inserter(to));
}

} // namespace

exchange_source::exchange_source(const event_loop& loop, source_spec spec, topic_table& topics,
                                 std::function<void(const topic*)> on_news, source_backlog backlog)
    : loop_{loop},
      topics_{topics},
      on_news_{std::move(on_news)},
      dialer_{loop, std::move(spec), [this] { take_input(); }},
      publisher_{topics},
      reads_{std::move(backlog.reads)},
      chance_{static_cast<std::uint64_t>(loop.now().time_since_epoch().count())},
      pauses_{dial_pauses},
      trouble_{std::move(backlog.trouble)},
      must_redial_{backlog.was_connected},
      dial_from_{backlog.dial_from} {}

bool exchange_source::is_failing(base::duration patience) const {
  return !is_live_ && down_since_ != base::time_point{} && (!trouble_.empty() || loop_.now() - down_since_ >= patience);
}

std::size_t exchange_source::open_reads() const noexcept {
  return reads_.size() + (current_ ? current_->open_reads() : 0) + (retiring_ ? retiring_->open_reads() : 0);
}

void exchange_source::read(exchange_read wanted, on_read done) {
  if (open_reads() >= reads_max)
    return done({venues::refusal_reason::too_many_requests, "too many reads wait for the exchange"});
  reads_.add(std::move(wanted), std::move(done), loop_.now());
  if (!current_ && loop_.now() >= dial_from_)
    dial();
  settle();
}

void exchange_source::follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                             const conf::connection_config* entry) {
  if (!dialer_.follow(exchange, entry))
    return;
  if (current_)
    current_->fail("its configuration has changed");
  take_feeds();
  dial_from_ = {};
}

void exchange_source::step() {
  for (auto* each : {current_.get(), successor_.get(), retiring_.get()})
    if (each != nullptr)
      each->step();
}

void exchange_source::abandon(source_backlog& backlog) {
  backlog = {std::exchange(reads_, {}), dial_from_, trouble_, current_ != nullptr};
  for (auto* each : {&current_, &successor_, &retiring_})
    hang_up(*each);
  for (const auto& [done, result] : std::exchange(answers_, {}))
    done(result);
}

void exchange_source::tick() {
  const auto now = loop_.now();
  const bool is_needed = std::exchange(must_redial_, false) || topics_.size() != 0 || open_reads() != 0;
  if (is_needed)
    needed_at_ = now;
  if (is_needed && !is_live_ && down_since_ == base::time_point{})
    down_since_ = now;
  if (is_broken_ || (current_ && now - needed_at_ > idle_max)) {
    hang_up(current_);
    hang_up(successor_);
    handover_.reset();
    publisher_.reset();
    is_live_ = is_broken_ = needs_successor_ = false;
  }
  if (retiring_ && (retiring_->failure() || retiring_->open_reads() == 0))
    hang_up(retiring_);
  if (!current_ && !is_needed) {
    down_since_ = {};
    trouble_.clear();
    credit_trouble_.clear();
  }
  if (!current_ && is_needed && now >= dial_from_)
    dial();
  for (auto* each : {current_.get(), successor_.get(), retiring_.get()})
    if (each != nullptr)
      each->tick();
  if (handover_ && current_->is_live())
    go_on_with_handover();
  else if (current_ && !current_->failure() && now >= successor_from_)
    look_for_successor();
  take_feeds();
  if (is_live_ && publisher_.repair(now, !handover_))
    needs_successor_ = true;
  settle();
}

void exchange_source::dial() {
  dialer_.set_urgent(reads_.has_urgent());
  auto made = dialer_.dial();
  credit_trouble_.clear();
  if (!made)
    return pause_after(made.fault());
  current_ = std::move(made).value();
}

void exchange_source::pause_after(const connection_failure& failure) {
  if (failure.what == connection_failure::kind::no_credits) {
    credit_trouble_ = failure.why;
    return;
  }
  trouble_ = failure.why;
  dial_from_ = loop_.now() + (failure.what == connection_failure::kind::no_proxy
                                  ? std::min<base::duration>(failure.pause, proxy_wait_max)
                                  : std::max<base::duration>(failure.pause, pauses_.next(chance_)));
}

void exchange_source::hang_up(connection_ptr& connection) {
  if (!connection)
    return;
  connection->abandon();
  append_answers(answers_, connection->take_answers());
  connection.reset();
}

// -- changing the proxy -----------------------------------------------------------------------------------------------

void exchange_source::look_for_successor() {
  const auto now = loop_.now();
  successor_from_ = now + successor_gap;
  const bool is_in_group = dialer_.is_in_group(*current_);
  if (!is_in_group && !is_live_) // a live one stays until it has a successor: the change may be undone
    return current_->fail("its group of proxies has changed");
  if (!is_live_ || retiring_)
    return;
  if (publisher_.has_changes()) { // they go out within a moment
    successor_from_ = now;
    return;
  }
  auto way = is_in_group && current_->way() ? current_->way()->successor() : nullptr;
  if (is_in_group && !way && !current_->is_ending() && !std::exchange(needs_successor_, false))
    return;
  auto channels = publisher_.channels();
  const bool has_channels = !channels.empty();
  if (auto made = dialer_.dial(std::move(channels), std::move(way))) {
    successor_ = std::move(made).value();
    handover_.emplace(now, has_channels);
  }
}

void exchange_source::go_on_with_handover() {
  const handover::status status{successor_->is_live(), successor_->failure() || !dialer_.is_in_group(*successor_),
                                current_->confirmed(), current_->was_held(), publisher_.has_changes()};
  switch (handover_->next(status, loop_.now())) {
  case handover::step::wait:
    return;
  case handover::step::probe_old:
    return current_->probe();
  case handover::step::switch_over:
    return switch_over();
  case handover::step::drop_old:
    return current_->fail_as_silent("it lags by more than 5 s");
  case handover::step::drop_successor:
    if (const auto& failure = successor_->failure()) // the exchange may have asked for a pause
      successor_from_ = loop_.now() + std::max<base::duration>(failure->pause, successor_gap);
    hang_up(successor_);
    handover_.reset();
  }
}

void exchange_source::switch_over() {
  retiring_ = std::exchange(current_, std::move(successor_));
  if (current_->way() && retiring_->way() && current_->way()->group() == retiring_->way()->group())
    current_->way()->took_over();
  auto held = handover_->take_held();
  handover_.reset();
  publisher_.switch_feed();
  for (auto& each : held)
    if (each.what != feed_item::kind::missing) // the old connection has told which channels are missing
      if (const auto* changed = publisher_.publish(std::move(each), loop_.now()))
        on_news_(changed);
}

// -- what the connections hear ----------------------------------------------------------------------------------------

void exchange_source::take_input() {
  on_news_(take_feeds());
  settle();
}

const topic* exchange_source::take_feeds() {
  if (retiring_)
    retiring_->take_items([](const feed_item&) {});
  if (successor_)
    successor_->take_items([this](feed_item&& each) { handover_->hold(std::move(each)); });
  if (!current_)
    return nullptr;
  const topic* changed = nullptr;
  current_->take_items([&](feed_item&& each) { changed = publisher_.publish(std::move(each), loop_.now()); });
  if (current_->is_live() && !std::exchange(is_live_, true)) {
    down_since_ = {};
    trouble_.clear();
    pauses_.reset();
  }
  if (current_->failure() && !std::exchange(is_broken_, true)) {
    pause_after(*current_->failure());
    if (std::exchange(is_live_, false))
      topics_.set_stale("the connection to the exchange is lost: " + trouble_, loop_.now());
  }
  return changed;
}

void exchange_source::settle() {
  if (is_live_ && !handover_ && publisher_.has_changes())
    if (auto channels = publisher_.take_changes(dialer_.spec(), loop_.clock->now()))
      current_->subscribe(std::move(*channels));
  for (auto* each : {current_.get(), successor_.get(), retiring_.get()})
    if (each != nullptr) {
      each->settle();
      append_answers(answers_, each->take_answers());
    }
  append_answers(answers_, reads_.send(current_.get(), trouble_, loop_.now()));
  for (const auto& [done, result] : std::exchange(answers_, {}))
    done(result);
}

} // namespace cafnode::gateway
