#include "apps/ctl/backup_download.hpp"

#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
#include "history/disk_room.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <sys/statvfs.h>
#include <system_error>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

constexpr std::chrono::milliseconds taking_max{60'000}; // a long journal takes seconds to read

bool write_all(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const auto count = ::write(descriptor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR)
      return false;
    bytes.remove_prefix(count < 0 ? 0 : static_cast<std::size_t>(count));
  }
  return true;
}

ctl_fault cannot_write(const std::string& name) {
  return {exit_code::failed, "failed", "cannot write " + name + ": " + std::generic_category().message(errno), {}};
}

/// A history can have gigabytes, and the backup may be on the node's own disk.
bool takes_last_room(int descriptor, std::uint64_t written_bytes) {
  constexpr std::uint64_t small_backup_bytes = 64 * history::mebibyte;

  struct statvfs disk {};

  return written_bytes > small_backup_bytes && ::fstatvfs(descriptor, &disk) == 0 && disk.f_blocks != 0 &&
         std::uint64_t{disk.f_bavail} * disk.f_frsize < history::disk_floor_bytes;
}

} // namespace

base::result<std::string, ctl_fault> download_backup(const options& chosen, int descriptor, const std::string& name,
                                                     bool with_history) {
  const auto& where = chosen.where;
  if (where.socket.empty() || !where.relay.empty())
    return base::failure{ctl_fault{
        exit_code::not_allowed, "forbidden",
        "a backup holds the secrets of strategy keys, so a node gives it only over its own unix socket",
        "run this on the node's machine, as its user or root, without --node; --addr takes the socket's path"}};
  const client node{where, std::max(chosen.timeout, taking_max)};
  response<api::backup_taken> taken = node.change("POST", with_history ? "/api/v1/backup?history=1" : "/api/v1/backup");
  if (!taken && with_history &&
      taken.fault().word == "bad_request") // `node roll` saves backups of releases without one
    taken = node.change("POST", "/api/v1/backup");
  if (!taken)
    return base::failure{taken.fault()};
  net::http_call call;
  call.socket = where.socket;
  call.trusted_only = true;
  call.method = "POST";
  call.headers.emplace_back("X-Caf-Node", "1");
  call.timeout = chosen.timeout;
  for (std::uint64_t offset = 0;;) {
    call.target = fmt::format("/api/v1/backup/read?id={}&offset={}", taken.body().id(), offset);
    const auto part = net::http_fetch(call);
    if (!part)
      return base::failure{fault_of_failure(part.fault(), where.text())};
    const auto& bytes = part.value().body;
    if (part.value().status != 200)
      return base::failure{fault_of_answer(part.value().status, bytes)};
    if (bytes.empty() ? ::fsync(descriptor) != 0 : !write_all(descriptor, bytes))
      return base::failure{cannot_write(name)};
    if (const auto trouble = taken.body().history_trouble(); bytes.empty())
      return is_given(trouble) ? text_of(trouble) : std::string{};
    offset += bytes.size();
    if (with_history && takes_last_room(descriptor, offset))
      return base::failure{ctl_fault{exit_code::failed, "failed",
                                     name + " would fill its disk, which may stop a node's orders",
                                     "save it on another disk, or with --no-history"}};
  }
}

} // namespace cafnode::ctl
