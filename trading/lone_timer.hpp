#pragma once

#include "runtime/process/process_base.hpp"

namespace cafnode::trading {

/// A timer for something that is no actor. Stops: when it has fired, or is asked to.
class lone_timer final : public process::process_base {
public:
  lone_timer(caf::actor_config& config, base::duration span, std::function<void()> on_due)
      : process_base{config, "orders/timer"}, span_{span}, on_due_{std::move(on_due)} {}

private:
  caf::behavior behave() override {
    timer_ = after(span_, [this] {
      on_due_();
      stop({});
    });
    return {};
  }

  void on_end(const caf::error& /*reason*/) override { on_due_ = nullptr; }

  base::duration span_;
  std::function<void()> on_due_;
  process::timer timer_;
};

} // namespace cafnode::trading
