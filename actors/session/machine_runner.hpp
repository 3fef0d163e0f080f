#pragma once

#include "actors/session/lane_table.hpp"
#include "actors/session/recording/recorder.hpp"

#include <map>

namespace cafnode::session {

/// What a machine_runner needs of the thread that it runs on.
struct runner_tools {
  link_maker make_link;
  call_maker make_call; // empty: the machine can make no HTTP request
  std::function<base::moment()> now;
  std::function<void()> wake; // has `step` or `step_once` called, at once or soon
  /// Has `step` or `tick` called after this time, in place of an earlier `wake_in`. Empty: the owner polls.
  std::function<void(base::duration)> wake_in;
  bool is_supervised = false; // the owner answers heartbeats, and ends the connection when the machine gives up
};

/// One thing that a machine is told.
struct runner_input {
  enum class kind : std::uint8_t { opened, frame, ping, closed, answer, tick };

  kind what = kind::tick;
  base::moment at{};
  std::string_view frame{};
  int status = 0; // of an HTTP answer
};

/// The owner of a machine_runner: hears what happens, and decides what may be sent. None of these may destroy the
/// runner.
class runner_listener {
public:
  virtual ~runner_listener() = default;

  /// From inside the machine, so no `machine_runner::call` here. Views in the event end with this call.
  virtual void on_event(const venues::event& happened) = 0;

  /// The first lanes are open. False: the owner calls `machine_runner::open` itself.
  virtual bool on_dialed() { return true; }

  /// Before the machine gets an input.
  virtual void on_input(const runner_input&) {}

  /// The machine has handled it, and may be called.
  virtual void on_settled(const runner_input&) {}

  /// A socket has taken a frame.
  virtual void on_sent() {}

  virtual void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) = 0;
  /// The last call: a lane is lost or, after `close`, all are closed.
  virtual void on_closed(const net::close_info& info) = 0;

  /// The epoch under which the frame of this request is written; 0 stands for the call under way. None: it is not sent.
  [[nodiscard]] virtual std::optional<std::uint64_t> epoch_of(venues::request_id) { return 0; }

  /// Whether a frame of that epoch, which has had to wait, is still written.
  [[nodiscard]] virtual bool holds_epoch(std::uint64_t) { return true; }

  /// What is asked right before this HTTP request is written. Empty: it cannot be made now.
  [[nodiscard]] virtual std::function<bool()> permit_for(const venues::http_request&) {
    return [] { return true; };
  }

  // As those of venues::outbox.
  [[nodiscard]] virtual bool may_spend(const venues::credits&) { return true; }

  [[nodiscard]] virtual bool may_write() { return true; }

  [[nodiscard]] virtual bool trades(std::string_view) { return true; }

  [[nodiscard]] virtual bool stays_to_cancel(std::string_view) { return false; }
};

/// Drives one venue's machine: owns its sockets, its HTTP requests and its ticks. Every connection to an exchange runs
/// on one, in an actor or without. One thread; destroying it drops everything silently.
class machine_runner final : private lane_table::owner {
public:
  /// `listener` outlives it. `recorder` may be null.
  machine_runner(std::unique_ptr<venues::machine> machine, runner_tools tools, runner_listener& listener,
                 std::unique_ptr<recording::recorder> recorder = {});
  machine_runner(const machine_runner&) = delete;
  machine_runner& operator=(const machine_runner&) = delete;

  /// Dials. Again only while the machine is not open; that drops the earlier sockets.
  void start();
  /// See runner_listener::on_dialed.
  void open();
  /// Another owner on this thread goes on with the connection, and gets the inputs that wait.
  void hand_to(runner_tools tools, runner_listener& listener);

  /// Handles all that has happened, and what is due. May be called at any time.
  void step();
  /// Handles one input, for an owner whose `wake` only queues a message. False: there was none.
  bool step_once();
  /// Lets the machine do what is due.
  void tick();

  /// `call(&venues::machine::place, order)`: adds the time and the outbox. Not from inside `on_event`.
  template<class Method, class... Arguments>
  decltype(auto) call(Method method, const Arguments&... arguments) {
    return call_at(tools_.now(), method, arguments...);
  }

