#pragma once

#include "actors/venues/binance/rest_client.hpp"

#include <chrono>
#include <functional>
#include <optional>

namespace cafnode::binance {

/// The key of the account's stream. All connections of the account get the same one, so each renews it and none
/// deletes it. It is a secret: whoever has it can read the account's orders.
class listen_key {
public:
  /// Binance keeps it for an hour from its last renewal.
  static constexpr std::chrono::minutes trusted_for{59};
  static constexpr std::chrono::seconds retry_min{1};
  static constexpr std::chrono::seconds retry_max{60};

  explicit listen_key(rest_client& rest) : rest_{rest}, link_{rest.link()} {}

  /// Asks for the key and dials the private lane. From then on it is renewed. After a failure of either, it may be
  /// started again.
  void start(std::function<void(const venues::request_failed&)> on_failure);

  /// Ends the connection: its stream stays open, and says nothing any more.
  void expired();

  /// Whether a text may hold the key or a piece of it.
  [[nodiscard]] bool is_in(std::string_view text) const noexcept;

  void tick();

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept { return due_; }

private:
  void ask(std::string method);
  void on_created(const rest_outcome& answer, base::time_point asked);
  void on_renewed(const rest_outcome& answer, base::time_point asked);
  void renewed_at(base::time_point asked);

  rest_client& rest_;
  connection& link_;
  std::function<void(const venues::request_failed&)> on_failure_;
  base::secret key_;
  base::time_point renewed_{};
  std::optional<base::time_point> due_; // nothing while a request is under way
  base::duration retry_in_{};           // zero: the last renewal has worked
};

} // namespace cafnode::binance
