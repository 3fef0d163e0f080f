#pragma once

#include "bench/strategy_wire.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/base/time.hpp"

#include <boost/json/value.hpp>

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace cafnode::bench {

struct maker_key {
  std::string name;
  std::string secret;
};

struct quoted_option {
  std::string name;
  std::int64_t mark = 0; // in ten-thousandths of a coin
};

struct maker_quote {
  std::size_t key = 0;
  std::string instrument;
  bool buys = true;
  base::numeric price;
  base::numeric next_price; // an edit swaps the two
};

/// A market maker with a bid and an ask in each option. The first key quotes half of the chain, so that a cost which
/// grows with one key's orders shows too. Each command returns when the log has its outcome. Throws std::runtime_error
/// when nothing has advanced for a while. One thread.
class market_maker {
public:
  /// They differ, so that a fill of the same share of each leaves a position.
  static constexpr std::int64_t bid_amount = 2, ask_amount = 1;
  static constexpr std::size_t in_flight_max = 20;

  market_maker(std::vector<maker_key> keys, const std::vector<quoted_option>& chain);

  /// Closes all sockets, and logs each key in at this gateway with early events and its order stream.
  void log_in(std::uint16_t port);
  /// Gives each key a second socket, on Deribit's API.
  void log_in_bots(std::uint16_t port);

  void place();
  void edit();
  void edit_by_label();
  void cancel_all();

  /// Reads what has come, and renews a lease if one is due.
  void serve(std::chrono::milliseconds wait_max = {});
  void serve_until(const std::string& what, const std::function<bool()>& holds);
  void serve_for(std::chrono::milliseconds lasts);

  [[nodiscard]] const std::vector<maker_quote>& quotes() const noexcept { return quotes_; }

  /// The numbered fills that the keys have read.
  [[nodiscard]] std::size_t fills() const noexcept { return fills_; }

  /// Requests that were refused and sent again, by reason.
  [[nodiscard]] const std::map<std::string, std::size_t>& refusals() const noexcept { return refusals_; }

private:
  struct request {
    std::size_t socket = 0;
    std::string_view method;
    std::string params;
    base::time_point not_before{};
  };

  [[nodiscard]] std::string id_of(std::size_t quote) const;
  void send_all(std::size_t window = in_flight_max);
  void renew_next_lease();
  void on_message(const boost::json::object& message);
  void on_response(request asked, const boost::json::object& response);

  std::vector<maker_key> keys_;
  std::vector<maker_quote> quotes_;
  std::deque<strategy_wire> sockets_; // each key's native socket, then each key's bot
  std::deque<request> unsent_;
  std::map<std::int64_t, request> in_flight_;
  std::map<std::string, base::numeric> unlogged_; // by order ID: the price that the numbered stream has yet to show
  std::map<std::string, std::size_t> refusals_;
  std::string last_refusal_;
  std::int64_t last_request_ = 0;
  std::size_t placements_ = 0;
  std::size_t fills_ = 0;
  std::size_t renewals_ = 0;
  base::time_point renewal_due_{};
  base::time_point advanced_at_{};
};

} // namespace cafnode::bench
