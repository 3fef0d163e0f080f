#include "actors/session/client_path.hpp"

#include "actors/egress/board.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace cafnode::session {

namespace {

constexpr std::uint32_t replacements_max = 3; // then the supervisor's back-off applies

/// Whether a move would cancel orders, since they are to end with their session.
bool ends_orders(const session_context& context) {
  return context.orders->read([](const auto& book) {
    return std::ranges::any_of(
        book.live(), [](const auto& each) { return each.second.asked.after_loss == orders::after_loss::cancel; });
  });
}

/// The instrument list needs a socket of its own and no login. Where connections fill their address, it would wait
/// there for ever, so it takes a place at another proxy while it is read.
std::shared_ptr<egress::way> way_for_reader(const connection_sockets& sockets,
                                            const std::shared_ptr<egress::way>& own) {
  const auto wanted = sockets.wanted();
  const auto& exchange = wanted->exchange->name;
  const auto view = sockets.board()->view();
  const auto is_full = [&](const egress::route_view& each) {
    return each.id == own->proxy_id() && each.exchange == exchange && each.state != egress::proxy_state::banned &&
           each.state != egress::proxy_state::refused &&
           (each.sockets >= each.sockets_max || each.budget_used_permille >= 1000);
  };
  if (std::ranges::none_of(view.routes, is_full))
    return own;
  auto found = sockets.board()->acquire(
      {wanted->name + "/instruments", exchange, own->group(), {}, egress::purpose::other, false, true});
  return found ? std::move(found).value() : own;
}

} // namespace

std::string client_path::wanted_group() const {
  return context_.outside.sockets ? context_.outside.sockets->group() : "";
}

bool client_path::is_outdated() const {
  return wanted_group() != (way_ ? way_->group() : "");
}

bool client_path::may_change() const {
  return way_ || is_outdated();
}

/// A wait here has no deadline, so it is no failure and adds nothing to the back-off.
std::optional<egress::no_way> client_path::acquire() {
  if (auto lacks = acquire_open_way())
    return lacks;
  auto waits = way_ ? way_->ask_turn() : std::nullopt;
  if (waits && !way_->is_worth_waiting_for())
    way_.reset();
  return waits;
}

std::optional<egress::no_way> client_path::acquire_open_way() {
  if (auto lacks = acquire_way())
    return lacks;
  const auto guard = guard_on(way_);
  auto held = guard.hindrance();
  if (held && !guard.is_banned())
    way_.reset(); // another proxy may have dials left
  return held;
}

std::optional<egress::no_way> client_path::acquire_way() {
  if (context_.next_way) {
    way_ = std::exchange(context_.next_way, nullptr);
    way_->took_over();
  }
  if (!is_outdated())
    return std::nullopt;
  way_.reset();
  auto group = wanted_group();
  if (group.empty())
    return std::nullopt;
  auto found = context_.outside.sockets->acquire(std::move(group));
  if (found)
    way_ = std::move(found).value();
  else if (!CAFNODE_MUTANT(egress_falls_back_to_direct))
    return std::move(found).fault();
  return std::nullopt;
}

bool client_path::replace() {
  if (!way_ || ++replacements_ > replacements_max)
    return false;
  const auto failed = std::exchange(way_, nullptr)->proxy_id();
  return !acquire_open_way() && way_ && way_->proxy_id() != failed;
}

bool client_path::find_next(bool is_live) {
  next_.reset();
  if (!is_outdated()) {
    const bool needs_queries = context_.config.has_orders && (!is_live || context_.orders->book().doubt_count() != 0);
    auto successor = way_ ? way_->successor(needs_queries) : nullptr;
    // The guard may have marked a proxy without a dial to spare, which the next choice passes over.
    for (std::uint32_t tries = 0;
         tries < replacements_max && successor && !ends_orders(context_) && guard_on(successor).hindrance(); ++tries) {
      successor.reset();
      successor = way_->successor(needs_queries);
    }
    if (successor)
      next_ = std::move(successor);
  } else if (auto group = wanted_group(); group.empty()) {
    next_ = nullptr;
  } else if (auto found = context_.outside.sockets->acquire(std::move(group))) {
    next_ = std::move(found).value();
  }
  const bool cancels = next_ && ends_orders(context_);
  if (way_)
    way_->set_waits_for_orders(cancels && !CAFNODE_MUTANT(egress_drain_untold));
  if (next_ && ((cancels && !CAFNODE_MUTANT(egress_drain_cancels_orders) && !(way_ && way_->is_failing())) ||
                guard_on(*next_).hindrance()))
    next_.reset();
  return next_.has_value();
}

void client_path::take_next() {
  way_ = *std::exchange(next_, std::nullopt);
  if (way_)
    way_->took_over();
}

void client_path::leave_next() {
  context_.next_way = *std::exchange(next_, std::nullopt);
}

void client_path::release() {
  way_.reset();
  next_.reset();
}

egress::address_guard client_path::guard_on(const std::shared_ptr<egress::way>& way, bool is_poll) const {
  const auto& sockets = context_.outside.sockets;
  if (!sockets)
    return {};
  return {sockets->board(), *sockets->wanted()->exchange, way,
          context_.config.has_orders && !is_poll ? egress::purpose::orders : egress::purpose::other};
}

link_maker client_path::guarded(link_maker make) {
  auto guard = guard_on(nullptr);
  if (!guard.is_active() || !make)
    return make;
  return [guard = std::move(guard), after = timers_.lend(), make = std::move(make)](const venues::lane_spec& lane,
                                                                                    net::ws_link_handler& handler) {
    return guard.link(
        after, [&](net::ws_link_handler& inner) { return make(lane, inner); }, handler);
  };
}

link_maker client_path::links_on(const std::shared_ptr<egress::way>& way) {
  if (!way)
    return guarded(context_.outside.make_link);
  return std::bind_front(&connection_sockets::link, context_.outside.sockets,
                         socket_path{way, timers_.lend(), guard_on(way)});
}

link_maker client_path::reader_links() {
  if (!way_)
    return guarded(context_.outside.make_reader_link);
  return [this, own = way_](const venues::lane_spec& lane, net::ws_link_handler& handler) {
    const auto& sockets = context_.outside.sockets;
    const auto way = way_for_reader(*sockets, own);
    return sockets->reader_link({way, timers_.lend(), guard_on(way)}, lane, handler);
  };
}

call_maker client_path::poll_calls() {
  return calls_on(way_, false, true);
}

call_maker client_path::calls_on(const std::shared_ptr<egress::way>& way, bool is_reader, bool is_poll) {
  const auto& sockets = context_.outside.sockets;
  auto guard = guard_on(way, is_poll);
  socket_path path{way};
  if (way)
    path.reserve_socket = [way] { return way->reserve_socket(); };
  call_maker make = context_.outside.make_call;
  if (sockets && (way || is_reader))
    make = std::bind_front(is_reader ? &connection_sockets::reader_call : &connection_sockets::call, sockets,
                           std::move(path));
  if (!guard.is_active() || !make)
    return make;
  return [guard = std::move(guard), after = timers_.lend(),
          make = std::move(make)](const venues::http_request& request, std::function<bool()> may_write,
                                  egress::address_guard::on_outcome done) {
    return guard.ask(after, std::bind_front(make, request), std::move(may_write), std::move(done), request.weight,
                     request.is_urgent);
  };
}

} // namespace cafnode::session
