#pragma once

#include "chaos/plan/fault_order.hpp"
#include "runtime/base/numeric.hpp"
#include "sim/host/control_api.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::chaos {

/// Whose a fault of the exchange is. It ends when he is not heard of for his lease.
struct fault_owner {
  std::string run; // empty: nobody's, and it stays until it is healed
  std::chrono::milliseconds lease{0};
};

/// The control API of exchange-sim as a caller sees it, whether that is a program or stands in this process.
class exchange_desk {
public:
  /// Asks it one thing and waits for the answer.
  using ask_function = std::function<sim::control_answer(const sim::http_call&)>;

  struct open_order {
    std::string id;
    std::string label;
    std::string instrument;

    /// For `fill` and `cancel`: ids may count per instrument.
    [[nodiscard]] std::string name() const { return id + "@" + instrument; }
  };

  explicit exchange_desk(ask_function ask, fault_owner who = {}) : ask_{std::move(ask)}, who_{std::move(who)} {}

  /// Begins one of the faults whose type starts with "exchange_" on an account; empty: on all. Gives its number, 0 for
  /// what is over at once; none, and `trouble` says why: it was refused, or there was nothing to strike.
  std::optional<std::uint64_t> begin(const fault_order& order, const std::string& account, std::string& trouble);

  void end(std::uint64_t fault);

  /// How many faults are under way; one when nobody answers, since then nobody knows.
  [[nodiscard]] std::size_t active();

  [[nodiscard]] std::vector<open_order> open_orders(const std::string& account);

  /// As others on the market would: false when the order is no longer open.
  bool fill(const std::string& order_id, const std::string& amount);
  bool cancel(const std::string& order_id);

  /// Moves the mark and the last price, and offers so much on each side of them. `trouble` is a flag of the simulator's
  /// action `price`, or empty.
  void set_price(const std::string& instrument, const std::string& price, const std::string& liquidity,
                 std::string_view trouble = {});
  void set_balance(const std::string& account, const std::string& currency, const std::string& amount);
  void stop_funding(const std::string& instrument);
  /// At Deribit. Its list shows that time from now on.
  void set_expiry(const std::string& instrument, base::duration after);

  struct books_row {
    base::numeric size{};
    base::numeric net{}; // profit, after fees and funding
    std::string currency{};
    base::numeric mark{};
  };

  /// What the simulator itself has booked for that account.
  [[nodiscard]] books_row books(const std::string& account, const std::string& instrument);

private:
  sim::control_answer call(std::string method, const std::string& path, std::string body = {});

  ask_function ask_;
  fault_owner who_;
};

} // namespace cafnode::chaos
