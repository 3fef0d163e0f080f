#include "actors/session/login_check.hpp"

#include "actors/egress/address_guard.hpp"
#include "actors/egress/board.hpp"
#include "actors/egress/link_timers.hpp"
#include "actors/egress/way.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/machine_runner.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/net/tls_source.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/spawn.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::session {

namespace {

constexpr std::chrono::seconds answers_within{5};
constexpr std::uint16_t too_many_dials = 429;
constexpr int redials_max = 3;

struct check_inputs {
  std::shared_ptr<connection_seat> seat;
  wanted_connection wanted;
  venues::machine_config login;
  std::function<void(login_outcome)> done;
  std::shared_ptr<egress::board> proxies;
  std::shared_ptr<egress::way> through;
};

class login_check final : public process::process_base, private runner_listener {
public:
  login_check(caf::actor_config& config, std::shared_ptr<check_inputs> inputs)
      : process_base{config, inputs->wanted.name + "/login_check"}, inputs_{std::move(inputs)} {}

protected:
  caf::behavior behave() override {
    const auto& exchange = *inputs_->wanted.exchange;
    inputs_->login.nonce_seed = static_cast<std::uint64_t>(now().wall.time_since_epoch().count());
    client_id_ = inputs_->login.client_id;
    inputs_->login.query_deadline = exchange.connect.deadline + answers_within; // so that `deadline_` comes first
    deadline_ = after(exchange.connect.deadline + answers_within, [this] { end(overdue_); });
    dial();
    return {};
  }

  void on_end(const caf::error&) override {
    runner_.reset();
    inputs_->seat->close_idle_http();
    guard_ = {};
    inputs_->through.reset();
  }

private:
  /// False: it waits for a proxy.
  bool has_path() {
    const auto& wanted = inputs_->wanted;
    const auto group =
        inputs_->proxies ? inputs_->proxies->group_of(wanted.exchange->egress, wanted.entry->egress) : "";
    if (inputs_->through || group.empty())
      return true;
    auto found = inputs_->proxies->acquire(
        {wanted.name + "/login_check", wanted.exchange->name, group, client_id_, egress::purpose::orders, false, true});
    if (found) {
      inputs_->through = std::move(found).value();
      return true;
    }
    overdue_ = found.fault().why;
    retry_ = after(found.fault().retry_in, [this] { dial(); });
    return false;
  }

