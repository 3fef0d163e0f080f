#pragma once

#include "sim/dialects/common/requests.hpp"

#include <memory>
#include <optional>

namespace cafnode::sim {

/// The way from an exchange's gateway, which answers "taken", to its engine. `Row` is an order in the venue's words.
template<class Row>
class order_pipeline {
public:
  static constexpr std::size_t followers_max = 64;

  /// An order between gateway and engine. The task that will place it owns it.
  struct in_flight {
    Row row;
    std::vector<std::function<void()>> followers{}; // edits and cancels that wait for it
    bool has_arrived = false;
  };

  /// `delay_max_ms` is a setting, read at each request. `publish` sends what the engine has done.
  order_pipeline(host_services& host, const std::int64_t& delay_max_ms, std::function<void()> publish)
      : host_{host}, delay_max_ms_{delay_max_ms}, publish_{std::move(publish)} {}

  /// The engine's work for a new order: `place`, then the requests that waited for it.
  [[nodiscard]] std::function<void()> enter(const std::string& account, Row row,
                                            std::function<void(const Row&)> place) {
    const auto taken = std::make_shared<in_flight>(in_flight{std::move(row)});
    queues_[account].orders.push_back(taken);
    return [this, taken, place = std::move(place)] {
      taken->has_arrived = true;
      place(taken->row);
      for (const auto& follower : std::exchange(taken->followers, {})) {
        publish_();
        follower();
      }
    };
  }

  /// `work`, made to wait for an order if that is still under way.
  [[nodiscard]] static std::function<void()> behind(std::weak_ptr<in_flight> before, std::function<void()> work) {
    return [before = std::move(before), work = std::move(work)] {
      const auto taken = before.lock();
      if (!taken || taken->has_arrived)
        work();
      else if (taken->followers.size() < followers_max)
        taken->followers.push_back(work);
    };
  }

  [[nodiscard]] std::vector<std::shared_ptr<in_flight>> under_way(const std::string& account) {
    std::vector<std::shared_ptr<in_flight>> all;
    auto& orders = queues_[account].orders;
    std::erase_if(orders, [](const auto& each) { return each.expired() || each.lock()->has_arrived; });
    for (const auto& each : orders)
      all.push_back(each.lock());
    return all;
  }

  /// Whether the engine has done all that has reached it.
  [[nodiscard]] bool is_idle(const std::string& account) { return queues_[account].waiting == 0; }

  /// As `pass_to_engine`, with the engine's delay after the answer.
  void pass_on(const request_tag& tag, order_steps steps) {
    const auto is_answered = std::make_shared<bool>(false);
    for (auto* answer : {&steps.answer_taken, &steps.answer_unknown})
      *answer = [is_answered, send = std::move(*answer)] {
        *is_answered = true;
        send();
      };
    for (auto* step : {&steps.execute, &steps.fail_late})
      if (*step)
        *step = [this, account = tag.account, is_answered, work = std::move(*step)] {
          run_in_turn(account, !*is_answered, work);
        };
    pass_to_engine(host_, tag, std::move(steps));
  }

private:
  struct account_queue {
    std::vector<std::weak_ptr<in_flight>> orders;
    base::time_point last_due{};
    std::size_t waiting = 0;
  };

  /// The engine takes an account's requests in the order in which they reach it.
  void run_in_turn(const std::string& account, bool at_once, std::function<void()> work) {
    account_queue& queue = queues_[account];
    const base::time_point now = host_.now().steady;
    const std::chrono::microseconds delay{at_once ? 0 : host_.chance.between(0, delay_max_ms_ * 1'000)};
    auto task = [this, &queue, work = std::move(work)] {
      --queue.waiting;
      work();
      publish_();
    };
    if (++queue.waiting == 1 && delay.count() == 0)
      return task();
    queue.last_due = std::max(queue.last_due, now + delay);
    host_.at(queue.last_due, std::move(task));
  }

  host_services& host_;
  const std::int64_t& delay_max_ms_;
  std::function<void()> publish_;
  std::map<std::string, account_queue> queues_;
};

/// For an answer that tells what the engine did. Sets `steps.answer_taken`, and gives the sink for the engine's
/// outcome. The answer is sent when the engine has acted and the host lets it go, in whichever order these come.
template<class Reply>
[[nodiscard]] std::function<void(const Reply&)> answer_after_engine(order_steps& steps,
                                                                    const std::function<void(const Reply&)>& send) {
  struct pending_answer {
    std::optional<Reply> outcome{};
    bool is_due = false;
  };

  const auto pending = std::make_shared<pending_answer>();
  steps.answer_taken = [pending, send] {
    pending->is_due = true;
    if (pending->outcome)
      send(*pending->outcome);
  };
  return [pending, send](const Reply& reply) {
    if (pending->is_due)
      send(reply);
    else
      pending->outcome = reply;
  };
}

} // namespace cafnode::sim
