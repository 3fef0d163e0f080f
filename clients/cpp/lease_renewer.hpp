#pragma once

#include "clients/cpp/session.hpp"

namespace cafnode::strategy {

/// Renews the lease while the strategy shows that it runs, and never otherwise: one that hangs loses its orders.
class lease_renewer : public std::enable_shared_from_this<lease_renewer> {
public:
  explicit lease_renewer(std::shared_ptr<session> of) : session_{std::move(of)} {}

  [[nodiscard]] task<outcome<done>> renew(steady::duration timeout);
  /// Does not wait for the response. If a renewal fails and that matters, `lease_ended` tells the strategy.
  void renew_if_due();
  /// Waits for a renewal, whose response comes behind all that the node has sent meanwhile.
  [[nodiscard]] task<void> catch_up();

  /// Keeps the lease for as long as the result lives: a node or an exchange may take longer than that to answer.
  [[nodiscard]] auto wait() {
    begin_wait();
    return on_exit{[this] { --waits_; }};
  }

  /// Between two renewals.
  [[nodiscard]] steady::duration pause() const noexcept;

private:
  void begin_wait();
  [[nodiscard]] static task<void> renew_beside(std::shared_ptr<lease_renewer> self);
  [[nodiscard]] static task<void> renew_while_waiting(std::shared_ptr<lease_renewer> self);

  std::shared_ptr<session> session_;
  steady::time_point renewed_at_{};
  std::size_t waits_ = 0;
  bool is_watching_waits_ = false;
};

} // namespace cafnode::strategy
