#pragma once

#include "actors/egress/way.hpp"
#include "actors/session/machine_runner.hpp"
#include "actors/session/spender.hpp"
#include "gateway/event_loop.hpp"
#include "gateway/market/exchange_read.hpp"
#include "gateway/market/exchange_route.hpp"
#include "gateway/market/feed_item.hpp"
#include "gateway/market/silence_watch.hpp"
#include "gateway/market/source_spec.hpp"

#include <map>
#include <memory>
#include <optional>

namespace cafnode::gateway {

/// Why a connection has ended, or was not dialed.
struct connection_failure {
  enum class kind : std::uint8_t { failed, no_proxy, no_credits };

  std::string why;
  base::duration pause{}; // before the next dial, at least
  kind what = kind::failed;
};

using read_answers = std::vector<std::pair<on_read, read_result>>;

/// One connection to an exchange, from its dial to its end, with the protocol on it. It keeps itself alive, and gathers
/// what it hears for its owner. It ends with the first of its sockets.
class exchange_connection final : private session::runner_listener {
public:
  static constexpr std::chrono::seconds query_deadline{10};
  /// Of reads that a proxy's address is charged for. A heartbeat waits behind no more than these.
  static constexpr std::size_t metered_reads_max = 4;

  /// Dials the machine's lanes. `on_input` is called after each frame or HTTP answer and at the link's end, and
  /// must not destroy the connection.
  exchange_connection(const event_loop& loop, const source_spec& spec, std::unique_ptr<venues::machine> machine,
                      exchange_route route, std::function<void()> on_input,
                      std::unique_ptr<session::recording::recorder> recorder = {});
  exchange_connection(const exchange_connection&) = delete;
  exchange_connection& operator=(const exchange_connection&) = delete;
  ~exchange_connection() override;

  /// Handles the input for which it has called event_loop::wake.
  void step() { runner_.step(); }

  void tick();
  /// What the machine's outbox must not do from inside its call.
  void settle();
  void subscribe(std::vector<std::string> channels);
  /// True: it is sent, and `done` is taken.
  [[nodiscard]] bool send_read(const exchange_read& wanted, on_read& done);
  /// Sends a heartbeat.
  void probe();
  /// Only the first failure counts.
  void fail(std::string why, base::duration pause = {});
  /// Fails, and holds that against its proxy.
  void fail_as_silent(std::string why);
  /// Reads under way get their failures. Only `take_answers` may follow.
  void abandon();

  /// Gives each item that has come since the last call to `take`, which must not call the connection.
  template<class Take>
  void take_items(Take take) {
    for (auto& each : items_)
      take(std::move(each));
    items_.clear();
  }

  [[nodiscard]] read_answers take_answers() { return std::exchange(answers_, {}); }

  [[nodiscard]] bool is_live() const noexcept { return is_resumed_ && !failure_; }

  [[nodiscard]] const std::optional<connection_failure>& failure() const noexcept { return failure_; }

  [[nodiscard]] std::size_t open_reads() const noexcept { return asked_.size(); }

  /// Null: it is direct.
  [[nodiscard]] const std::shared_ptr<egress::way>& way() const noexcept { return route_.way(); }

  /// Whether its messages are charged to a proxy's address.
  [[nodiscard]] bool is_metered() const noexcept { return way() && !has_login_; }

  /// When the latest heartbeat that has its answer was sent.
  [[nodiscard]] base::time_point confirmed() const noexcept { return confirmed_; }

  /// Whether a message has waited for the address's budget since the latest heartbeat was sent.
  [[nodiscard]] bool was_held() const noexcept { return was_held_; }

  /// Whether the exchange is about to end it.
  [[nodiscard]] bool is_ending() const noexcept { return is_ending_; }

private:
  [[nodiscard]] session::runner_tools tools();
  bool on_dialed() override;

  void on_input(const session::runner_input& input) override { frame_ = input.frame; }

  void on_settled(const session::runner_input& input) override;
  void on_event(const venues::event& happened) override;
  bool may_spend(const venues::credits& cost) override;
  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;
  void on_closed(const net::close_info& info) override;
  void take_answer(const venues::event& happened);

  const event_loop& loop_;
  exchange_route route_;
  bool has_login_;
  std::int64_t query_credits_;
  std::function<void()> on_input_;
  session::spender spending_;
  silence_watch silence_;
  session::machine_runner runner_;
  std::string_view frame_; // that is being read
  std::map<venues::request_id, on_read> asked_;
  read_answers answers_;
  std::vector<feed_item> items_;
  std::optional<connection_failure> failure_;
  base::time_point confirmed_{};
  std::optional<base::time_point> logged_in_;
  bool is_open_ = false;
  bool is_resumed_ = false;
  bool owes_heartbeat_ = false;
  bool was_held_ = false;
  bool is_ending_ = false;
  bool has_exchange_time_ = false; // only the first counts: later answers may wait behind a backlog
};

/// After a refusal that another dial would not mend.
inline constexpr std::chrono::seconds refused_pause{60};

} // namespace cafnode::gateway
