#pragma once

#include "actors/session/socket_makers.hpp"
#include "actors/venues/machine.hpp"

#include <deque>
#include <map>
#include <optional>

namespace cafnode::session {

/// What a machine_runner needs of the thread that it runs on.
struct runner_tools {
  link_maker make_link;
  call_maker make_call; // empty: the machine can make no HTTP request
  std::function<base::moment()> now;
  std::function<void()> wake;                  // has `step` called, at once or soon
  std::function<void(base::duration)> wake_in; // has `step` called after this time, in place of an earlier `wake_in`
};

/// What a machine_runner tells its owner. None of these may destroy the runner.
class runner_listener {
public:
  virtual ~runner_listener() = default;

  /// From inside the machine, so no `machine_runner::call` here. Views in the event end with this call.
  virtual void on_event(const venues::event& happened) = 0;

  /// The machine has handled one input, and may be called.
  virtual void on_settled() {}

  /// The machine gives up; the runner closes after this call.
  virtual void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) = 0;

  /// The last call: a lane is lost or, after `close`, all are closed.
  virtual void on_closed(const net::close_info& info) = 0;

  /// As venues::outbox::may_spend.
  [[nodiscard]] virtual bool may_spend(const venues::credits&) { return true; }
};

/// Runs one machine with its lanes, HTTP requests, ticks and heartbeats, without an actor. One thread; destroying it
/// drops everything silently.
class machine_runner final : private venues::outbox {
public:
  /// `listener` outlives it.
  machine_runner(std::unique_ptr<venues::machine> machine, runner_tools tools, runner_listener& listener);
  ~machine_runner() override;
  machine_runner(const machine_runner&) = delete;
  machine_runner& operator=(const machine_runner&) = delete;

  /// Dials. Once.
  void start();

  /// Handles all that has happened, and what is due. May be called at any time.
  void step();

  /// `call(&venues::machine::place, order)`: adds the time and the outbox. Not from inside `on_event`.
  template<class Method, class... Arguments>
  decltype(auto) call(Method method, Arguments&&... arguments) {
    const rearm after{*this};
    return std::invoke(method, *machine_, std::forward<Arguments>(arguments)..., tools_.now(),
                       static_cast<venues::outbox&>(*this));
  }

  /// Drops the HTTP requests and closes the lanes. The machine hears nothing more.
  void close();

  /// For `acquit`, `proven` and the counters of the links that were dialed.
  void each_link(const std::function<void(net::ws_link&)>& visit);

  /// Whether the machine takes requests.
  [[nodiscard]] bool is_ready() const noexcept { return is_resumed_ && is_running(); }

  [[nodiscard]] venues::machine& machine() noexcept { return *machine_; }

private:
  class lane_socket;

  struct input {
    enum class kind : std::uint8_t { opened, frame, ping, answer };

    kind what = kind::opened;
    venues::lane lane = venues::first_lane;
    venues::http_answer answer{};
  };

  struct rearm {
    machine_runner& runner;

    ~rearm() { runner.arm(); }
  };

  void send(venues::lane to, std::string_view frame) override;
  void emit(const venues::event& happened) override;
  bool ask(const venues::http_request& request) override;
  void open_lane(venues::lane lane, const venues::lane_spec& where) override;

  bool may_spend(const venues::credits& cost) override { return listener_.may_spend(cost); }

  void close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  [[nodiscard]] bool is_running() const noexcept { return !is_closing_ && !end_; }

  void push(input next);
  void lane_closed(const std::string& name, net::close_info info);
  void handle(const input& next);
  void open_machine();
  void settle();
  void arm();

  std::unique_ptr<venues::machine> machine_;
  runner_tools tools_;
  runner_listener& listener_;
  std::vector<std::unique_ptr<lane_socket>> lanes_;                    // null: not dialed
  std::map<venues::request_id, std::unique_ptr<net::http_ask>> calls_; // at most venues::http_requests_max
  std::deque<input> inputs_;                                           // at most two for a lane, and one for a call
  std::size_t dialing_ = 0; // of the lanes that the machine's `open` waits for
  std::size_t live_ = 0;    // dialed, and not closed
  base::time_point armed_for_ = base::time_point::max();
  std::optional<net::close_info> end_;
  bool is_open_ = false; // the machine
  bool is_resumed_ = false;
  bool owes_heartbeat_ = false;
  bool is_stepping_ = false;
  bool is_closing_ = false;
  bool has_told_end_ = false;
};

} // namespace cafnode::session
