#pragma once

namespace cafnode::host {

/// For the start of a program, on its main thread. The exit status of a child can be read even where whoever started
/// the program ignored SIGCHLD. As process 1 of a container, the program also reaps the orphans that it inherits, and
/// with them the children of the main thread; those of other threads are left to whoever waits for them.
void prepare_children() noexcept;

/// Whether `call` returns, and does not get the process killed by a seccomp filter, as systemd's SystemCallFilter= has
/// it. Under a filter it is tried in a child process, so it may do nothing but system calls.
[[nodiscard]] bool survives_call_filter(void (*call)()) noexcept;

} // namespace cafnode::host
