#pragma once

#include "actors/egress/address_guard.hpp"
#include "conf/venue_profile.hpp"
#include "tests/actors/egress/egress_rig.hpp"

namespace cafnode::egress {

/// An HTTP request whose server the test plays.
struct played_request {
  void answer(int status, std::chrono::milliseconds retry_after = {}) const {
    done(net::http_reply_read{status, "<html>", retry_after});
  }

  void answer_with_count(std::string used) const {
    done(net::http_reply_read{200, "{}", {}, {{"x-mbx-used-weight-1m", std::move(used)}}});
  }

  [[nodiscard]] bool has_left() const { return done != nullptr; }

  [[nodiscard]] std::string failure() const {
    return outcome && !*outcome && !outcome->fault().sent ? outcome->fault().detail : "";
  }

  std::function<bool()> may_write;
  address_guard::on_outcome done;
  std::optional<net::http_outcome> outcome;
  std::unique_ptr<net::http_ask> ask;
};

/// A node with one exchange that has address rules, and its note on disk.
struct guard_rig : egress_rig {
  explicit guard_rig(std::size_t count = 0, std::string node = "tokyo-1", std::string address = {},
                     conf::venue venue = conf::venue::bybit)
      : egress_rig{count, std::move(node)} {
    exchange = conf::default_exchange(venue);
    exchange.name = "deribit"; // as the requests for proxies name it
    exchange.url.host = "stream.test";
    exchange.url.hosts = {{"rest", "api.test"}};
    auto& pool = exchange.connections.emplace_back();
    pool.name = "quotes";
    pool.is_pool = true;
    config.exchanges = {exchange};
    config.outgoing_address = std::move(address);
    state().want(config);
    state().save = [this](std::string bytes) { note = std::move(bytes); };
    start();
  }

  [[nodiscard]] address_guard guard(std::shared_ptr<way> through = nullptr, purpose use = purpose::orders) const {
    return {proxies, exchange, std::move(through), use};
  }

  [[nodiscard]] std::unique_ptr<open_socket> open(const address_guard& by) {
    auto made = std::make_unique<open_socket>();
    const auto play = [&made](net::dial_options options, net::link_limits,
                              net::ws_link_handler& handler) -> std::unique_ptr<net::ws_link> {
      auto link = std::make_unique<played_link>(std::move(options), handler);
      made->peer = link.get();
      return link;
    };
    made->link = by.link({play, timers()}, {}, {}, *made, false);
    made->link->open();
    return made;
  }

  [[nodiscard]] std::unique_ptr<played_request> ask(const address_guard& by, std::int64_t weight = 1,
                                                    bool is_urgent = false) {
    auto made = std::make_unique<played_request>();
    const auto play = [one = made.get()](std::function<bool()> may_write, address_guard::on_outcome done) {
      one->may_write = std::move(may_write);
      one->done = std::move(done);
      return std::make_unique<net::http_ask>();
    };
    made->ask = by.ask(
        timers(), play, {}, [one = made.get()](net::http_outcome outcome) { one->outcome = std::move(outcome); },
        weight, is_urgent);
    return made;
  }

  void get_banned() { ask(guard())->answer(403); }

  /// As from the log, or from its disk after a restart.
  void read(const std::string& bytes) const { state().merge_bans(bytes, clock.at); }

  [[nodiscard]] std::string hindrance() const { return guard().hindrance().value_or(no_way{}).why; }

  [[nodiscard]] std::chrono::milliseconds ban_left() const {
    const auto bans = proxies->view().bans;
    return std::chrono::milliseconds{bans.empty() ? 0 : bans.front().left_ms};
  }

  conf::node_config config;
  std::string note;
};

} // namespace cafnode::egress
