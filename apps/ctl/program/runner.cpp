#include "apps/ctl/program/runner.hpp"

#include "apps/ctl/program/guarded_process.hpp"
#include "apps/ctl/program/output_tail.hpp"
#include "clients/cpp/login.hpp"
#include "runtime/base/spelling.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/sha.h>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <ranges>
#include <sys/wait.h>

namespace cafnode::ctl {

namespace {

using namespace std::chrono_literals;
using strategy::steady;
using strategy::task;
namespace json = boost::json;

constexpr auto stop_grace = 5s;
constexpr auto dial_pause_min = 100ms;
constexpr auto dial_pause_max = 2s;
constexpr auto rival_patience = 2s; // a runner that was killed a moment ago may still count as connected

/// Hosts may have a file in different folders, so its contents count, and not its name.
std::string version_of(const std::vector<std::string>& command) {
  constexpr std::uintmax_t file_bytes_max = std::uintmax_t{256} << 20U;
  constexpr std::size_t shown_bytes = 4;
  std::string whole;
  for (const auto& word : command) {
    std::error_code unreadable;
    const auto size = std::filesystem::file_size(word, unreadable);
    std::string part = word;
    if (!unreadable && size <= file_bytes_max) {
      part.resize(size);
      std::ifstream{word, std::ios::binary}.read(part.data(), static_cast<std::streamsize>(size));
    }
    whole.append(part).push_back('\0');
  }
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(reinterpret_cast<const unsigned char*>(whole.data()), whole.size(), digest.data());
  return fmt::format("{:02x}", fmt::join(std::span{digest}.first(shown_bytes), ""));
}

/// A typing mistake would otherwise use up the restart budget, and halt the key.
bool can_run(const std::string& program) {
  const auto is_runnable = [](const std::filesystem::path& path) {
    return ::access(path.c_str(), X_OK) == 0 && !std::filesystem::is_directory(path);
  };
  if (program.contains('/'))
    return is_runnable(program);
  const char* path = std::getenv("PATH");
  return std::ranges::any_of(
      std::string_view{path != nullptr ? path : "/bin:/usr/bin"} | std::views::split(':'),
      [&](const auto folder) { return is_runnable(std::filesystem::path{std::string_view{folder}} / program); });
}

std::string exit_text(int status) {
  if (!WIFSIGNALED(status))
    return fmt::format("exit code {}", WEXITSTATUS(status));
  const char* name = ::sigabbrev_np(WTERMSIG(status));
  return name != nullptr ? fmt::format("SIG{}", name) : fmt::format("signal {}", WTERMSIG(status));
}

class runner {
public:
  runner(boost::asio::io_context& loop, std::vector<std::string> command, strategy::client_options login,
         strategy::node_address node, strategy::tls_context tls)
      : loop_{loop},
        command_{std::move(command)},
        login_{std::move(login)},
        node_{std::move(node)},
        tls_{std::move(tls)} {}

  task<void> run() {
    await_signal();
    for (steady::duration pause = dial_pause_min; !is_over();
         pause = std::min<steady::duration>(2 * pause, dial_pause_max)) {
      const bool was_offered = co_await serve();
      pause = was_offered ? dial_pause_min : pause;
      co_await changed_.within(pause, [this] { return is_over(); });
    }
    loop_.stop();
  }

  [[nodiscard]] const std::optional<runner_failure>& failure() const noexcept { return failure_; }

private:
  struct running_copy {
    std::string name;
    guarded_process process;
    output_tail output{process.output};
    bool was_asked = false;
    std::string why_recalled{};
  };

  [[nodiscard]] bool is_over() const noexcept { return is_leaving_ && !copy_; }

  void say(const std::string& text) {
    if (std::exchange(said_, text) != text)
      std::fputs(fmt::format("cafctl: program {}: {}\n", login_.key, text).c_str(), stderr);
  }

  /// One connection to the node. True: the node has taken the offer.
  task<bool> serve() {
    const auto link = std::make_shared<strategy::connection>(loop_.get_executor(), node_, tls_,
                                                             std::bind_front(&runner::on_notice, this));
    const strategy::on_exit closing{[&link] { link->close("the runner is leaving"); }};
    const auto login = co_await strategy::log_in(*link, login_, true);
    if (!login)
      co_return note_refusal(login.fault());
    const auto offered = co_await offer(*link);
    if (!offered)
      co_return note_refusal(offered.fault());
    was_offered_ = true;
    say("it is offered at " + login.value().node);
    while (link->is_open() && (exit_ || !is_over())) {
      co_await changed_.within(250ms, [this] { return exit_ || is_over() || version_ != offered_version_; });
      if (exit_)
        co_await report_exit(*link);
      else if (version_ != offered_version_)
        static_cast<void>(co_await offer(*link));
    }
    if (!is_over())
      say(fmt::format("{} has gone ({}){}", login.value().node, link->close_reason(),
                      copy_ ? "; the copy goes on through the other nodes" : ""));
    co_return true;
  }

  static task<strategy::outcome<json::value>> ask(strategy::connection& link, std::string_view method,
                                                  const json::object& params) {
    auto limit = strategy::time_limit::patient(strategy::login_wait);
    strategy::connection::request request{link, method, params};
    co_return co_await request.response(limit);
  }

  task<strategy::outcome<json::value>> offer(strategy::connection& link) {
    json::object params;
    params["version"] = offered_version_ = version_;
    if (copy_ || exit_)
      params["copy"] = copy_ ? json::value(copy_->name) : exit_->at("copy");
    co_return co_await ask(link, "program.offer", params);
  }

