#pragma once

#include "runtime/process/process_base.hpp"

#include <cstdint>
#include <functional>
#include <map>

namespace cafnode::egress {

/// Lends the timers of a process to its links, as link_tools::after. Of that process's thread; it outlives the links.
class link_timers {
public:
  explicit link_timers(process::process_base& owner) noexcept : owner_{owner} {}

  [[nodiscard]] std::function<void(base::duration, std::function<void()>)> lend() {
    return [this](base::duration wait, std::function<void()> what) {
      const auto number = ++last_;
      armed_[number] = owner_.after(wait, [this, number, what = std::move(what)] {
        const auto fired = armed_.extract(number);
        what();
      });
    };
  }

private:
  process::process_base& owner_;
  std::map<std::uint64_t, process::timer> armed_;
  std::uint64_t last_ = 0;
};

} // namespace cafnode::egress
