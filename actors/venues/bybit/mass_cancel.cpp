#include "actors/venues/bybit/mass_cancel.hpp"

#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/paged_list.hpp"

#include <memory>
#include <set>

namespace cafnode::bybit {

namespace {

constexpr std::string_view cancel_all_path = "/v5/order/cancel-all";
constexpr std::size_t cancelled_at_once = 500; // of derivatives; Bybit leaves the rest
constexpr int cancel_rounds_max = 100;

/// Lives as long as one of its requests does.
class mass_cancel : public std::enable_shared_from_this<mass_cancel> {
public:
  mass_cancel(rest_client& rest, mass_cancel_handler done) : rest_{rest}, done_{std::move(done)} {}

  void start(std::string_view instrument) {
    const auto& link = rest_.link();
    const auto& coins = link.config().own.bybit.settle_coins;
    if (!instrument.empty() || link.category() == venues::bybit_category::spot)
      return cancel(instrument.empty() ? "" : "symbol", instrument);
    if (link.category() == venues::bybit_category::linear && !coins.empty()) {
      for (const auto& coin : coins)
        cancel("settleCoin", coin);
      return;
    }
    // Each inverse contract settles in a coin of its own: the open orders say which are needed.
    read_list<venues::order_report>(
        rest_, {.path = "/v5/order/realtime", .queries = queries_for(link, {}, "limit=50"), .is_urgent = true},
        [self = shared_from_this()](const list_outcome<venues::order_report>& open) { self->on_listed(open); });
  }

private:
  void on_listed(const list_outcome<venues::order_report>& open) {
    failure_ = open.failure;
    if (!failure_ && open.unreadable != 0)
      fail("some open orders cannot be read");
    std::set<std::string> symbols;
    for (const auto& order : open.rows)
      symbols.insert(order.instrument);
    for (const auto& symbol : symbols)
      cancel("symbol", symbol);
    finish_if_done();
  }

  void cancel(std::string_view key, std::string_view value) {
    ask(write_cancel_all(rest_.link().category(), key, value), 1);
  }

  void ask(const std::string& body, int round) {
    ++waiting_;
    rest_.ask({.path = std::string{cancel_all_path}, .body = body, .is_urgent = true},
              [self = shared_from_this(), body, round](const rest_outcome& answer) {
                --self->waiting_;
                const bool has_more = self->count(answer);
                if (has_more && round < cancel_rounds_max)
                  self->ask(body, round + 1);
                else if (has_more)
                  self->fail("orders are left after " + std::to_string(round) + " requests");
                self->finish_if_done();
              });
  }

  /// Whether orders may be left.
  bool count(const rest_outcome& answer) {
    if (answer.limits.remaining)
      rest_.link().out().emit(
          venues::rate_reported{venues::endpoint_cancel_all, {}, answer.limits.limit, *answer.limits.remaining});
    page<cancelled_row> found;
    if (answer.failure || !read_page(*answer.result, found)) {
      failure_ = answer.failure ? *answer.failure : rest_.unreadable(cancel_all_path, *answer.result);
      return false;
    }
    if (found.success == "0")
      fail("Bybit says that it failed");
    const auto cancelled = found.rows.size() + found.unreadable;
    count_ += static_cast<std::int64_t>(cancelled);
    return cancelled >= cancelled_at_once;
  }

  void fail(const std::string& why) {
    failure_ = venues::request_failed{0, 0, venues::disposition::unknown, std::string{cancel_all_path} + ": " + why};
  }

  void finish_if_done() {
    if (waiting_ != 0)
      return;
    if (failure_ && count_ != 0)
      failure_->disposition = venues::disposition::unknown; // it has happened in part
    done_(count_, std::move(failure_));
  }

  rest_client& rest_;
  mass_cancel_handler done_;
  std::size_t waiting_ = 0;
  std::int64_t count_ = 0;
  std::optional<venues::request_failed> failure_;
};

} // namespace

void cancel_all_orders(rest_client& rest, std::string_view instrument, mass_cancel_handler done) {
  std::make_shared<mass_cancel>(rest, std::move(done))->start(instrument);
}

} // namespace cafnode::bybit
