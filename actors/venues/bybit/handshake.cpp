#include "actors/venues/bybit/handshake.hpp"

#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/errors.hpp"
#include "actors/venues/bybit/paged_list.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

constexpr std::int64_t login_valid_ms = 30'000;
constexpr const char* dcp_path = "/v5/account/query-dcp-info";
constexpr const char* dcp_advice = "cancel_on_disconnect needs Disconnect Cancel Protection (DCP), which Bybit grants "
                                   "to institutional accounts on request; without it, set cancel_on_disconnect: false";

constexpr std::string_view time_step = "the exchange's time";
constexpr std::string_view dcp_step = "the state of DCP";
constexpr std::string_view mode_step = "the account's position mode";
constexpr std::string_view subscription_step = "the subscription of the private lane";

} // namespace

void handshake::start() {
  if (!link_.config().channels.empty())
    return link_.give_up(venues::give_up::refused, "Bybit serves channels on connections without a login only");
  link_.out().emit(venues::stage_reached{venues::stage::authenticating});
  steps_.begin(time_step,
               [this] { rest_.ask(rest_.time_call(), [this](const rest_outcome& answer) { on_time(answer); }); });
  login_due_ = link_.now().steady + venues::rest::setup_steps::patience;
}

void handshake::on_time(const rest_outcome& answer) {
  if (answer.exchange_ms != 0)
    steps_.finish(time_step);
  else
    steps_.repeat(time_step, {0, 0, venues::disposition::unknown,
                              answer.failure ? answer.failure->text : "/v5/market/time: the answer has no time"});
  log_in();
  finish_if_done();
}

void handshake::log_in() {
  login_due_.reset();
  if (step_ != step::time || link_.is_over())
    return;
  knew_time_ = !steps_.is_open(time_step);
  step_ = step::login;
  lanes_waiting_ = link_.has_trade_lane() ? 3U : 1U;
  await_frames();
  const auto frame = write_login(link_.config(), link_.exchange_ms() + login_valid_ms);
  link_.send(private_lane, frame);
  if (link_.has_trade_lane())
    link_.send(trade_lane, frame);
}

void handshake::on_login(venues::lane from, const frame_head& head) {
  if (step_ != step::login)
    return;
  if (!head.is_ok() && head.code != code_logged_in_already) {
    const std::string what = from == trade_lane ? "the login of the trade lane" : "the login of the private lane";
    if (head.code && knew_time_)
      return link_.fail_setup(failure_of(what, *head.code, head.message));
    if (tells_too_many_sessions(head.message) || !knew_time_) // by a wrong clock, a right key is refused too
      return link_.give_up(venues::give_up::unavailable, what + ": " + std::string{head.message.substr(0, 160)});
    return link_.give_up(venues::give_up::refused, what + ": " + std::string{head.message.substr(0, 160)} +
                                                       "; check client_id, client_secret, the key's allow-list, and "
                                                       "that the key is of this site (testnet or not)");
  }
  lanes_waiting_ &= ~(1U << from);
  if (lanes_waiting_ != 0)
    return;
  step_ = step::subscription;
  timer_.stop();
  link_.out().emit(venues::stage_reached{venues::stage::subscribing});
  if (link_.trades())
    subscribe();
  finish_if_done();
}

/// The mode is set per symbol or coin, and Bybit lists a symbol without a position only when asked for it by name. So
/// these are the positions that are held, and the main contract of the category.
std::vector<std::string> handshake::position_queries() const {
  if (link_.category() == venues::bybit_category::spot)
    return {};
  auto all = queries_for(link_, {}, "limit=200");
  const auto& coins = link_.config().own.bybit.settle_coins;
  const bool has_usdt = std::find(coins.begin(), coins.end(), "USDT") != coins.end();
  const auto* main = link_.category() == venues::bybit_category::inverse ? "BTCUSD" : has_usdt ? "BTCUSDT" : "BTCPERP";
  all.push_back(queries_for(link_, main, "limit=200").front());
  return all;
}

std::int64_t handshake::requests() const {
  if (!link_.trades())
    return link_.has_login() ? 1 : 0;
  return 1 + static_cast<std::int64_t>(position_queries().size()) + (link_.config().cancel_on_disconnect ? 1 : 0);
}

