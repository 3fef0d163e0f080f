#pragma once

#include <functional>
#include <vector>

namespace cafnode::base {

/// Holds back system calls that nobody waits for, so that a thread writes its order or its answer first.
class deferred_work {
public:
  /// Runs `turn`, then what it has deferred, in that order. If `turn` throws, that work waits for the next call.
  template<class Turn>
  void around(const Turn& turn) {
    {
      const collecting scope{*this};
      turn();
    }
    run();
  }

  /// Any thread. Outside of `around`, `work` runs at once. It must not throw.
  static void defer(std::function<void()> work);

  /// Whether `defer` would hold work back now, on this thread.
  [[nodiscard]] static bool is_collecting() noexcept;

private:
  class collecting {
  public:
    explicit collecting(deferred_work& into) noexcept;
    ~collecting();
    collecting(const collecting&) = delete;
    collecting& operator=(const collecting&) = delete;

  private:
    deferred_work* outer_;
  };

  void run();

  std::vector<std::function<void()>> waiting_;
};

} // namespace cafnode::base
