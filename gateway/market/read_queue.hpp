#pragma once

#include "gateway/market/exchange_connection.hpp"

#include <deque>

namespace cafnode::gateway {

/// Reads that wait for a connection or for a budget, in their order. Urgent ones go first.
class read_queue {
public:
  static constexpr std::chrono::seconds wait_max{4};

  void add(exchange_read wanted, on_read done, base::time_point now) {
    const auto place = wanted.is_urgent ? waiting_.begin() : waiting_.end();
    waiting_.insert(place, {std::move(wanted), std::move(done), now});
  }

  [[nodiscard]] bool has_urgent() const noexcept { return !waiting_.empty() && waiting_.front().wanted.is_urgent; }

  /// Sends what `connection` takes, and gives the refusals of those that have waited too long. Without a connection
  /// and without `trouble`, it is the account's credits that they wait for.
  [[nodiscard]] read_answers send(exchange_connection* connection, const std::string& trouble, base::time_point now);

  [[nodiscard]] std::size_t size() const noexcept { return waiting_.size(); }

private:
  struct open_read {
    exchange_read wanted;
    on_read done;
    base::time_point asked;
  };

  std::deque<open_read> waiting_;
};

} // namespace cafnode::gateway