  template<class Method, class... Arguments>
  decltype(auto) call_at(base::moment at, Method method, const Arguments&... arguments) {
    const rearm after{*this};
    if (recorder_)
      recorder_->add(recording::name_of_call(method), at, arguments...);
    return std::invoke(method, *machine_, arguments..., at, out_);
  }

  /// See venues::machine.
  void expect_stops_in(std::string_view instrument) {
    if (recorder_)
      recorder_->add("expect_stops_in", tools_.now(), instrument);
    machine_->expect_stops_in(instrument);
  }

  /// The machine hears nothing more, and its HTTP requests are dropped.
  void mute();
  /// Closes the lanes. Unless it is muted, the machine hears what still comes.
  void close_lanes(std::uint16_t code, std::string_view reason);
  /// Both of these.
  void close(std::string_view reason = "done");
  /// Drops the sockets and requests at once and silently. May be called from inside the machine.
  void drop();

  /// Whether the machine takes requests.
  [[nodiscard]] bool is_ready() const noexcept { return is_resumed_ && is_running(); }

  [[nodiscard]] const lane_table& lanes() const noexcept { return lanes_; }

  [[nodiscard]] venues::machine& machine() const noexcept { return *machine_; }

private:
  /// Carries out what the machine wants, as far as the listener allows.
  class effects final : public venues::outbox {
  public:
    explicit effects(machine_runner& runner) : runner_{runner} {}

    void send(venues::lane to, std::string_view frame) override { write(0, to, frame); }

    bool send_held(venues::request_id request, venues::lane to, std::string_view frame) override {
      return decided(write(request, to, frame));
    }

    void emit(const venues::event& happened) override;
    bool ask(const venues::http_request& request) override;
    void open_lane(venues::lane lane, const venues::lane_spec& where) override;

    bool may_spend(const venues::credits& cost) override { return decided(runner_.listener_->may_spend(cost)); }

    bool may_write() override { return decided(runner_.listener_->may_write()); }

    bool trades(std::string_view instrument) override { return decided(runner_.listener_->trades(instrument)); }

    bool stays_to_cancel(std::string_view why) override { return decided(runner_.listener_->stays_to_cancel(why)); }

    void close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  private:
    bool write(venues::request_id request, venues::lane to, std::string_view frame);
    bool decided(bool is_allowed);

    machine_runner& runner_;
  };

  struct waiting_input {
    runner_input::kind what = runner_input::kind::tick;
    venues::lane lane = venues::first_lane;
    venues::request_id request = 0;
  };

  struct http_call {
    std::unique_ptr<net::http_ask> ask;
    venues::http_answer answer;
  };

  struct rearm {
    machine_runner& runner;

    ~rearm() { runner.arm(); }
  };

  void on_lane(venues::lane lane, lane_table::news what) override;

  bool may_write_marked(std::uint64_t mark) override { return listener_->holds_epoch(mark); }

  [[nodiscard]] bool is_running() const noexcept { return !is_muted_ && !lanes_.empty(); }

  void push(waiting_input next);
  /// Gives the link that it has asked for its next frame, or null.
  net::ws_link* handle_next();
  void deliver(waiting_input next);
  void take_dialed();
  void take_closed(venues::lane lane);
  void settle(const runner_input& handled);
  void arm();

  std::unique_ptr<venues::machine> machine_;
  runner_tools tools_;
  runner_listener* listener_;
  std::unique_ptr<recording::recorder> recorder_;
  effects out_{*this};
  lane_table lanes_{*this};
  std::map<venues::request_id, http_call> calls_; // at most venues::http_requests_max
  std::vector<waiting_input> inputs_;             // at most three for a lane, and one for a call
  std::size_t dialing_ = 0;                       // of the lanes that the machine's `open` waits for
  std::size_t live_ = 0;                          // dialed, and not closed
  base::time_point armed_for_ = base::time_point::max();
  bool is_open_ = false; // the machine
  bool is_resumed_ = false;
  bool owes_heartbeat_ = false;
  bool is_stepping_ = false;
  bool is_muted_ = false;
  bool is_closing_ = false;
  bool has_ended_ = false;
};

} // namespace cafnode::session
