#pragma once

#include "actors/session/spender.hpp"
#include "actors/venues/machine.hpp"
#include "conf/node_config.hpp"
#include "gateway/event_loop.hpp"
#include "gateway/market/exchange_read.hpp"
#include "gateway/market/topic_table.hpp"
#include "runtime/base/backoff.hpp"
#include "runtime/base/rng.hpp"

#include <deque>
#include <map>
#include <memory>
#include <set>

namespace cafnode::gateway {

struct source_spec {
  std::shared_ptr<const conf::exchange_config> exchange;
  conf::auth_config auth{conf::auth_method::none, {}, {}};
  std::shared_ptr<session::rate_budget> budget{}; // of the account; null without a login
  bool is_raw = false;
  base::duration probe_after = std::chrono::seconds{1}; // of silence; three times as much ends the connection
};

/// A connection to an exchange that carries no orders. It is there while its topics or reads need it, and dials again
/// when it breaks.
class exchange_source final : private net::ws_link_handler, private venues::outbox {
public:
  static constexpr std::size_t reads_max = 128;

  /// `topics` outlives it. `on_news` is called after topics have changed, with the one that has if it is only one.
  exchange_source(const event_loop& loop, source_spec spec, topic_table& topics,
                  std::function<void(const topic*)> on_news);
  exchange_source(const exchange_source&) = delete;
  exchange_source& operator=(const exchange_source&) = delete;
  ~exchange_source() override;

  /// `done` is called once, perhaps at once; not if this is destroyed first.
  void read(exchange_read wanted, on_read done);
  /// The configuration has these now. If they lead elsewhere or log in otherwise, it dials again.
  void follow(const std::shared_ptr<const conf::exchange_config>& exchange, const conf::auth_config& auth);
  void tick();

  [[nodiscard]] bool is_live() const noexcept { return is_live_; }

  [[nodiscard]] bool is_idle() const noexcept { return !link_ && topics_.size() == 0 && waiting_.empty(); }

  /// Whether it is needed, and has not been live for that long or has failed since.
  [[nodiscard]] bool is_failing(base::duration patience) const;

  /// Why it is not live; empty: no reason is known.
  [[nodiscard]] std::string trouble() const {
    return lacks_credits_ ? "its login waits for the account's credits" : trouble_;
  }

private:
  struct open_read {
    exchange_read wanted;
    on_read done;
    base::time_point asked;
  };

  void on_link_open() override;
  void on_link_frame() override;
  void on_link_closed(const net::close_info& info) override;
  void send(venues::lane to, std::string_view frame) override;
  void emit(const venues::event& happened) override;
  bool may_spend(const venues::credits& cost) override;
  void close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  void dial();
  void fail(std::string why, base::duration pause);
  void hang_up();
  void watch_silence();
  void subscribe();
  void send_reads();
  void take_market_data(const venues::event& happened);
  void take_answer(const venues::event& happened);
  void answer(venues::request_id request, read_result result);
  void publish(const topic_name& name, market_update update);
  /// What the machine's outbox must not do from inside its call.
  void settle();

  const event_loop& loop_;
  source_spec spec_;
  topic_table& topics_;
  std::function<void(const topic*)> on_news_;
  session::spender spending_;
  base::rng chance_;
  base::backoff pauses_;
  std::shared_ptr<net::tls_source> trust_;
  std::unique_ptr<venues::machine> machine_;
  std::unique_ptr<net::ws_link> link_;
  std::deque<open_read> waiting_;
  std::map<venues::request_id, on_read> asked_;
  std::vector<std::pair<on_read, read_result>> answered_;
  std::map<std::string, topic_name> channels_;
  std::optional<std::uint64_t> subscribed_; // the version of the topics
  std::set<topic_name> without_snapshot_;   // books that are left out once, so that they are subscribed anew
  std::optional<market_update> trades_;     // of the frame that is being read
  std::string trades_instrument_;
  const topic* changed_ = nullptr;
  std::string trouble_;
  bool is_open_ = false;
  bool is_live_ = false;
  bool is_broken_ = false;
  bool owes_heartbeat_ = false;
  bool has_probed_ = false;
  bool lacks_credits_ = false;
  std::uint64_t heard_ = 0; // bytes at the last look
  base::time_point heard_at_{};
  base::time_point needed_at_{};
  base::time_point down_since_{};
  base::time_point dial_from_{};
  base::time_point subscribe_from_{};
};

} // namespace cafnode::gateway
