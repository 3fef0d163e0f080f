#include "actors/egress/list_command.hpp"

#include "conf/document.hpp"
#include "conf/secret_values.hpp"
#include "runtime/base/descriptor.hpp"
#include "runtime/base/shell_command.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>

namespace cafnode::egress {

list_command::list_command(const conf::proxy_group_config& group, base::time_point now)
    : allowed_{group.command_deadline}, deadline_{now + group.command_deadline} {
  const auto command = conf::resolve_secret_value(group.command);
  if (!command) {
    why_not_started_ = command.fault();
    return;
  }
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    why_not_started_ = std::generic_category().message(errno);
    return;
  }
  pipe_ = ends[0];
  ::fcntl(pipe_, F_SETFL, O_NONBLOCK);
  const base::descriptor written{ends[1]};
  const int error = base::spawn_shell(
      child_, command.value(), {"CAF_NODE_GROUP=" + group.name, fmt::format("CAF_NODE_GROUP_SIZE={}", group.size)},
      written.get());
  if (error != 0)
    why_not_started_ = std::generic_category().message(error);
}

list_command::~list_command() {
  if (why_not_started_.empty()) { // not reaped yet, so the id is still its group's
    ::kill(-child_, SIGKILL);
    ::waitpid(child_, nullptr, 0);
  }
  if (pipe_ >= 0)
    ::close(pipe_);
}

bool list_command::read_output() {
  std::array<char, 16'384> chunk{};
  for (ssize_t got = 0;
       output_.size() <= conf::document_bytes_max && (got = ::read(pipe_, chunk.data(), chunk.size())) > 0;)
    output_.append(chunk.data(), static_cast<std::size_t>(got));
  return output_.size() <= conf::document_bytes_max;
}

std::optional<list_command::outcome> list_command::poll(base::time_point now) {
  if (!why_not_started_.empty())
    return base::failure{"could not be started: " + why_not_started_};
  siginfo_t ended{};
  ::waitid(P_PID, static_cast<id_t>(child_), &ended, WEXITED | WNOHANG | WNOWAIT);
  if (!read_output())
    return base::failure{std::string{"wrote more than 1 MiB, and was killed"}};
  if (ended.si_pid == 0 && now < deadline_)
    return std::nullopt;
  if (ended.si_pid == 0)
    return base::failure{fmt::format("did not end within {} ms, and was killed", allowed_.count())};
  if (ended.si_code != CLD_EXITED)
    return base::failure{fmt::format("was ended by signal {}", ended.si_status)};
  if (ended.si_status != 0)
    return base::failure{fmt::format("ended with status {}", ended.si_status)};
  return outcome{std::move(output_)};
}

} // namespace cafnode::egress
