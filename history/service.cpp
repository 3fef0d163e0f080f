#include "history/service.hpp"

#include <algorithm>
#include <pthread.h>
#include <utility>

namespace cafnode::history {

namespace {

constexpr std::chrono::seconds catch_up_max{1}; // then a query gets the rows so far, and a gap

} // namespace

void service::start(recorder_inputs inputs, peer_access peers) {
  worker_ = std::jthread{[this, inputs = std::move(inputs), peers = std::move(peers)](const std::stop_token& stop) {
    pthread_setname_np(pthread_self(), "history");
    recorder file{inputs};
    run(stop, file, peers);
  }};
}

void service::stop() {
  worker_ = {};
  std::unique_lock guard{mutex_};
  is_stopped_ = true;
  const auto unanswered = std::exchange(queries_, {});
  guard.unlock();
  for (const auto& waiting : unanswered)
    waiting.done(base::failure{std::string{"the node is stopping"}});
}

bool service::read(query wanted, on_page done, std::string key) {
  const std::lock_guard guard{mutex_};
  if (is_stopped_ || queries_.size() >= queries_max ||
      static_cast<std::size_t>(std::ranges::count(queries_, key, &waiting_query::key)) >= queries_of_key_max)
    return false;
  queries_.push_back({std::move(wanted), std::move(done), std::move(key)});
  changed_.notify_one();
  return true;
}

std::shared_ptr<const summary> service::summarized() const {
  const std::lock_guard guard{mutex_};
  return summary_;
}

void service::run(const std::stop_token& stop, recorder& file, const peer_access& peers) {
  for (bool has_more = true; !stop.stop_requested();) {
    std::unique_lock guard{mutex_};
    if (!has_more)
      changed_.wait_for(guard, stop, step_every, [this] { return has_answer_ || !queries_.empty(); });
    const bool has_answer = std::exchange(has_answer_, false);
    const auto answer = std::exchange(answer_, std::nullopt);
    std::optional<waiting_query> asked;
    if (!queries_.empty()) {
      asked = std::move(queries_.front());
      queries_.pop_front();
    }
    const auto shown = summary_;
    guard.unlock();
    file.expire_before(expired_before_(file));
    if (has_answer)
      file.on_answer(answer, clock_.now());
    has_more = file.step(clock_.now());
    const auto has_time = [this, until = clock_.now().steady + catch_up_max] { return clock_.now().steady < until; };
    auto page = asked ? std::optional{file.read(asked->wanted, clock_.now(), has_time)} : std::nullopt;
    if (*shown != file.summarized()) {
      auto changed = std::make_shared<const summary>(file.summarized());
      guard.lock();
      summary_.swap(changed);
      guard.unlock();
    }
    if (asked && page)
      asked->done(std::move(*page));
    ask_peer(file, peers);
  }
}

void service::ask_peer(recorder& file, const peer_access& peers) {
  const auto request = peers.ask ? file.next_request(peers.heard(), clock_.now()) : std::nullopt;
  if (!request)
    return;
  peers.ask(*request, [weak = weak_from_this()](std::optional<batch> page) {
    if (const auto self = weak.lock()) {
      const std::lock_guard guard{self->mutex_};
      self->has_answer_ = true;
      self->answer_ = std::move(page);
      self->changed_.notify_one();
    }
  });
}

} // namespace cafnode::history
