#include "apps/ctl/program/output_tail.hpp"

#include "runtime/terminal/text.hpp"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <mutex>
#include <ranges>
#include <thread>
#include <unistd.h>

namespace cafnode::ctl {

struct output_tail::state {
  std::mutex mutex;
  std::condition_variable ended;
  std::string text; // twice the tail, so that no cut goes through a secret in the tail
  bool has_ended = false;

  void copy_from(int descriptor) {
    std::array<char, 65'536> chunk{};
    for (ssize_t count = 0; (count = TEMP_FAILURE_RETRY(::read(descriptor, chunk.data(), chunk.size()))) > 0;) {
      std::string_view rest{chunk.data(), static_cast<std::size_t>(count)};
      keep(rest);
      for (ssize_t written = 0;
           !rest.empty() && (written = TEMP_FAILURE_RETRY(::write(STDOUT_FILENO, rest.data(), rest.size()))) > 0;)
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    ::close(descriptor);
    const std::lock_guard lock{mutex};
    has_ended = true;
    ended.notify_all();
  }

  void keep(std::string_view more) {
    const std::lock_guard lock{mutex};
    text.append(more);
    text.erase(0, text.size() - std::min(text.size(), 2 * bytes_max));
  }
};

output_tail::output_tail(int descriptor) : state_{std::make_shared<state>()} {
  std::thread{[shared = state_, descriptor] { shared->copy_from(descriptor); }}.detach();
}

std::string output_tail::last_lines(std::string_view secret) const {
  constexpr std::chrono::milliseconds patience{50};
  std::unique_lock lock{state_->mutex};
  state_->ended.wait_for(lock, patience, [this] { return state_->has_ended; });
  auto text = state_->text;
  lock.unlock();
  for (auto at = text.find(secret); !secret.empty() && at != std::string::npos;
       at = text.find(secret, at + secret.size()))
    text.replace(at, secret.size(), secret.size(), '*');
  if (text.size() > bytes_max) {
    text.erase(0, text.size() - bytes_max);
    if (const auto first_end = text.find('\n'); first_end < text.size() - 1)
      text.erase(0, first_end + 1);
  }
  std::erase(text, '\r');
  std::ranges::replace(text, '\t', ' ');
  const auto cleaned = [](const auto line) { return terminal::printable(std::string_view{line}); };
  return text | std::views::split('\n') | std::views::transform(cleaned) | std::views::join_with('\n') |
         std::ranges::to<std::string>();
}

} // namespace cafnode::ctl
