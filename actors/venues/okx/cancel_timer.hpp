#pragma once

#include "actors/venues/okx/rest_client.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace cafnode::okx {

/// OKX's cancel-all-after for the orders with this connection's tag. It is set and renewed only while the connection is
/// this node's, and never switched off: the next owner carries it on.
class cancel_timer {
public:
  static constexpr std::chrono::milliseconds request_gap{1100}; // OKX takes one a second for a tag
  static constexpr std::chrono::milliseconds look_again{250};   // for the permit
  static constexpr std::chrono::seconds margin{1};              // a timer that ends so soon covers no new order
  static constexpr int renewals_per_period = 5;

  explicit cancel_timer(rest_client& rest) : rest_{rest}, link_{rest.link()} {}

  /// Whether this connection has one.
  [[nodiscard]] bool is_wanted() const noexcept;

  /// After the login.
  void start();
  void tick();

  /// The connection has ended.
  void abandon();

  /// An order with this tag was cancelled by a timer.
  void on_fired(std::string_view tag);

  /// Whether an order may leave now. If not, the timer is set as soon as it can be.
  [[nodiscard]] bool covers_orders();

  /// The same answer, without a request.
  [[nodiscard]] bool covers_orders_at(base::time_point now) const noexcept;

  /// Why it does not, for a person.
  [[nodiscard]] std::string why_not_set() const;

  [[nodiscard]] std::optional<base::time_point> next_due() const noexcept { return due_; }

private:
  /// For the connection that follows this one.
  void note_request();
  void set();
  void on_answer(const rest_outcome& answer);

  rest_client& rest_;
  connection& link_;
  std::optional<base::time_point> due_; // nothing before `start`, and while a request is under way
  base::time_point not_before_{};
  base::time_point asked_at_{};
  std::optional<base::time_point> runs_until_;
  bool is_under_way_ = false;
  bool has_fired_since_asked_ = false;
  int failures_ = 0; // in a row
  base::time_point first_failure_{};
  std::string last_failure_;
};

} // namespace cafnode::okx
