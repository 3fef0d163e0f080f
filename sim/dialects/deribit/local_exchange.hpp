#pragma once

#include "sim/dialects/deribit/inspection.hpp"
#include "sim/dialects/deribit/market_feeds.hpp"
#include "sim/dialects/deribit/methods.hpp"
#include "sim/dialects/deribit/user_feeds.hpp"
#include "sim/engine/engine.hpp"
#include "sim/host/order_audit.hpp"

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace cafnode::sim {

/// Deribit's methods and feeds over the engine.
class local_exchange final : public exchange, public inspection, private matching_listener {
public:
  local_exchange(exchange_options options, audit_sink& audit, base::moment start);

  [[nodiscard]] bool knows(std::string_view method) const override;
  rpc_answer call(const caller& who, std::string_view method, const boost::json::object& given,
                  base::moment now) override;
  void step(base::moment now) override;
  std::vector<notification> take_notifications() override;
  [[nodiscard]] bool channel_exists(std::string_view name, bool& needs_account) const override;
  void subscribed(std::string_view name) override;
  void unsubscribed(std::string_view name) override;
  std::string snapshot(std::string_view name, base::moment now) override;
  std::size_t cancel_owned_by(std::uint64_t connection, cancel_reason reason, base::moment now) override;

  [[nodiscard]] std::vector<order_report> open_orders() override;
  [[nodiscard]] std::vector<order_report> open_orders_by_label(const std::string& label) override;
  [[nodiscard]] std::vector<label_report> labels_used_twice() override;
  [[nodiscard]] std::map<std::uint64_t, std::size_t> open_orders_by_connection() override;
  bool fill_order(const std::string& order_id, numeric amount, base::moment now) override;
  bool cancel_order(const std::string& order_id, std::string_view reason, base::moment now) override;
  std::vector<std::string> fill_partly(std::size_t count, numeric amount, base::moment now) override;
  bool move_price(const price_move& move, base::moment now) override;

  bool set_balance(const std::string& account, const std::string& currency, numeric amount) override {
    return engine_.set_balance(account, currency, amount);
  }

  [[nodiscard]] std::vector<position_report> positions() override { return engine_.positions(); }

  void pay_funding(std::string_view account, base::moment now) override;

  void set_settlement(bool running) override { settling_ = running; }

  void set_maintenance(bool on, base::moment now) override;

  void set_query_lag(std::chrono::milliseconds lag) override { engine_.orders().set_query_lag(lag); }

  void liquidate(std::string_view account, base::moment now, std::int64_t percent, std::string_view state) override;
  void book_for_positions(std::string_view account, const std::string& word, numeric amount, base::moment now) override;
  void execute_late(const std::string& method, std::chrono::milliseconds by) override;

private:
  struct late_call {
    base::time_point due;
    caller who;
    const method_entry* what;
    boost::json::object given;
  };

  void on_order(const order& changed) override { user_feeds_.on_order(changed); }

  void on_trade(const trade& made) override { market_feeds_.on_trade(made); }

  void on_user_trade(const user_trade& made) override;
  void on_listed(listing& added, base::moment now) override;
  void on_delivered(const listing& expired, base::moment now) override;

  rpc_error barrier(const caller& who, const method_entry& what);
  rpc_answer run(const caller& who, const method_entry& what, const boost::json::object& given, base::moment now);
  void run_late(base::moment now);

  static constexpr std::size_t late_max = 10'000;

  order_audit audit_;
  engine engine_;
  encoder writer_;
  market_feeds market_feeds_;
  user_feeds user_feeds_;
  trading_rooms rooms_;
  std::map<std::string, const method_entry*, std::less<>> methods_;
  std::map<std::string, std::chrono::milliseconds, std::less<>> late_methods_;
  std::deque<late_call> late_;
  std::vector<notification> out_;
  base::moment now_;
  bool is_each_trade_a_step_ = false;
  bool settling_ = false;
  bool maintenance_ = false;
};

} // namespace cafnode::sim
