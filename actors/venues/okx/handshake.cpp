#include "actors/venues/okx/handshake.hpp"

#include "actors/venues/okx/decode_rest.hpp"
#include "actors/venues/okx/encode.hpp"

namespace cafnode::okx {

namespace {

constexpr const char* account_path = "/api/v5/account/config";
constexpr std::chrono::milliseconds account_window{2200}; // OKX's two seconds, after which no earlier request counts

/// With these two, OKX's simpler accounts would place margin orders, which no list of spot orders shows.
bool may_trade_on_margin(const venues::okx_settings& settings) noexcept {
  return settings.market == venues::okx_market::spot && settings.trade_mode != venues::okx_trade_mode::cash;
}

/// Empty: the account can be traded with these settings.
std::string_view why_unfit(const account_row& account, const venues::okx_settings& settings) {
  const bool is_spot = settings.market == venues::okx_market::spot;
  if (!is_spot && account.position_mode != "net_mode")
    return hedge_mode_advice;
  if (!is_spot && account.level == "1")
    return "the account is in spot mode, which has no swaps and futures: change the account mode at OKX, or set "
           "okx.market: spot";
  if (may_trade_on_margin(settings) && (account.level == "1" || account.level == "2"))
    return "spot orders of this account would be margin orders, which are not supported: set okx.trade_mode: cash";
  if (is_spot && account.has_shared_margin() && account.borrows() && !may_trade_on_margin(settings))
    return "the account has auto-borrow on, so a spot order would borrow what the account lacks: switch auto-borrow "
           "off at OKX, or accept that with okx.trade_mode: cross";
  return {};
}

} // namespace

std::int64_t handshake::requests() const {
  if (!link_.trades())
    return link_.has_login() ? 1 : 0;
  return timer_.is_wanted() ? 4 : 3;
}

void handshake::start() {
  if (!link_.config().channels.empty())
    return link_.give_up(venues::give_up::refused, "OKX serves channels on connections without a login only");
  link_.out().emit(venues::stage_reached{venues::stage::authenticating});
  rest_.ask(rest_.time_call(), [this](const rest_outcome& answer) {
    if (answer.failure)
      return link_.fail_setup(*answer.failure);
    if (answer.exchange_ms == 0)
      return link_.give_up(venues::give_up::unavailable, rest_.time_call().path + ": the answer has no time");
    log_in();
  });
  if (link_.trades())
    codes_.load([this](const std::optional<venues::request_failed>& failure) {
      failure ? link_.fail_setup(*failure) : finish_if_done();
    });
}

void handshake::log_in() {
  step_ = step::login;
  deadline_.start(link_.now().steady + link_.config().query_deadline);
  link_.send(venues::first_lane, write_login(link_.config(), link_.exchange_ms()));
  waits_for_account_ = link_.trades();
  if (waits_for_account_)
    check_account();
}

void handshake::on_event(const frame_head& head) {
  if (head.event == "error" || head.code.value_or(0) != 0)
    return link_.fail_setup(failure_of(step_ == step::login ? "the login" : "the subscription of the account's news",
                                       head.code.value_or(0), head.message));
  if (step_ == step::login && head.event == "login" && head.code)
    return on_logged_in();
  if (step_ != step::subscription || head.event != "subscribe" || head.kind != channel_kind::orders)
    return;
  step_ = step::checks;
  deadline_.stop();
  finish_if_done();
}

/// A subscription that is sent before the login's answer may be dropped without a word.
void handshake::on_logged_in() {
  link_.out().emit(venues::stage_reached{venues::stage::subscribing});
  if (!link_.trades()) {
    step_ = step::checks;
    deadline_.stop();
    return finish_if_done();
  }
  step_ = step::subscription;
  deadline_.start(link_.now().steady + link_.config().query_deadline);
  link_.send(venues::first_lane, write_account_topics(link_.market()));
  timer_.start();
}

void handshake::check_account() {
  ++checks_;
  rest_.ask(
      {account_path}, [this](const rest_outcome& answer) { on_account(answer); }, rest_client::tries_max);
}

void handshake::on_account(const rest_outcome& answer) {
  const auto& settings = link_.config().own.okx;
  account_row account;
  if (answer.failure && (answer.may_repeat || is_done()) && checks_ < checks_max) {
    // OKX answers this five times in two seconds, and a pool has more connections. They need not wait for it: an
    // account in hedge mode refuses our orders.
    waits_for_account_ = waits_for_account_ && (answer.failure->reason != venues::refusal_reason::over_budget ||
                                                may_trade_on_margin(settings));
    rest_.slow_down(account_path, answer.failure->reason == venues::refusal_reason::over_budget
                                      ? account_window
                                      : std::chrono::milliseconds{});
    check_account();
  } else if (answer.failure || !read_first(*answer.result, account)) {
    link_.fail_setup(answer.failure ? *answer.failure : rest_.unreadable(account_path, *answer.result));
  } else {
    if (const auto why = why_unfit(account, settings); !why.empty())
      link_.refuse_settings(why);
    else if (link_.is_spot() && account.borrows())
      link_.out().emit(venues::upkeep_failed{"the account has borrowing on: a spot order borrows what the account "
                                             "lacks, and the node does not watch that debt"});
    link_.set_trade_mode(link_.is_spot() && account.has_shared_margin() ? venues::okx_trade_mode::cross
                                                                        : settings.trade_mode);
    waits_for_account_ = false;
  }
  finish_if_done();
}

void handshake::finish_if_done() {
  if (step_ != step::checks || waits_for_account_ || codes_.is_loading() || link_.is_over())
    return;
  step_ = step::done;
  link_.out().emit(venues::stage_reached{venues::stage::resumed});
}

void handshake::tick() {
  if (deadline_.has_run_out(link_.now().steady))
    link_.give_up(venues::give_up::unavailable, std::string{"no answer to the "} +
                                                    (step_ == step::login ? "login" : "subscription") + " within " +
                                                    std::to_string(link_.config().query_deadline.count()) + " ms");
}

} // namespace cafnode::okx
