#include "actors/session/login_check.hpp"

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
};

class login_check final : public process::process_base, private net::ws_link_handler, private venues::outbox {
public:
  login_check(caf::actor_config& config, std::shared_ptr<check_inputs> inputs)
      : process_base{config, inputs->wanted.name + "/login_check"}, inputs_{std::move(inputs)} {}

protected:
  caf::behavior behave() override {
    const auto& exchange = *inputs_->wanted.exchange;
    inputs_->login.nonce_seed = static_cast<std::uint64_t>(now().wall.time_since_epoch().count());
    machine_ = venue_of(exchange).make(std::move(inputs_->login));
    auto dial = dial_options_of(exchange, machine_->lanes().front());
    if (exchange.url.tls)
      dial.tls_from = std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true});
    link_ = inputs_->seat->make_side_link(std::move(dial), {}, *this);
    link_->open();
    deadline_ =
        after(exchange.connect.deadline + answers_within, [this] { end("the exchange did not answer in time"); });
    return {};
  }

  void on_end(const caf::error&) override { link_.reset(); }

private:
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
  std::unique_ptr<net::ws_link> link_;
  process::timer deadline_;
  venues::request_id request_ = 0;
  bool is_logged_in_ = false;
};

} // namespace

caf::actor start_login_check(caf::actor_system& system, std::shared_ptr<connection_seat> seat, wanted_connection wanted,
                             const std::string& client_id, std::function<void(login_outcome)> done) {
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
      std::make_shared<check_inputs>(check_inputs{std::move(seat), std::move(wanted), std::move(login).value(), done}));
  if (started)
    return std::move(started).value();
  done({"the check could not be started"});
  return {};
}

} // namespace cafnode::session