  void dial() {
    if (!has_path())
      return;
    const auto& exchange = *inputs_->wanted.exchange;
    guard_ = {inputs_->proxies, exchange, inputs_->through, egress::purpose::orders};
    if (const auto no = guard_.hindrance()) {
      overdue_ = no->why; // a ban ends the check, but a process cannot end before it has begun
      retry_ = guard_.is_banned() ? after({}, [this] { end(overdue_); }) : after(no->retry_in, [this] { dial(); });
      return;
    }
    overdue_ = "the exchange did not answer in time";
    if (exchange.url.tls)
      trust_ = std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true});
    const auto step = [this] { guarded([this] { runner_->step(); }); };
    runner_.emplace(venue_of(exchange).make(inputs_->login),
                    runner_tools{std::bind_front(&login_check::make_link, this),
                                 std::bind_front(&login_check::make_call, this), [this] { return now(); }, step,
                                 [this, step](base::duration wait) { tick_ = after(wait, step); }},
                    static_cast<runner_listener&>(*this));
    runner_->start();
  }

  std::unique_ptr<net::ws_link> make_link(const venues::lane_spec& lane, net::ws_link_handler& handler) {
    auto options = dial_options_of(*inputs_->wanted.exchange, lane);
    options.tls_from = trust_;
    return guard_.link({std::bind_front(&connection_seat::make_side_link, inputs_->seat), timers_.lend()},
                       std::move(options), {}, handler, true);
  }

  std::unique_ptr<net::http_ask> make_call(const venues::http_request& request, std::function<bool()> may_write,
                                           std::function<void(net::http_outcome)> done) {
    const auto make = [this, request](std::function<bool()> may, std::function<void(net::http_outcome)> then) {
      auto options = dial_options_of(*inputs_->wanted.exchange, request);
      options.tls_from = trust_;
      options.proxy = inputs_->through ? inputs_->through->proxy() : nullptr;
      net::http_ask_options how{std::move(options), inputs_->wanted.exchange->limits.frame_bytes_max, std::move(may)};
      if (inputs_->through)
        how.reserve_socket = [way = inputs_->through] { return way->reserve_socket(); };
      return inputs_->seat->ask_http(std::move(how), question_of(request), std::move(then));
    };
    return guard_.ask(timers_.lend(), make, std::move(may_write), std::move(done), request.weight);
  }

  void on_event(const venues::event& happened) override {
    if (const auto* answer = std::get_if<venues::read_answered>(&happened))
      finish({{}, false, query().id_in(answer->result)});
    else if (std::holds_alternative<venues::request_failed>(happened)) // a key may trade without seeing its account
      finish({});
    else if (const auto* step = std::get_if<venues::upkeep_failed>(&happened);
             step != nullptr && step->retry_in > base::duration::zero() && request_ == 0)
      finish({step->text}); // The machine would try for ever, and somebody waits for this check.
  }

  void on_settled(const runner_input&) override {
    if (runner_->is_ready() && request_ == 0)
      ask_for_account();
  }

  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override {
    if (why == venues::give_up::banned)
      guard_.banned(retry_after);
    finish({std::string{text}, why == venues::give_up::refused});
  }

  void on_closed(const net::close_info& info) override {
    auto why = fmt::format("{}: {}", net::to_string(info.cause), info.detail);
    const bool counts_dials = venue_of(*inputs_->wanted.exchange).address.dials != 0;
    if (info.http_status != too_many_dials || !counts_dials || !inputs_->done || ++redials_ > redials_max)
      return end(std::move(why));
    overdue_ = std::move(why);
    dial_again(info.retry_after);
  }

  /// All nodes check a key at once, and may share an address whose dials the exchange counts.
  void dial_again(std::chrono::milliseconds asked_for) {
    base::rng chance{inputs_->login.nonce_seed + std::hash<std::string>{}(inputs_->wanted.node)};
    inputs_->login.nonce_seed = chance.next();
    retry_ = after(std::max(asked_for, std::chrono::milliseconds{chance.between(1000, 2000)}), [this] {
      tick_.cancel();
      runner_.reset();
      dial();
    });
  }

  [[nodiscard]] const venues::account_query& query() const { return venue_of(*inputs_->wanted.exchange).account; }

  void ask_for_account() {
    const bool is_wanted = asks_for_account_ && !query().method.empty();
    request_ = !is_wanted ? 0 : runner_->call(&venues::machine::read, query().method, query().params);
    if (request_ == 0)
      finish({});
  }

  void finish(login_outcome outcome) {

    if (const auto done = std::exchange(inputs_->done, nullptr)) {
      runner_->lanes().acquit();
      runner_->close();
      done(std::move(outcome));
    }
  }

  void end(std::string failure) {
    if (const auto done = std::exchange(inputs_->done, nullptr))
      done({std::move(failure)});
    stop(process::make_reason(process::reason_code::normal, "the login is checked"));
  }

  std::shared_ptr<check_inputs> inputs_;
  const bool asks_for_account_ = !inputs_->through; // the answer has a rate limit that sessions need
  egress::link_timers timers_{*this};
  egress::address_guard guard_;
  std::shared_ptr<net::tls_source> trust_;
  std::optional<machine_runner> runner_;
  process::timer tick_;
  std::string client_id_;
  std::string overdue_;
  process::timer retry_;
  process::timer deadline_;
  venues::request_id request_ = 0;
  int redials_ = 0;
};

} // namespace

caf::actor start_login_check(caf::actor_system& system, std::shared_ptr<connection_seat> seat, wanted_connection wanted,
                             const std::string& client_id, std::function<void(login_outcome)> done,
                             std::shared_ptr<egress::board> proxies, std::shared_ptr<egress::way> through) {
  auto login = with_login(machine_config_of(wanted), wanted.entry->auth);
  if (!login || login.value().client_id != client_id) {
    done({login ? "the client id has changed again meanwhile" : login.fault(), true});
    return {};
  }
  login.value().channels.clear();
  login.value().follows_orders = false;
  auto& home = seat->home();
  auto started = process::try_spawn_process<login_check>(
      system, &home,
      std::make_shared<check_inputs>(check_inputs{std::move(seat), std::move(wanted), std::move(login).value(), done,
                                                  std::move(proxies), std::move(through)}));
  if (started)
    return std::move(started).value();
  done({"the check could not be started"});
  return {};
}

} // namespace cafnode::session
