#pragma once

#include "chaos/run/world.hpp"
#include "chaos/world/memory_socket.hpp"
#include "runtime/base/rng.hpp"

#include <boost/json/object.hpp>

#include <list>
#include <map>

namespace cafnode::chaos {

/// How a request has ended, after all its tries.
struct call_outcome {
  enum class kind : std::uint8_t { done, refused, unknown };

  kind what = kind::unknown;
  std::string reason{};
  std::string text{};
  bool may_be_done = false; // an earlier try has had no outcome
  boost::json::object result{};
  bool is_unsent = false; // it was refused, and the exchange has not got it
};

struct client_call {
  std::string method;
  boost::json::object params;
  std::function<void(const call_outcome&)> finish;
  std::function<bool()> is_wanted{}; // false: a later request has taken its place; may be empty
};

struct client_login {
  std::string key;
  std::string secret;
  std::string session;
  std::chrono::milliseconds lease{}; // 0: its key needs none
  std::size_t node = 0;              // that it tries first
  std::uint64_t seed = 0;            // of nonces and latencies
  bool is_early = false;
  bool seeks_home = false;
  std::string copy{};     // of an exclusive key; empty for any other
  std::uint64_t held = 0; // the lease with which that copy has held the key. It never waits again
  bool stays = false;     // it reaches only `node`
};

/// Is told what a gateway_client learns. It must not destroy the client from inside a call.
class client_listener {
public:
  virtual ~client_listener() = default;

  [[nodiscard]] virtual socket_tap tap_for(std::size_t node) = 0;
  virtual void on_note(std::size_t node, const std::string& text) = 0;
  virtual void on_wrong_credentials() = 0;
  /// The node has held or renewed the lease, at `asked_us` or later.
  virtual void on_lease(std::size_t node, std::uint64_t number, std::int64_t asked_us) = 0;
  virtual void on_lease_ended(std::uint64_t number) = 0;
  /// The result of `orders.subscribe`.
  virtual void on_subscribed(std::size_t node, const boost::json::object& result) = 0;
  /// The parameters of an `order` or a `fill`.
  virtual void on_event(std::size_t node, const boost::json::object& params) = 0;

  /// Any other notification that is no part of the numbered stream.
  virtual void on_notice(std::size_t /*node*/, std::string_view /*method*/, const boost::json::object& /*params*/) {}
};

/// Takes no notice of anything.
class deaf_listener : public client_listener {
  socket_tap tap_for(std::size_t) override { return {}; }

  void on_note(std::size_t, const std::string&) override {}

  void on_wrong_credentials() override {}

  void on_lease(std::size_t, std::uint64_t, std::int64_t) override {}

  void on_lease_ended(std::uint64_t) override {}

  void on_subscribed(std::size_t, const boost::json::object&) override {}

  void on_event(std::size_t, const boost::json::object&) override {}
};

/// A client of the native API in virtual time, with the rules and the times of clients/python. It logs in, renews its
/// lease and follows its stream at one node. When that node fails, it resumes at the next one, and repeats open
/// requests with the same IDs.
class gateway_client {
public:
  /// `where` and `listener` outlive this.
  gateway_client(world& where, client_login login, client_listener& listener);
  gateway_client(const gateway_client&) = delete;
  gateway_client& operator=(const gateway_client&) = delete;
  /// Its sockets close, and open requests get no outcome.
  ~gateway_client();

  /// Dials, renews, repeats and gives up. Call it every few milliseconds.
  void tick();
  void call(client_call wanted);
  /// Sends `logout` if it is connected, and does not wait for the response.
  void log_out();
  /// Closes its socket, and goes to the next node.
  void move();
  /// Its process stands still until then.
  void pause(base::time_point until);

  [[nodiscard]] std::uint64_t held() const noexcept { return login_.held; }

  /// Null: it is not connected.
  [[nodiscard]] memory_socket* socket() const noexcept;

  [[nodiscard]] bool is_idle() const noexcept { return calls_.size() == (is_renewing_ ? 1 : 0); }

private:
  struct connection;
  using on_response = std::function<void(const call_outcome&)>;

  struct open_call {
    client_call wanted;
    base::time_point deadline;
    base::time_point next_try{};
    call_outcome last{call_outcome::kind::refused, "not_live", "no node can be reached"};
    connection* sent_on = nullptr; // null: no try is under way
    std::int64_t id = 0;           // of that try
    bool was_first = false;        // likewise
  };

  using call_place = std::list<open_call>::iterator;

  [[nodiscard]] base::time_point now() const { return world_.time().now(); }

  [[nodiscard]] std::unique_ptr<connection> open(std::size_t node, void (gateway_client::*on_open)(connection&));
  [[nodiscard]] boost::json::object begin_login(connection& at);
  void subscribe(connection& at, std::function<void()> then);
  void note_home(const boost::json::object& status);
  void log_in(connection& at);
  void on_login(connection& at, const call_outcome& said, std::int64_t asked_us);
  void on_message(connection& at, const std::string& text);
  void watch(std::unique_ptr<connection>& place);
  void close(std::unique_ptr<connection>& place, const std::string& why);
  std::int64_t send(connection& at, std::string_view method, boost::json::object params, on_response heard);
  void note_lease(std::size_t node, std::uint64_t number, std::int64_t asked_us);
  void keep_standby();
  void log_in_as_standby(connection& at);
  void watch_silence();
  void renew();
  void start(client_call wanted, base::duration timeout);
  void try_again(call_place call);
  void on_try(call_place call, const call_outcome& said);
  void finish(call_place call);

  world& world_;
  client_login login_;
  client_listener& listener_;
  base::rng chance_;
  std::unique_ptr<connection> current_;   // requests go here
  std::unique_ptr<connection> candidate_; // logs in and subscribes
  std::unique_ptr<connection> standby_;   // the second login
  std::unique_ptr<connection> former_;    // tells a node that the lease has moved
  base::time_point standby_from_{};
  base::time_point tell_from_{};
  std::size_t standby_tries_ = 0;
  std::optional<base::time_point> silent_since_;    // of the current node, while a request waits
  std::map<std::size_t, base::time_point> holders_; // by node: until when it counts the lease down
  std::size_t next_node_;
  std::size_t misses_ = 0; // nodes tried since one was ready
  base::time_point dial_from_{};
  std::optional<std::size_t> home_; // of the pool, as a node has told last
  base::time_point seek_from_{};
  boost::json::object resume_; // the parameters with which `orders.subscribe` continues
  std::list<open_call> calls_;
  base::time_point renew_from_{};
  bool is_renewing_ = false;
};

} // namespace cafnode::chaos
