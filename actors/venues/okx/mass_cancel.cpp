#include "actors/venues/okx/mass_cancel.hpp"

#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/paged_list.hpp"
#include "actors/venues/rest/json_params.hpp"
#include "runtime/base/json_text.hpp"

#include <deque>
#include <memory>

namespace cafnode::okx {

namespace {

constexpr std::size_t batch_max = 20;
constexpr int slow_rounds_max = 10; // in a row, in which OKX takes none for its rate

/// Lives as long as one of its requests does.
class mass_cancel : public std::enable_shared_from_this<mass_cancel> {
public:
  mass_cancel(rest_client& rest, mass_cancel_handler done) : rest_{rest}, done_{std::move(done)} {}

  void start(std::string_view instrument) {
    read_orders(rest_, {.path = open_orders_path, .queries = {page_query(rest_.link(), instrument)}, .is_urgent = true},
                [self = shared_from_this()](const list_outcome<venues::order_report>& open) { self->on_listed(open); });
  }

private:
  void on_listed(const list_outcome<venues::order_report>& open) {
    failure_ = open.failure;
    if (!failure_ && open.unreadable != 0)
      fail("some open orders cannot be read");
    for (const auto& order : open.rows) {
      auto& named = left_.emplace_back(R"({"instId":)" + base::json_string(order.instrument));
      venues::rest::add_text(named, "ordId", order.order_id);
      named += '}';
    }
    go_on();
  }

  void go_on() {
    if (slow_rounds_ >= slow_rounds_max)
      fail("orders are left, and OKX refuses their cancels for its rate");
    if (left_.empty() || slow_rounds_ >= slow_rounds_max) {
      if (failure_ && count_ != 0)
        failure_->disposition = venues::disposition::unknown; // it has happened in part
      return done_(count_, std::move(failure_));
    }
    std::vector<std::string> batch;
    std::string body;
    for (; !left_.empty() && batch.size() < batch_max; left_.pop_front())
      body.append(body.empty() ? "[" : ",").append(batch.emplace_back(std::move(left_.front())));
    rest_.ask({.path = std::string{cancel_batch_path}, .body = body + ']', .is_urgent = true},
              [self = shared_from_this(), batch](const rest_outcome& answer) {
                const auto before = self->left_.size();
                self->count(batch, answer);
                self->slow_rounds_ = self->left_.size() - before == batch.size() ? self->slow_rounds_ + 1 : 0;
                self->go_on();
              });
  }

  /// Results come in the order of the batch.
  void count(const std::vector<std::string>& batch, const rest_outcome& answer) {
    std::vector<result_row> results;
    if (answer.failure && answer.failure->reason == venues::refusal_reason::over_budget)
      left_.insert(left_.end(), batch.begin(), batch.end());
    else if (answer.failure || !read_rows(*answer.result, results))
      failure_ = answer.failure ? *answer.failure : rest_.unreadable(cancel_batch_path, *answer.result);
    else if (results.size() != batch.size())
      return fail("the answer does not tell of each order");
    for (std::size_t i = 0; i < std::min(results.size(), batch.size()); ++i)
      count_one(batch[i], results[i]);
  }

  void count_one(const std::string& order, const result_row& result) {
    count_ += result.code == 0 ? 1 : 0;
    if (result.code == 0)
      return;
    auto refusal = failure_of(cancel_batch_path, result.code, result.message);
    if (refusal.reason == venues::refusal_reason::over_budget) {
      rest_.slow_down(cancel_batch_path);
      left_.push_back(order);
    } else if (refusal.disposition != venues::disposition::gone) {
      failure_ = std::move(refusal);
    }
  }

  void fail(const std::string& why) {
    failure_ = venues::request_failed{0, 0, venues::disposition::unknown, "cancel all: " + why};
  }

  rest_client& rest_;
  mass_cancel_handler done_;
  std::deque<std::string> left_; // as a batch names them
  std::int64_t count_ = 0;
  int slow_rounds_ = 0;
  std::optional<venues::request_failed> failure_;
};

} // namespace

void cancel_all_orders(rest_client& rest, std::string_view instrument, mass_cancel_handler done) {
  std::make_shared<mass_cancel>(rest, std::move(done))->start(instrument);
}

} // namespace cafnode::okx
