#include "apps/node/alert_sink.hpp"

#include "conf/pool_check.hpp"
#include "conf/secret_source.hpp"
#include "conf/secret_values.hpp"
#include "control/events/alarm_tally.hpp"
#include "runtime/base/shell_command.hpp"
#include "runtime/net/http_client.hpp"
#include "runtime/net/tls_context.hpp"
#include "runtime/observe/log.hpp"

#include <fmt/format.h>

#include <charconv>
#include <csignal>
#include <cstring>
#include <sys/wait.h>
#include <utility>

namespace cafnode::node {

namespace {

const observe::channel alert_log{"alert"};

constexpr std::chrono::seconds command_max{10};
constexpr std::chrono::seconds webhook_max{3};
constexpr int webhook_tries = 3;

/// The fault never quotes it.
base::result<std::string, std::string> url_of(const std::string& webhook) {
  auto url = webhook.starts_with('/') ? conf::resolve_text({{}, {conf::secret_origin::file, webhook}})
                                      : conf::resolve_secret_value(webhook);
  if (url && !conf::is_plain_url(url.value()))
    return base::failure{std::string{"its file or variable does not hold a URL of the form https://HOST[:PORT]/PATH"}};
  return url;
}

/// Some services put the secret into the host's name.
std::string without_host(std::string text, const std::string& host) {
  constexpr std::string_view word = "HOST";
  for (auto at = text.find(host); !host.empty() && at != std::string::npos; at = text.find(host, at + word.size()))
    text.replace(at, host.size(), word);
  return text;
}

/// Why not; empty: it was taken.
std::string post_to(const std::string& webhook, const std::string& json) {
  const auto known = url_of(webhook);
  if (!known)
    return known.fault();
  std::string_view url = known.value();
  const bool is_encrypted = url.starts_with("https://");
  url.remove_prefix(url.find("//") + 2);
  auto host = url.substr(0, url.find('/'));
  net::http_call call;
  call.target = host.size() < url.size() ? url.substr(host.size()) : "/";
  call.port = is_encrypted ? 443 : 80;
  if (const auto colon = host.find_last_of(":]"); colon != std::string_view::npos && host[colon] == ':') {
    std::from_chars(host.data() + colon + 1, host.data() + host.size(), call.port);
    host = host.substr(0, colon);
  }
  call.host = host.starts_with('[') ? host.substr(1, host.size() - 2) : host;
  call.method = "POST";
  call.headers = {{"Content-Type", "application/json"}};
  call.body = json;
  call.timeout = webhook_max;
  if (is_encrypted) {
    const auto trust = net::make_tls_client({});
    if (!trust)
      return trust.fault();
    call.tls = trust.value();
  }
  const auto answer = net::http_fetch(call);
  return !answer                            ? without_host(answer.fault().detail, call.host)
         : answer.value().status / 100 == 2 ? ""
                                            : fmt::format("it answers {}", answer.value().status);
}

} // namespace

alert_sink::alert_sink(const conf::alert_config& where, std::function<void(observe::event)> on_failure,
                       std::chrono::minutes first_hook_wait)
    : on_failure_{std::move(on_failure)}, first_hook_wait_{first_hook_wait} {
  use(where);
}

void alert_sink::use(const conf::alert_config& where) {
  // A hook that cannot be fetched is told now, and not only with the first alert.
  const auto check = [this](std::string_view hook, const base::result<std::string, std::string>& fetched) {
    if (fetched)
      return;
    alert_log.error(fmt::format("{} cannot be used", hook), {observe::kv("err", fetched.fault())});
    tell_failure(hook, fetched.fault());
  };
  if (set_hook(command_, where.command, &alert_sink::to_command))
    check("alerts.command", conf::resolve_secret_value(where.command));
  if (set_hook(webhook_, where.webhook, &alert_sink::to_webhook))
    check("alerts.webhook", url_of(where.webhook));
}

/// True: the lane has a new hook.
bool alert_sink::set_hook(lane& own, const std::string& hook, delivery deliver) {
  const std::lock_guard guard{mutex_};
  if (hook.empty() && own.has_had_hook())
    own.waiting.clear();
  if (!hook.empty() && !own.has_had_hook()) {
    const auto too_old = std::chrono::steady_clock::now() - first_hook_wait_;
    std::erase_if(own.waiting, [too_old](const alert& each) { return each.raised <= too_old; });
    own.thread = std::thread{[this, &own, deliver] { run(own, deliver); }};
  }
  return std::exchange(own.hook, hook) != hook && !hook.empty();
}

alert_sink::~alert_sink() {
  {
    const std::lock_guard guard{mutex_};
    is_over_ = true;
  }
  bell_.notify_all();
  for (lane* own : {&webhook_, &command_}) {
    if (!own->has_had_hook())
      continue;
    own->thread.join();
    for (const auto& each : own->waiting)
      alert_log.error("an alert is dropped: the node ends", {observe::kv("alert", each.json)});
  }
}

void alert_sink::raise(const observe::event& happened) {
  const std::lock_guard guard{mutex_};
  for (lane* own : {&webhook_, &command_}) {
    if (own->hook.empty() && own->has_had_hook())
      continue;
    auto& waiting = own->waiting;
    waiting.push_back({observe::to_json(happened), std::chrono::steady_clock::now()});
    if (waiting.size() > waiting_max) {
      if (own->has_had_hook())
        alert_log.error("an alert is dropped: too many wait", {observe::kv("alert", waiting.front().json)});
      waiting.pop_front();
    }
  }
  bell_.notify_all();
}

/// False: the node ends.
bool alert_sink::rest(std::chrono::milliseconds span) {
  std::unique_lock guard{mutex_};
  return !bell_.wait_for(guard, span, [this] { return is_over_; });
}

std::string alert_sink::run_command(const std::string& command, const std::string& json) {
  constexpr std::chrono::milliseconds between_looks{20};
  const auto line = conf::resolve_secret_value(command);
  if (!line)
    return line.fault();
  pid_t child = 0;
  if (const int error = base::spawn_shell(child, line.value(), {"CAF_NODE_ALERT=" + json}))
    return std::strerror(error);
  int status = 0;
  for (auto looks = command_max / between_looks; ::waitpid(child, &status, WNOHANG) == 0; --looks)
    if (!rest(between_looks))
      return {};
    else if (looks == 0)
      ::kill(-child, SIGKILL);
  return status == 0         ? ""
         : WIFEXITED(status) ? fmt::format("it ended with {}", WEXITSTATUS(status))
                             : "it was killed, which happens after 10 s";
}

void alert_sink::tell_failure(std::string_view hook, const std::string& why) const {
  observe::event happened;
  happened.kind = control::alert_failed;
  happened.cause = fmt::format("alerts do not reach {}: {}", hook, why);
  if (on_failure_)
    on_failure_(std::move(happened));
}

void alert_sink::to_command(const std::string& command, const std::string& json) {
  if (const auto why = run_command(command, json); !why.empty()) {
    alert_log.error("alerts.command failed", {observe::kv("err", why)});
    tell_failure("alerts.command", why);
  }
}

void alert_sink::to_webhook(const std::string& webhook, const std::string& json) {
  for (int tried = 0; tried < webhook_tries && rest(std::chrono::seconds{tried}); ++tried) {
    const auto why = post_to(webhook, json);
    if (why.empty())
      return;
    alert_log.error("alerts.webhook did not take an alert",
                    {observe::kv("err", why), observe::kv("tries_left", webhook_tries - 1 - tried)});
    if (tried == webhook_tries - 1)
      tell_failure("alerts.webhook", why);
  }
}

void alert_sink::run(lane& own, delivery deliver) {
  while (true) {
    std::unique_lock guard{mutex_};
    bell_.wait(guard, [&] { return is_over_ || !own.waiting.empty(); });
    if (is_over_)
      return;
    const auto json = std::move(own.waiting.front().json);
    own.waiting.pop_front();
    const auto hook = own.hook;
    guard.unlock();
    (this->*deliver)(hook, json);
  }
}

} // namespace cafnode::node
