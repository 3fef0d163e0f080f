#include "apps/ctl/restart_steps.hpp"

#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace cafnode::ctl {

/// The words are those of cluster::level_refusal.
std::vector<refused_node> refused_nodes(received<api::node_list> nodes) {
  std::vector<refused_node> refused;
  for (const auto address : nodes.unreached()) {
    const auto why = text_of(address.why());
    const bool is_later = why.find(" of a later level") != std::string::npos;
    if (is_later || why.find(" of an earlier level") != std::string::npos)
      refused.push_back({.name = why.starts_with("the node there") ? "" : why.substr(0, why.find(' ')),
                         .is_later = is_later,
                         .why = text_of(address.address()) + ": " + why});
  }
  return refused;
}

bool is_safe_in_shell(const std::string& node) {
  return node.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
}

std::string command_for(const std::string& node, std::string command) {
  constexpr std::string_view mark = "{node}";
  for (auto at = command.find(mark); at != std::string::npos; at = command.find(mark))
    command.replace(at, mark.size(), node);
  return command;
}

std::string run_shell(std::string command, std::chrono::milliseconds time_max) {
  std::string shell = "sh", flag = "-c";
  const std::array<char*, 4> words{shell.data(), flag.data(), command.data(), nullptr};
  pid_t child = 0;
  if (::posix_spawn(&child, "/bin/sh", nullptr, nullptr, words.data(), environ) != 0)
    return "`" + command + "` could not be started";
  for (const auto end = std::chrono::steady_clock::now() + time_max; std::chrono::steady_clock::now() < end;
       std::this_thread::sleep_for(std::chrono::milliseconds{10})) {
    int status = 0;
    if (const auto ended = ::waitpid(child, &status, WNOHANG); ended != 0)
      return ended == child && status == 0 ? "" : "`" + command + "` failed";
  }
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  return fmt::format("`{}` has not ended in time, and what it started may still run; --step-timeout gives it longer",
                     command);
}

std::string why_orders_would_end(const client& node) {
  std::int64_t bound = 0;
  const response<api::pool_list> pools = node.get("/api/v1/pools");
  for (const auto pool : pools.body().pools())
    for (const auto connection : pool.connections())
      bound += connection.ends_with_session().get();
  return bound == 0 ? ""
                    : fmt::format("that would cancel the orders that are to end with their sessions (after_loss: "
                                  "cancel), {} now; --force does it",
                                  bound);
}

bool may_have_own_connections(const options& chosen, received<api::master_status> log) {
  auto there = chosen.where;
  if (text_of(log.master()) != text_of(log.node()))
    there.relay = text_of(log.master());
  const response<api::connection_page> all = client{there, chosen.timeout}.get("/api/v1/connections");
  return !all || std::ranges::any_of(all.body().connections(), [](auto each) {
    return !text_of(each.path()).starts_with("cluster/") && !text_of(each.name()).ends_with("-probe");
  });
}

std::string transfer_master(const client& node, const std::string& name) {
  if (const response<api::master_status> log = node.get("/api/v1/master"); log && text_of(log.body().master()) == name)
    return {};
  const auto done = node.change("POST", "/api/v1/master/transfer?to=" + name);
  return done ? "" : done.fault().message;
}

std::string own_orders_wait(const std::string& master) {
  return fmt::format("the orders of {0}'s own connections wait until it is master: `cafctl master transfer {0}`",
                     master);
}

exit_code stop_roll(const options& chosen, const std::string& why, const std::string& hint) {
  return fail(chosen, {exit_code::conflict, "stopped", why, hint});
}

} // namespace cafnode::ctl
