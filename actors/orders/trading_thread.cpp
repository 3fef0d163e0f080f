#include "actors/orders/trading_thread.hpp"

#include <atomic>
#include <deque>
#include <future>
#include <memory>
#include <utility>

namespace cafnode::orders {

namespace {

/// The queue needs no bound of its own: each caller waits for its work, or limits its open requests.
struct work_queue {
  std::function<void()> wake;
  std::deque<std::function<void()>> waiting{};
};

struct process_binding {
  std::mutex mutex;                        // also of the queues
  std::atomic<work_queue*> queue{nullptr}; // of the thread that was bound last; null: none runs
};

constinit process_binding binding;
constinit thread_local work_queue* own_queue = nullptr;
constinit thread_local int private_scopes = 0;

std::function<void()> take_posted_work(bool unbinds_if_empty) {
  const std::lock_guard guard{binding.mutex};
  if (own_queue->waiting.empty()) {
    if (unbinds_if_empty && binding.queue == own_queue)
      binding.queue = nullptr;
    return {};
  }
  auto work = std::move(own_queue->waiting.front());
  own_queue->waiting.pop_front();
  if (!own_queue->waiting.empty() && !unbinds_if_empty)
    own_queue->wake();
  return work;
}

/// Ends with its thread, and first does what waits, so that no caller waits for ever.
class thread_binding {
public:
  explicit thread_binding(std::function<void()> wake) : queue_{std::move(wake)} {
    const std::lock_guard guard{binding.mutex};
    binding.queue = own_queue = &queue_;
  }

  thread_binding(const thread_binding&) = delete;
  thread_binding& operator=(const thread_binding&) = delete;

  ~thread_binding() {
    while (const auto work = take_posted_work(true))
      work();
    own_queue = nullptr;
  }

private:
  work_queue queue_;
};

} // namespace

void bind_trading_thread(std::function<void()> wake) {
  thread_local const thread_binding bound{std::move(wake)};
}

/// One piece of work for each wake-up, so that the thread reads its sockets in between.
void run_posted_work() {
  if (const auto work = take_posted_work(false))
    work();
}

bool is_trading_thread() noexcept {
  return own_queue != nullptr || binding.queue == nullptr || private_scopes != 0;
}

private_state_scope::private_state_scope() noexcept {
  ++private_scopes;
}

private_state_scope::~private_state_scope() {
  --private_scopes;
}

void post_to_trading_thread(std::function<void()> work) {
  if (!is_trading_thread()) {
    const std::lock_guard guard{binding.mutex};
    if (auto* queue = binding.queue.load()) {
      queue->waiting.push_back(std::move(work));
      if (queue->waiting.size() == 1)
        queue->wake();
      return;
    }
  }
  work();
}

void wait_for_trading_thread(const std::function<void()>& work) {
  const auto task = std::make_shared<std::packaged_task<void()>>(std::cref(work));
  auto done = task->get_future();
  post_to_trading_thread([task] { (*task)(); });
  done.get();
}

std::unique_lock<std::mutex> lock_on_other_threads(std::mutex& mutex) {
  return own_queue != nullptr ? std::unique_lock<std::mutex>{} : std::unique_lock{mutex};
}

} // namespace cafnode::orders
