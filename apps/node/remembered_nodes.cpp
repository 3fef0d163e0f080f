#include "apps/node/remembered_nodes.hpp"

#include "runtime/observe/log.hpp"
#include "runtime/store/disk_folder.hpp"

#include <condition_variable>
#include <fstream>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace cafnode::node {

namespace {

const observe::channel log{"cluster"};
constexpr std::size_t addresses_max = 1000;

} // namespace

/// A sync can take long, and the caller is the actor that watches the other nodes.
class remembered_nodes::writer {
public:
  explicit writer(std::string path)
      : path_{std::move(path)}, thread_{[this](const std::stop_token& stop) { run(stop); }} {}

  void submit(std::string text) {
    const std::lock_guard guard{mutex_};
    pending_ = std::move(text);
    changed_.notify_one();
  }

private:
  void run(const std::stop_token& stop) {
    std::unique_lock guard{mutex_};
    while (changed_.wait(guard, stop, [this] { return pending_.has_value(); })) {
      const auto text = std::exchange(pending_, std::nullopt).value_or("");
      guard.unlock();
      if (const auto written = store::replace_file(path_, text); !written)
        log.warn("the addresses of the other nodes could not be saved",
                 {observe::kv("file", path_), observe::kv("err", std::generic_category().message(written.fault()))});
      guard.lock();
    }
  }

  const std::string path_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::optional<std::string> pending_;
  std::jthread thread_; // last: it uses all of the above
};

remembered_nodes::remembered_nodes(std::string state_folder)
    : folder_{std::move(state_folder)}, writer_{std::make_shared<writer>(folder_ + "/nodes")} {}

std::vector<std::string> remembered_nodes::read() const {
  std::vector<std::string> addresses;
  std::ifstream file{folder_ + "/nodes"};
  for (std::string line; addresses.size() < addresses_max && std::getline(file, line);)
    if (!line.empty() && line.size() <= 253)
      addresses.push_back(line);
  return addresses;
}

void remembered_nodes::write(const std::vector<std::string>& addresses) const {
  std::string text;
  for (const auto& each : addresses)
    text.append(each).push_back('\n');
  writer_->submit(std::move(text));
}

} // namespace cafnode::node
