#include "apps/ctl/check/book_check.hpp"

#include "actors/session/machine_settings.hpp"

#include <fmt/format.h>

namespace cafnode::exchange_check {

venues::machine_config feed_config_of(const check_settings& settings, venues::market_feed feed) {
  venues::machine_config config;
  config.auth = venues::auth_method::none;
  config.cancel_on_disconnect = false;
  config.own = settings.login.own;
  config.channels = {session::venue_of(settings.exchange).channel_of(feed, settings.instrument, false)};
  return config;
}

assessment check_book_chain(const check_settings& settings) {
  constexpr std::chrono::seconds watch_time{3};
  constexpr int changes_enough = 100;
  bool has_snapshot = false;
  bool has_gap = false;
  int changes = 0;
  const auto count = [&](const venues::event& happened) {
    has_gap = has_gap || std::holds_alternative<venues::book_gap>(happened);
    if (const auto* book = std::get_if<venues::book_changed>(&happened)) {
      has_snapshot = has_snapshot || book->snapshot;
      changes += book->snapshot ? 0 : 1;
    }
  };
  blocking_connection feed{{settings.exchange, settings.clock, settings.proxy,
                            [&settings] { return settings.interruptions() > 0; }, count, settings.recording}};
  if (!feed.open(feed_config_of(settings, venues::market_feed::book),
                 settings.exchange.connect.deadline + settings.timeout))
    return {verdict::failed, feed.end().text};
  if (!feed.wait([&] { return has_snapshot || has_gap; }, settings.timeout))
    return {verdict::failed, "no book came in time"};
  feed.wait([&] { return has_gap || changes >= changes_enough; }, watch_time);
  if (has_gap)
    return {verdict::failed,
            fmt::format("a gap after {} changes: the book would be subscribed anew at each gap", changes)};
  if (changes == 0)
    return {verdict::not_checked, fmt::format("the book did not change within {} s", watch_time.count())};
  return {verdict::held, fmt::format("{} changes of the book followed each other without a gap", changes)};
}

} // namespace cafnode::exchange_check
