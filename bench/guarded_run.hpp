#pragma once

#include <functional>

namespace cafnode::bench {

/// Runs `work` in a child process and gives its exit code. However the child or the caller ends, even by SIGKILL, the
/// processes that `work` started are killed and its scratch folders are removed. SIGINT, SIGTERM, SIGHUP and SIGQUIT
/// end the caller once that is done. Only while the caller has no other thread. `work` must not throw.
[[nodiscard]] int run_guarded(const std::function<int()>& work);

} // namespace cafnode::bench