void handshake::subscribe() {
  const bool is_spot = link_.category() == venues::bybit_category::spot;
  const std::string category{word_of(link_.category())};
  std::vector<std::string> topics{"order." + category, "execution." + category};
  if (!is_spot)
    topics.push_back("position." + category);
  if (link_.config().cancel_on_disconnect) {
    topics.emplace_back(is_spot ? "dcp.spot" : "dcp.future");
    steps_.begin(dcp_step,
                 [this] { rest_.ask({dcp_path}, [this](const rest_outcome& answer) { on_dcp_info(answer); }); });
  }
  steps_.begin(subscription_step, [this, topics] {
    await_frames();
    link_.send(private_lane, write_topics("subscribe", 1, topics));
  });
  for (const auto& query : position_queries())
    steps_.begin(mode_step, [this, query] { check_mode(query); });
}

/// The list itself refuses a row in hedge mode. One page tells enough. Bybit refuses orders in that mode, so a list
/// that is down stops nothing. Nor need a site list the main contract.
void handshake::check_mode(const std::string& query) {
  const bool names_symbol = query.find("symbol=") != std::string::npos;
  read_list<venues::position_report>(rest_, {.path = "/v5/position/list", .queries = {query}, .rows_enough = 1},
                                     [this, names_symbol](const list_outcome<venues::position_report>& list) {
                                       if (list.failure && venues::rest::is_refused_for_good(*list.failure) &&
                                           !(names_symbol && list.failure->breaks_a_rule))
                                         link_.refuse_settings(list.failure->text);
                                       steps_.finish(mode_step);
                                       finish_if_done();
                                     });
}

void handshake::on_dcp_info(const rest_outcome& answer) {
  std::int64_t seconds = 0;
  const std::string product = link_.category() == venues::bybit_category::spot ? "SPOT" : "DERIVATIVES";
  if (answer.failure) {
    auto failure = *answer.failure;
    failure.text.append("; ").append(dcp_advice);
    steps_.fail(dcp_step, failure);
  } else if (!read_dcp_window(*answer.result, product, seconds)) {
    steps_.fail(dcp_step, rest_.unreadable(dcp_path, *answer.result));
  } else {
    if (seconds == 0)
      link_.refuse_settings("DCP is not on for " + product + ": " + dcp_advice);
    dcp_window_ = std::chrono::seconds{seconds};
    steps_.finish(dcp_step);
  }
  finish_if_done();
}

void handshake::on_subscribed(const frame_head& head) {
  if (!steps_.is_open(subscription_step))
    return;
  timer_.stop();
  // The answer to an earlier try may have been lost.
  if (!head.is_ok() && head.message.find("already subscribed") == std::string_view::npos) {
    const auto text = std::string{subscription_step} + ": " + std::string{head.message.substr(0, 160)};
    const bool is_dcp = link_.config().cancel_on_disconnect && head.message.find("dcp") != std::string_view::npos;
    if (!is_dcp)
      return steps_.repeat(subscription_step, {0, 0, venues::disposition::retry, text});
    link_.refuse_settings(text + "; " + dcp_advice);
  }
  steps_.finish(subscription_step);
  finish_if_done();
}

void handshake::await_frames() {
  timer_.start(link_.now().steady + link_.config().query_deadline);
}

void handshake::finish_if_done() {
  if (step_ != step::subscription || !steps_.empty() || link_.is_over())
    return;
  step_ = step::done;
  if (link_.has_trade_lane())
    rest_.survive_bans();
  link_.out().emit(venues::stage_reached{venues::stage::resumed});
}

void handshake::tick() {
  if (login_due_ && *login_due_ <= link_.now().steady)
    log_in();
  steps_.tick();
  if (!timer_.has_run_out(link_.now().steady))
    return;
  timer_.stop();
  const auto what = is_logged_in()               ? subscription_step
                    : (lanes_waiting_ & 1U) != 0 ? "the login of the private lane"
                                                 : "the login of the trade lane";
  const venues::request_failed failure{0, 0, venues::disposition::unknown,
                                       "no answer to " + std::string{what} + " within " +
                                           std::to_string(link_.config().query_deadline.count()) + " ms"};
  is_logged_in() ? steps_.repeat(subscription_step, failure) : link_.fail_setup(failure);
}

} // namespace cafnode::bybit
