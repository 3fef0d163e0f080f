#include "chaos/strategies/strategy_session.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds hold_patience{1'500};

} // namespace

strategy_session::strategy_session(world& where, strategy_history& history, std::string name, strategy_traits traits)
    : world_{where}, history_{history}, name_{std::move(name)}, traits_{std::move(traits)}, node_{traits_.node} {}

bool strategy_session::may_trade() const noexcept {
  return is_running() && (lease_ != 0 || traits_.timeout.count() == 0);
}

void strategy_session::say(const std::string& text) {
  history_.lines.emplace(world_.age_us(), fmt::format("{} of {} at {}: {}", session(), key(), host().name(), text));
}

void strategy_session::tick() {
  auto& at = host();
  const bool is_cut = node_start_ != 0 && (at.node() == nullptr || at.starts() != node_start_);
  if (is_cut && traits_.dies_with_node)
    die();
  if (!is_running())
    return;
  if (is_cut || at.node() == nullptr || at.is_frozen(world_.time().now()) || !at.node()->strategies().is_current())
    return move();
  node_start_ = at.starts();
  if (traits_.timeout.count() != 0)
    keep_lease(at.node()->strategies());
  read_stream(at.node()->strategies());
}

void strategy_session::keep_lease(control::strategy_service& service) {
  const auto number = is_held_ ? service.renew(key(), session()) : 0;
  is_held_ = number != 0;
  if (is_held_)
    on_held(number, node_, world_.age_us());
  else if (world_.time().now() >= holds_until_)
    hold(service);
}

void strategy_session::hold(control::strategy_service& service) {
  const auto until = holds_until_ = world_.time().now() + hold_patience;
  note_renewal(lease_, node_, world_.age_us());
  const auto on_answer = [this, until, &at = host(), node = node_, which = sessions_,
                          asked_us = world_.age_us()](const auto& answer) {
    if (at.weather().sealed || which != sessions_)
      return;
    say(answer ? fmt::format("{} holds lease {}", at.name(), answer.value()) : "no lease: " + answer.fault().text);
    if (answer)
      on_held(answer.value(), node, asked_us);
    if (holds_until_ != until)
      return;
    holds_until_ = {};
    is_held_ = answer.has_value();
  };
  service.hold(key(), session(), traits_.timeout, hold_patience, on_answer);
}

void strategy_session::on_held(std::uint64_t number, std::size_t node, std::int64_t asked_us) {
  auto& lease = history_.leases[number];
  lease.timeout_us = std::chrono::microseconds{traits_.timeout}.count();
  lease.confirmed_us = std::max(lease.confirmed_us, asked_us);
  if (std::exchange(held_at_, node) != node && number == lease_)
    ++history_.teeth["lease_moved"];
  note_renewal(number, node, world_.age_us());
  if (number < lease_) // a late answer
    return;
  if (const auto before = std::exchange(lease_, number); before != 0 && before != number) {
    auto& old = history_.leases[before];
    old.is_kept = false;
    old.ended_us = std::min(old.ended_us, world_.age_us());
  }
  lease.is_kept = !is_dead_;
}

void strategy_session::note_renewal(std::uint64_t number, std::size_t node, std::int64_t at_us) {
  if (const auto found = history_.leases.find(number); found != history_.leases.end())
    found->second.renewed_us = found->second.last_at[node] = at_us;
}

void strategy_session::read_stream(control::strategy_service& service) {
  const auto stream = service.board()->stream();
  if (stream && !reader_) {
    const auto first = stream->snapshot(key());
    reader_.emplace(history_, session(), key(), first.stream, first.number);
  }
  if (reader_)
    reader_->read(stream, host().name(), world_.age_us());
}

void strategy_session::move() {
  node_ = (node_ + 1) % world_.computers().size();
  node_start_ = 0;
  is_held_ = false;
  holds_until_ = {};
}

void strategy_session::die() {
  if (std::exchange(is_dead_, true))
    return;
  say("it ends");
  if (lease_ != 0)
    history_.leases[lease_].is_kept = false;
  if (reader_)
    reader_->set_current(false);
}

void strategy_session::leave() {
  if (is_running() && is_held_ && host().node() != nullptr && !host().is_frozen(world_.time().now())) {
    host().node()->strategies().release(key(), session());
    history_.leases[lease_].is_released = true;
  }
  die();
}

void strategy_session::start() {
  if (!std::exchange(is_dead_, false))
    return;
  ++sessions_;
  lease_ = 0;
  hangs_until_ = {};
  reader_.reset();
  move();
}

} // namespace cafnode::chaos
