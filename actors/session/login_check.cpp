#include "actors/session/login_check.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/link_timers.hpp"
#include "actors/egress/way.hpp"
#include "actors/session/from_config.hpp"
#include "runtime/net/tls_source.hpp"
#include "runtime/process/process_base.hpp"
#include "runtime/process/spawn.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session {

namespace {

constexpr std::chrono::seconds answers_within{5};

struct check_inputs {
  std::shared_ptr<connection_seat> seat;
  wanted_connection wanted;
  venues::machine_config login;
  std::function<void(login_outcome)> done;
  std::shared_ptr<egress::board> proxies;
  std::shared_ptr<egress::way> through;
};

class login_check final : public process::process_base, private net::ws_link_handler, private venues::outbox {
public:
  login_check(caf::actor_config& config, std::shared_ptr<check_inputs> inputs)
      : process_base{config, inputs->wanted.name + "/login_check"}, inputs_{std::move(inputs)} {}

protected:
  caf::behavior behave() override {
    const auto& exchange = *inputs_->wanted.exchange;
    inputs_->login.nonce_seed = static_cast<std::uint64_t>(now().wall.time_since_epoch().count());
    client_id_ = inputs_->login.client_id;
    machine_ = venue_of(exchange).make(std::move(inputs_->login));
    deadline_ = after(exchange.connect.deadline + answers_within, [this] { end(overdue_); });
    dial();
    return {};
  }

  void on_end(const caf::error&) override {
    link_.reset();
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
    overdue_ = "the exchange did not answer in time";
    const auto& exchange = *inputs_->wanted.exchange;
    auto options = dial_options_of(exchange, machine_->lanes().front());
    if (exchange.url.tls)
      options.tls_from = std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true});
    const auto make_link = std::bind_front(&connection_seat::make_side_link, inputs_->seat);
    link_ = inputs_->through
                ? inputs_->through->make_link({make_link, timers_.lend()}, std::move(options), {}, *this, true)
                : inputs_->seat->make_side_link(std::move(options), {}, *this);
    link_->open();
  }

  void on_link_open() override {
    guarded([this] {
      machine_->open(now(), *this);
      link_->read_next();
    });
  }

  void on_link_frame() override {
    guarded([this] {
      if (inputs_->done)
        machine_->receive(link_->frame(), now(), *this);
      if (is_logged_in_ && request_ == 0 && inputs_->done)
        ask_for_account();
      link_->read_next();
    });
  }

  void on_link_closed(const net::close_info& info) override {
    guarded([this, &info] { end(fmt::format("{}: {}", net::to_string(info.cause), info.detail)); });
  }

  void send(venues::lane, std::string_view frame) override { link_->send(frame); }

  void emit(const venues::event& happened) override {
    if (const auto* reached = std::get_if<venues::stage_reached>(&happened))
      is_logged_in_ = reached->stage == venues::stage::resumed;
    else if (const auto* answer = std::get_if<venues::read_answered>(&happened))
      finish({{}, false, query().id_in(answer->result)});
    else if (std::holds_alternative<venues::request_failed>(happened)) // a key may trade without seeing its account
      finish({});
  }

  void close(venues::give_up why, std::string_view text, std::chrono::milliseconds) override {
    finish({std::string{text}, why == venues::give_up::refused});
  }

  [[nodiscard]] const venues::account_query& query() const { return venue_of(*inputs_->wanted.exchange).account; }

  void ask_for_account() {
    request_ = query().method.empty() ? 0 : machine_->read(query().method, query().params, now(), *this);
    if (request_ == 0)
      finish({});
  }

  void finish(login_outcome outcome) {
    constexpr std::uint16_t normal_closure = 1000;
    if (const auto done = std::exchange(inputs_->done, nullptr)) {
      link_->acquit();
      link_->close(normal_closure, "done");
      done(std::move(outcome));
    }
  }

  void end(std::string failure) {
    if (const auto done = std::exchange(inputs_->done, nullptr))
      done({std::move(failure)});
    stop(process::make_reason(process::reason_code::normal, "the login is checked"));
  }

  std::shared_ptr<check_inputs> inputs_;
  std::unique_ptr<venues::machine> machine_;
  egress::link_timers timers_{*this};
  std::unique_ptr<net::ws_link> link_;
  std::string client_id_;
  std::string overdue_;
  process::timer retry_;
  process::timer deadline_;
  venues::request_id request_ = 0;
  bool is_logged_in_ = false;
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
