#include "trading/pools/bulk_canceller.hpp"

#include "actors/risk/order_check.hpp"

namespace cafnode::pool {

namespace {

/// Writes entries that each cancel a batch's worth of the oldest matching orders. The entry of the whole request
/// follows them, and finds fewer than that left.
void push_slices(keeper_context& at, const command::cancel_matching& whole) {
  std::size_t in_slice = 0;
  command::cancel_matching slice{whole.filter, {}};
  for (const auto& [connection, last_intent] : whole.ranges) {
    for (const auto* order : at.picture.state.ledger(connection)->book().live_of(whole.filter.key)) {
      if (order->number > last_intent || !order->is_wanted || !whole.filter.matches(*order) ||
          ++in_slice < outbox::batch_commands)
        continue;
      slice.ranges.push_back({connection, order->number});
      at.out.push(slice);
      at.out.end_batch();
      slice.ranges.clear();
      in_slice = 0;
    }
    slice.ranges.push_back({connection, last_intent});
  }
}

} // namespace

bulk_canceller::~bulk_canceller() {
  for (const auto& [command, each] : jobs_)
    each.done(answer_of(request_end::unknown, "the pools of this node have stopped"));
}

void bulk_canceller::ask(const bulk_cancel_request& wanted, on_answer done) {
  if (const auto fenced = risk::check_fence(at_.tables().rules, wanted.filter.holder))
    return done(answer_of(request_end::unavailable, fenced->reason, fenced->text));
  const auto singles = std::make_shared<std::size_t>(0);
  const auto cancel_one = [&](const std::string& target, const std::string& name) {
    ++*singles;
    router_.ask_own({target, session::cancel_order{name}, wanted.until}, {},
                    [singles, post = at_.post](const order_outcome&) {
                      if (--*singles == 0)
                        post({});
                    });
  };
  command::cancel_matching entry{wanted.filter, {}};
  for (const auto& name : wanted.connections)
    if (const auto* row = row_of(at_.tables().connections, name))
      entry.ranges.push_back({name, row->planned});
  for (const auto& [pool, id] : router_.overtaken_by(wanted))
    cancel_one(pool, id);
  const auto is_meant = [&filter = wanted.filter](const std::string&, const orders::intent& order) {
    const bool is_spared = orders::may_be_successors(order, filter.holder);
    return filter.matches(order) && !is_spared ? std::optional{std::string{}} : std::nullopt;
  };
  if (!wanted.connections.empty())
    relay_.withdraw_where(is_meant, wanted.connections, wanted.filter.key);
  push_slices(at_, entry);
  // Whoever reads its own entry knows every order that was acknowledged before.
  const auto command = at_.out.push(std::move(entry));
  if (job one{std::move(done), wanted.until, singles}; !give_answer(command, one))
    jobs_.emplace(command, std::move(one));
}

bool bulk_canceller::give_answer(std::uint64_t command, const job& one) const {
  const bool is_done = at_.out.committed() >= command && *one.singles == 0;
  if (!is_done && at_.has_lease() && at_.now() < one.until)
    return false;
  one.done(is_done ? as_done() : answer_of(request_end::unknown, "the cluster's log has not taken the cancel"));
  return true;
}

void bulk_canceller::settle() {
  for (auto at = jobs_.begin(); at != jobs_.end() && at->first <= at_.out.committed();)
    at = give_answer(at->first, at->second) ? jobs_.erase(at) : std::next(at);
}

void bulk_canceller::review() {
  std::erase_if(jobs_, [this](const auto& each) { return give_answer(each.first, each.second); });
}

} // namespace cafnode::pool
