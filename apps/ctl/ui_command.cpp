#include "apps/ctl/ui_command.hpp"

#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

bool is_variable_set(const char* name) {
  const char* content = std::getenv(name);
  return content != nullptr && *content != '\0';
}

/// `$BROWSER`, or the desktop's own. The address is an argument, never part of a shell command.
bool start_browser(std::string url) {
  if (!is_variable_set("BROWSER") && !is_variable_set("DISPLAY") && !is_variable_set("WAYLAND_DISPLAY"))
    return false;
  std::string program = is_variable_set("BROWSER") ? std::getenv("BROWSER") : "xdg-open";
  const std::array<char*, 3> words{program.data(), url.data(), nullptr};
  posix_spawn_file_actions_t quiet;
  ::posix_spawn_file_actions_init(&quiet);
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    ::posix_spawn_file_actions_addopen(&quiet, descriptor, "/dev/null", O_RDWR, 0);
  pid_t child = 0;
  const int error = ::posix_spawnp(&child, program.c_str(), &quiet, nullptr, words.data(), environ);
  ::posix_spawn_file_actions_destroy(&quiet);
  return error == 0;
}

/// Over TCP the address that reached the node is the one that a browser here needs too: it may be a tunnel's.
std::string login_url(const node_address& where, received<api::login_link> link) {
  if (!where.socket.empty())
    return text_of(link.url());
  const auto host = where.host.find(':') == std::string::npos ? where.host : "[" + where.host + "]";
  return fmt::format("{}://{}:{}/#login={}", where.encrypted ? "https" : "http", host, where.port,
                     percent_encoded(text_of(link.code())));
}

} // namespace

exit_code open_dashboard(const options& chosen, const ui_options& wanted) {
  if (!chosen.where.relay.empty())
    return fail(chosen, {exit_code::usage, "usage", "a login link is made by the node that serves the page",
                         "choose it with --addr; every node shows the whole cluster"});
  const auto body = fmt::format(R"({{"read_only":{},"valid_ms":{},"session_ms":{}}})", wanted.read_only,
                                wanted.valid_for.count(), wanted.lasts.count());
  response<api::login_link> made = client{chosen.where, chosen.timeout}.change("POST", "/api/v1/ui/links", body);
  if (!made)
    return fail(chosen, made.fault());
  const auto link = made.body();
  const auto url = login_url(chosen.where, link);
  if (!link.is_object() || !url.starts_with("http"))
    return fail(chosen, {exit_code::failed, "bad_answer", "the node answered with no link", {}});
  made.value().set("url", value::of_string(url));
  put(chosen.as_json ? json_line(made.value()) : url + "\n");
  if (chosen.as_json || wanted.print_only)
    return exit_code::ok;
  base::write_error(fmt::format("{} It works once, within {} s, and may {}.\n",
                                start_browser(url) ? "Opening this link." : "Open this link in a browser.",
                                std::chrono::ceil<std::chrono::seconds>(wanted.valid_for).count(),
                                comma_list(link.scopes())));
  return exit_code::ok;
}

} // namespace cafnode::ctl
