#include "actors/venues/binance/handshake.hpp"

#include <utility>

namespace cafnode::binance {

namespace {

constexpr const char* account_config_path = "/fapi/v1/accountConfig";
constexpr key_set<1> account_config_keys{"accountConfig", 1, {"dualSidePosition"}};

} // namespace

void handshake::start() {
  if (!link_.config().channels.empty())
    return link_.give_up(venues::give_up::refused, "Binance serves channels on connections without a login only");
  if (!link_.secret().fault().empty())
    return link_.give_up(venues::give_up::refused, link_.secret().fault());
  link_.out().emit(venues::stage_reached{venues::stage::authenticating});
  rest_.ask(rest_.time_call(), [this](const rest_outcome& time) {
    if (time.exchange_ms == 0)
      return rest_.fail_setup(time.failure.value_or(
          venues::request_failed{0, 0, venues::disposition::unknown, "/fapi/v1/time: the answer has no time"}));
    rest_.ask({.path = account_config_path, .weight = 5}, [this](const rest_outcome& answer) { on_account(answer); });
  });
  if (link_.trades())
    key_.start();
}

/// There is no login: this is the first request that proves the secret.
void handshake::on_account(const rest_outcome& answer) {
  if (answer.failure)
    return rest_.fail_setup(*answer.failure);
  auto& in = *answer.result;
  bool is_hedged = false;
  if (!in.walk(account_config_keys, [&](std::size_t, std::string_view name) { return in.flag(name, is_hedged); }))
    return rest_.fail_setup(rest_.unreadable(account_config_path, in));
  if (is_hedged)
    link_.refuse_hedge_mode();
  if (link_.is_over())
    return;
  is_checked_ = true;
  link_.out().emit(venues::stage_reached{venues::stage::subscribing});
  tell_if_done();
}

void handshake::on_stream_open() {
  if (!std::exchange(has_stream_, true))
    tell_if_done();
}

void handshake::tell_if_done() {
  if (is_done())
    link_.out().emit(venues::stage_reached{venues::stage::resumed});
}

} // namespace cafnode::binance
