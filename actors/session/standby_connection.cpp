#include "actors/session/standby_connection.hpp"

namespace cafnode::session {

standby_connection::standby_connection(const write_permit& permit, std::unique_ptr<venues::machine> machine,
                                       runner_tools tools, std::unique_ptr<recording::recorder> recorder)
    : permit_{&permit},
      tools_{std::move(tools)},
      runner_{std::make_unique<machine_runner>(std::move(machine), tools_, static_cast<runner_listener&>(*this),
                                               std::move(recorder))} {
  runner_->start();
}

void standby_connection::swap(std::unique_ptr<machine_runner>& in_use) {
  runner_.swap(in_use);
  tools_.make_link = nullptr; // it holds the proxy
  runner_->mute();
  runner_->hand_to(tools_, *this);
  runner_->lanes().proven();
  runner_->close("rotated");
}

void standby_connection::on_give_up(venues::give_up why, std::string_view, std::chrono::milliseconds retry_after) {
  if (why == venues::give_up::banned)
    ban_ = retry_after;
  is_over_ = true;
}

} // namespace cafnode::session
