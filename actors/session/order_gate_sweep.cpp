// Orders that left ahead of their records, on a node that was lost before it had committed them. Only two kinds matter:
// those that rest, and those that have traded.
#include "actors/session/asked_again.hpp"
#include "actors/session/order_gate.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

namespace cafnode::session {

namespace {

constexpr std::int64_t set_back_max_ms = 60'000; // the exchange's clock, while the block was reckoned by the old one

} // namespace

/// The open orders once none can come any more; then, when what was not among them shows there, the trades.
void order_gate::sweep() {
  const auto& tenure = context_->outside.tenure;
  if (!tenure || tenure->is_swept || !allowed_ || sweep_.token != 0)
    return;
  const auto& block = tenure->unswept;
  tenure->is_swept = sweep_.instruments == block.instruments.size() || CAFNODE_MUTANT(block_unswept);
  if (tenure->is_swept)
    return;
  const auto at = now();
  const auto credits = context_->config.query_credits;
  const auto due_ms = std::max(block.until_ms, sweep_.listed_ms) + context_->config.care.proof.lag_max_ms;
  const std::chrono::milliseconds early{due_ms - context_->exchange.ms(at)};
  if (early.count() > 0 || policy_.admit_query(credits, at.steady) != gate_verdict::pass) {
    sweep_.timer = after(early.count() > 0 ? early : policy_.query_wait(credits, at.steady), [this] { sweep(); });
    return;
  }
  orders::question asked;
  if (sweep_.listed_ms != 0) {
    asked.kind = orders::question_kind::fills_since;
    asked.instrument = block.instruments[sweep_.instruments];
    asked.since_ms = std::max(block.from_ms - set_back_max_ms, sweep_.trades_from_ms);
  }
  sweep_.token = next_token();
  process::tell(*this, context_->client, order_command{sweep_.token, std::move(asked)});
}

void order_gate::on_swept(const order_news& news) {
  sweep_.token = 0;
  const auto before = std::tuple{sweep_.listed_ms, sweep_.instruments, sweep_.trades_from_ms};
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  // An instrument that the exchange does not have any more.
  bool is_through = failed != nullptr && sweep_.listed_ms != 0 && failed->disposition == venues::disposition::reject;
  if (const auto* open = std::get_if<venues::orders_listed>(&news.what)) {
    for (const auto& each : open->orders)
      learn(each, "query", open->exchange_ms);
    sweep_.listed_ms = open->unreadable == 0 ? context_->exchange.ms(now()) : 0;
  } else if (const auto* page = std::get_if<venues::fills_listed>(&news.what);
             page != nullptr && page->unreadable == 0) {
    for (const auto& each : page->fills)
      learn(each);
    is_through = !page->has_more || page->fills.empty();
    sweep_.trades_from_ms = is_through ? 0 : page->fills.back().at_ms;
  }
  sweep_.instruments += is_through ? 1 : 0;
  const bool got_on = before != std::tuple{sweep_.listed_ms, sweep_.instruments, sweep_.trades_from_ms};
  sweep_.timer = after(std::chrono::seconds{got_on ? 0 : 1}, [this] { sweep(); });
}

/// Its user never had an answer, and asks again, or cancels: then `wanted` has no instrument. False: the exchange has
/// something else under this id, which is left for whoever asks for that.
bool order_gate::name_stray(const place_order& wanted) {
  const auto stray = book().find_unnamed(wanted.id);
  if (!stray || book().number_of_id(wanted.id) != 0 || CAFNODE_MUTANT(stray_unnamed))
    return true;
  const auto& is = stray->latest().report;
  // Of one that only its trades tell of, less is known; and an exchange cuts what is reduce-only, and moves what is
  // post-only.
  const bool fits =
      is.instrument == wanted.instrument && is.side == wanted.side &&
      (is.amount.is_zero() || (is.kind == wanted.kind && (is.amount == wanted.amount || wanted.reduce_only) &&
                               (is.price == wanted.price || wanted.post_only || is.kind != venues::order_kind::limit)));
  if (!fits && !wanted.instrument.empty())
    return false;
  apply(orders::command::named{stray->number, wanted.id, fits ? terms_of(wanted) : stray->asked});
  errand_timer_ = after({}, [this] { attend(); }); // once the request has had its say
  return true;
}

/// The log of a pool remembers fewer orders than an exchange lists: what it has let go of is not counted anew. What it
/// has never had came after all that it has planned, since nothing is planned before the sweep is over.
bool order_gate::is_bygone(const std::string& label) const {
  const auto& tenure = context_->outside.tenure;
  if (!tenure || book().find_attempt(label) != nullptr || !book().has_forgotten(label))
    return false;
  return tenure->is_swept || book().labels().read(label)->intent <= tenure->planned;
}

} // namespace cafnode::session