  task<void> report_exit(strategy::connection& link) {
    auto report = *exit_;
    report["last"] = is_leaving_;
    const auto said = co_await ask(link, "program.exited", report);
    if (!said && said.fault().kind != strategy::error_kind::refused)
      co_return link.close(said.fault().text);
    if (exit_ && exit_->at("copy") == report.at("copy")) // the next copy may have ended meanwhile
      exit_.reset();
  }

  bool note_refusal(const strategy::error& why) {
    const bool has_rival = why.reason == "id_taken" && !was_offered_ && steady::now() - began_ > rival_patience;
    const bool is_final = why.kind == strategy::error_kind::login_failed || why.reason == "bad_request" ||
                          why.reason == "not_permitted" || has_rival;
    if (!is_final) {
      say(fmt::format("waiting for the node at {}: {}", node_.url(), why.text));
      return false;
    }
    failure_ = {.text = why.text, .is_refused = true};
    if (has_rival)
      failure_->hint = "a node takes one runner of a program: name another with --gateway";
    else if (why.kind == strategy::error_kind::login_failed)
      failure_->hint = fmt::format("`cafctl key ls` must list {}, and the secret must be that key's", login_.key);
    else
      failure_->hint = "`cafctl key create NAME --exclusive` makes a key for a program";
    leave();
    return false;
  }

  void on_notice(std::string_view method, const json::value& params) {
    if (method == "program_start" && !copy_ && !is_leaving_)
      start(strategy::read_field<std::string>(params, "copy"));
    if (method != "program_stop" || !copy_ || copy_->name != strategy::read_field<std::string>(params, "copy"))
      return;
    if (const auto why = strategy::read_field<std::optional<std::string>>(params, "why"))
      say("the key moves, since " + (copy_->why_recalled = *why));
    stop(std::chrono::milliseconds{strategy::read_field<std::int64_t>(params, "grace_ms")});
  }

  void start(const std::string& name) {
    version_ = version_of(command_);
    changed_.notify_all();
    // Python would keep its last lines in a buffer when it is killed.
    copy_.emplace(name, start_guarded(command_, {"CAF_COPY=" + name, "PYTHONUNBUFFERED=1"}));
    say("a copy has started");
  }

  void stop(std::chrono::milliseconds grace) {
    if (grace == 0ms)
      return copy_->process.kill();
    if (std::exchange(copy_->was_asked, true))
      return;
    copy_->process.ask_to_stop();
    kill_timer_.expires_after(grace);
    kill_timer_.async_wait([this, name = copy_->name](const boost::system::error_code& cancelled) {
      if (!cancelled && copy_ && copy_->name == name)
        copy_->process.kill();
    });
  }

  /// A second request does not wait for the copy.
  void leave() {
    if (const bool was_leaving = std::exchange(is_leaving_, true); copy_)
      stop(was_leaving ? 0ms : std::chrono::milliseconds{stop_grace});
    changed_.notify_all();
  }

  void await_signal() {
    signals_.async_wait([this](const boost::system::error_code& /*cancelled*/, int signal) {
      signal == SIGCHLD ? reap() : leave();
      await_signal();
    });
  }

  void reap() {
    int status = 0;
    if (!copy_ || ::waitpid(copy_->process.guard, &status, WNOHANG) <= 0)
      return;
    const auto output = copy_->output.last_lines(base::trim_blanks(login_.secret));
    const auto how = exit_text(status) + (copy_->why_recalled.empty() ? "" : ", since " + copy_->why_recalled);
    exit_ = {
        {"copy", copy_->name}, {"how", how}, {"output", output}, {"asked", copy_->was_asked}, {"success", status == 0}};
    say("its copy has ended with " + exit_text(status));
    copy_.reset();
    changed_.notify_all();
  }

  boost::asio::io_context& loop_;
  std::vector<std::string> command_;
  strategy::client_options login_;
  strategy::node_address node_;
  strategy::tls_context tls_;
  std::string version_ = version_of(command_);
  std::string offered_version_;
  boost::asio::signal_set signals_{loop_, SIGINT, SIGTERM, SIGCHLD};
  boost::asio::steady_timer kill_timer_{loop_};
  strategy::wakeup changed_;
  std::optional<running_copy> copy_;
  std::optional<json::object> exit_; // that the node has not confirmed
  std::optional<runner_failure> failure_;
  std::string said_;
  steady::time_point began_ = steady::now();
  bool was_offered_ = false;
  bool is_leaving_ = false;
};

} // namespace

std::optional<runner_failure> run_program(const std::vector<std::string>& command) {
  if (!can_run(command.front()))
    return runner_failure{.text = fmt::format("there is no program {} that this user may run", command.front()),
                          .hint = "name a script's interpreter, as in: cafctl program serve KEY -- python3 maker.py"};
  auto login = strategy::options_from_environment();
  if (!login || login.value().nodes.empty())
    return runner_failure{.text = login ? "CAF_GATEWAY names no node" : login.fault().text};
  login.value().session = "runner";
  auto node = strategy::parse_address(login.value().nodes.front());
  if (!node)
    return runner_failure{.text = node.fault().text};
  auto tls = node.value().uses_tls ? strategy::make_tls_context(login.value().ca_file) : strategy::tls_context{};
  if (!tls)
    return runner_failure{.text = tls.fault().text};
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN)); // the program goes on if nobody reads its output
  boost::asio::io_context loop{1};
  runner serving{loop, command, std::move(login).value(), std::move(node).value(), std::move(tls).value()};
  strategy::start_task(loop.get_executor(), serving.run());
  loop.run();
  return serving.failure();
}

} // namespace cafnode::ctl
