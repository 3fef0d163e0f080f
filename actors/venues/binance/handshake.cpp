#include "actors/venues/binance/handshake.hpp"

#include <utility>

namespace cafnode::binance {

namespace {

constexpr const char* account_config_path = "/fapi/v1/accountConfig";
constexpr key_set<2> account_config_keys{"accountConfig", 1, {"dualSidePosition", "multiAssetsMargin"}};

constexpr std::string_view time_step = "the exchange's time";
constexpr std::string_view account_step = "the account's settings";
constexpr std::string_view stream_step = "the listen key and its stream";

} // namespace

void handshake::start() {
  if (!link_.config().channels.empty())
    return link_.give_up(venues::give_up::refused, "Binance serves channels on connections without a login only");
  if (!link_.secret().fault().empty())
    return link_.give_up(venues::give_up::refused, link_.secret().fault());
  link_.out().emit(venues::stage_reached{venues::stage::authenticating});
  steps_.begin(time_step,
               [this] { rest_.ask(rest_.time_call(), [this](const rest_outcome& answer) { on_time(answer); }); });
  goes_on_at_ = link_.now().steady + venues::rest::setup_steps::patience;
  if (!link_.trades())
    return;
  steps_.begin(stream_step,
               [this] { key_.start([this](const venues::request_failed& failure) { fail(stream_step, failure); }); });
}

void handshake::on_time(const rest_outcome& answer) {
  if (answer.exchange_ms != 0)
    steps_.finish(time_step);
  else
    fail(time_step, answer.failure.value_or(venues::request_failed{0, 0, venues::disposition::unknown,
                                                                   "/fapi/v1/time: the answer has no time"}));
  check_account();
  tell_if_done();
}

void handshake::check_account() {
  if (link_.is_over() || std::exchange(has_asked_for_account_, true))
    return;
  goes_on_at_ = link_.now().steady + venues::rest::setup_steps::patience;
  steps_.begin(account_step, [this] {
    rest_.ask({.path = account_config_path, .weight = 5}, [this](const rest_outcome& answer) { on_account(answer); });
  });
}

/// This is the first request that proves the secret.
void handshake::on_account(const rest_outcome& answer) {
  bool is_hedged = false;
  auto* in = answer.result;
  if (answer.failure && answer.failure->disposition == venues::disposition::fatal) {
    rest_.fail_setup(*answer.failure);
  } else if (answer.failure) {
    fail(account_step, *answer.failure);
  } else if (!in->walk(account_config_keys, [&](std::size_t key, std::string_view name) {
               return in->flag(name, key == 0 ? is_hedged : link_.has_shared_margin());
             })) {
    fail(account_step, rest_.unreadable(account_config_path, *in));
  } else {
    if (is_hedged)
      link_.refuse_hedge_mode();
    steps_.finish(account_step);
  }
  log_in();
  tell_if_done();
}

/// After a warning any further request could get the address banned.
void handshake::fail(std::string_view step, const venues::request_failed& failure) {
  link_.is_held() ? rest_.fail_setup(failure) : steps_.repeat(step, failure);
}

void handshake::log_in() {
  goes_on_at_.reset();
  if (!link_.is_over() && !std::exchange(is_logged_in_, true))
    link_.out().emit(venues::stage_reached{venues::stage::subscribing});
}

void handshake::on_stream_open() {
  has_stream_ = true;
  steps_.finish(stream_step);
  tell_if_done();
}

void handshake::tick() {
  if (std::exchange(is_stream_missing_, false))
    fail(stream_step, {0, 0, venues::disposition::retry, "the private lane could not be dialed"});
  if (goes_on_at_ && *goes_on_at_ <= link_.now().steady)
    has_asked_for_account_ ? log_in() : check_account();
  steps_.tick();
}

std::optional<base::time_point> handshake::next_due() const {
  return is_stream_missing_ ? link_.now().steady : sooner(goes_on_at_, steps_.next_due());
}

void handshake::tell_if_done() {
  if (is_logged_in_ && steps_.empty() && !link_.is_over() && !std::exchange(is_done_, true))
    link_.out().emit(venues::stage_reached{venues::stage::resumed});
}

} // namespace cafnode::binance
