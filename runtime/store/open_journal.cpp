#include "runtime/store/open_journal.hpp"

#include "runtime/base/deferred_work.hpp"
#include "runtime/store/disk_folder.hpp"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <pthread.h>
#include <random>
#include <thread>
#include <utility>

namespace cafnode::store {

namespace {

constexpr std::chrono::seconds tidy_every{1};

/// Counts what there is to do, and lets one thread wait for more.
class work_signal {
public:
  void raise() noexcept {
    raised_.fetch_add(1, std::memory_order_release);
    raised_.notify_one();
  }

  [[nodiscard]] std::uint32_t seen() const noexcept { return raised_.load(std::memory_order_acquire); }

  void wait_beyond(std::uint32_t seen) const noexcept { raised_.wait(seen, std::memory_order_acquire); }

private:
  std::atomic<std::uint32_t> raised_{0};
};

class threaded_journal final : public journal {
public:
  threaded_journal(std::unique_ptr<log_journal> core, std::shared_ptr<work_signal> work)
      : core_{std::move(core)}, work_{std::move(work)}, writer_{[this] { write(); }}, keeper_{[this] { keep(); }} {
    pthread_setname_np(writer_.native_handle(), "journal");
    pthread_setname_np(keeper_.native_handle(), "journal-keeper");
  }

  ~threaded_journal() override {
    {
      const std::lock_guard held{mutex_};
      ends_ = true;
    }
    work_->raise();
    ending_.notify_one();
    writer_.join();
    keeper_.join();
    core_->finish();
  }

  std::uint64_t append(std::string_view record) override { return core_->append(record); }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return core_->synced(); }

  void when_synced(std::uint64_t number, std::function<void()> reached) override {
    core_->when_synced(number, std::move(reached));
    work_->raise(); // the thread that has appended may still be holding that back
  }

  [[nodiscard]] std::string trouble() const override { return core_->trouble(); }

  [[nodiscard]] std::optional<fault> replay(digest& into) {
    const std::lock_guard held{tidying_};
    core_->tidy_up(); // syncs what nobody has waited for
    return core_->replay(into);
  }

private:
  void tidy_up() {
    const std::lock_guard held{tidying_};
    core_->tidy_up();
  }

  void write() {
    for (;;) {
      const auto seen = work_->seen();
      if (core_->write_out())
        continue;
      if (ends_)
        return;
      work_->wait_beyond(seen);
    }
  }

  void keep() {
    std::unique_lock held{mutex_};
    while (!ending_.wait_for(held, tidy_every, [this] { return ends_.load(); })) {
      held.unlock();
      work_->raise(); // for a thread that has appended and then hung
      tidy_up();
      held.lock();
    }
  }

  std::unique_ptr<log_journal> core_;
  std::shared_ptr<work_signal> work_;
  std::atomic<bool> ends_{false};
  std::mutex tidying_;
  std::mutex mutex_; // of the end
  std::condition_variable ending_;
  std::thread writer_;
  std::thread keeper_;
};

} // namespace

result<std::unique_ptr<journal>> open_journal(const std::string& folder, journal_options options, digest& start,
                                              digest_maker maker, std::function<void(std::string_view)> tell) {
  auto where = open_folder(folder);
  if (!where)
    return base::failure{where.fault()};
  std::random_device chance;
  options.log.seed = (std::uint64_t{chance()} << 32U) | chance();
  auto work = std::make_shared<work_signal>();
  auto core = log_journal::open(std::move(where).value(), options, start, std::move(maker),
                                {[work] { base::deferred_work::defer([work] { work->raise(); }); }, std::move(tell)});
  if (!core)
    return base::failure{core.fault()};
  return std::unique_ptr<journal>{std::make_unique<threaded_journal>(std::move(core).value(), std::move(work))};
}

std::optional<fault> replay_journal(journal& opened, digest& into) {
  auto* threaded = dynamic_cast<threaded_journal*>(&opened);
  return threaded != nullptr ? threaded->replay(into) : fault{"this journal is not on a disk", {}};
}

std::optional<fault> create_journal(const std::string& folder, journal_options options, const digest& content) {
  struct nothing final : digest {
    void recall(std::string_view) override {}

    void apply(std::uint64_t, std::string_view) override {}

    void write(const std::function<void(std::string_view)>&) const override {}
  } empty;

  {
    // A snapshot stands for records, so there has to be one.
    const auto opened = open_journal(
        folder, options, empty, [] { return std::make_unique<nothing>(); }, [](std::string_view) {});
    if (!opened)
      return opened.fault();
    if (auto trouble = opened.value()->trouble(); !trouble.empty())
      return fault{std::move(trouble), {}};
    if (opened.value()->append("-") != 1)
      return fault{folder + " has a journal already", {}, true};
  }
  const auto where = open_folder(folder);
  if (!where)
    return where.fault();
  const auto written = write_snapshot(*where.value(), 1, std::random_device{}(), content);
  return written ? std::nullopt : std::optional{written.fault()};
}

} // namespace cafnode::store
