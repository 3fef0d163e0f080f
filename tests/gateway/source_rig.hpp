#pragma once

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "gateway/market/exchange_source.hpp"
#include "runtime/net/proxy_options.hpp"
#include "tests/gateway/market_samples.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <deque>
#include <map>
#include <set>

namespace cafnode::gateway::samples {

using namespace std::chrono_literals;

/// A source and a real board with the proxies "a" and "b", in virtual time, before an exchange that has a trade every
/// 10 ms. A path is a proxy's id, or "direct".
struct source_rig final : base::clock_source {
  struct link final : net::ws_link {
    link(source_rig& of, std::string on, net::ws_link_handler& to) : rig{of}, path{std::move(on)}, handler{to} {
      rig.links.insert(this);
    }

    ~link() override { rig.links.erase(this); }

    void open() override {
      rig.dialed.push_back(path);
      later({}, [this] { handler.on_link_open(); });
    }

    void read_next() override {}

    [[nodiscard]] std::string_view frame() const noexcept override {
      return {text.data(), text.size() - net::frame_padding};
    }

    bool send(std::string_view frame) override {
      const auto request = boost::json::parse(frame).as_object();
      const auto& method = request.at("method");
      std::string result = R"("ok")";
      if (method == "public/subscribe") {
        result = boost::json::serialize(request.at("params").at("channels"));
        is_subscribed = true;
      }
      if (const auto* marks = method == "relay.ping" ? request.at("params").as_object().if_contains("marks") : nullptr)
        rig.marks_asked.push_back(boost::json::serialize(*marks));
      rig.reads_sent += method == "public/ticker" ? 1 : 0;
      const auto answer =
          fmt::format(R"({{"jsonrpc":"2.0","id":{},"result":{}}})", request.at("id").as_int64(), result);
      deliver(answer, method == "public/ticker" ? rig.read_time : 0s);
      return true;
    }

    void close(std::uint16_t /*code*/, std::string_view /*reason*/) override {}

    [[nodiscard]] std::size_t queued_bytes() const noexcept override { return 0; }

    [[nodiscard]] std::uint64_t bytes_received() const noexcept override { return received; }

    void deliver(const std::string& frame, base::duration delay = {}) {
      later(delay + rig.lags[path], [this, frame] {
        text = frame + std::string(net::frame_padding, ' ');
        received += frame.size();
        handler.on_link_frame();
      });
    }

    void later(base::duration delay, std::function<void()> work) {
      rig.loop.post_after(delay, [is = std::weak_ptr{alive}, work = std::move(work)] {
        if (!is.expired())
          work();
      });
    }

    source_rig& rig;
    std::string path;
    net::ws_link_handler& handler;
    std::string text = std::string(net::frame_padding, ' ');
    std::uint64_t received = 0;
    bool is_subscribed = false;
    std::shared_ptr<bool> alive = std::make_shared<bool>();
  };

  source_rig() {
    loop.clock = this;
    loop.post_after = [this](base::duration delay, std::function<void()> work) {
      due.emplace(at + delay, std::move(work));
    };
    loop.make_link = [this](const net::dial_options& options, net::link_limits, net::ws_link_handler& handler) {
      return std::make_unique<link>(*this, options.proxy ? options.proxy->name : "direct", handler);
    };
    exchange.name = "deribit";
    exchange.url.tls = false;
    const auto config = std::make_shared<const conf::exchange_config>(exchange);
    conf::node_config node;
    egress::egress_plan plan{.demands = {{"default", config}}};
    plan.settings.rotate_every = {};
    plan.settings.cool_down = 1h; // it rotates only when a test asks
    for (const char* id : {"a", "b"}) {
      auto& one = node.egress.proxies.emplace_back();
      one.id = one.host = id;
      auto dial = std::make_shared<net::proxy_options>();
      dial->name = id;
      plan.proxies.push_back(std::make_shared<const egress::proxy>(egress::proxy{one, dial}));
    }
    proxies->with([&](egress::egress_state& state, base::moment) {
      state.want(node);
      state.routes.use(plan, at);
    });
    at += 1min; // the budgets fill
    source.emplace(loop, source_spec{.exchange = config, .proxies = proxies, .name = "gateway/deribit"}, topics,
                   [this](const topic*) { take_news(); });
  }

  [[nodiscard]] base::moment now() const override { return {at, base::wall_time{} + unix_ms() * 1ms}; }

  [[nodiscard]] std::int64_t unix_ms() const { return at.time_since_epoch() / 1ms; }

  void pass_checks() {
    proxies->with([this](egress::egress_state& state, base::moment) {
      for (const auto& each : state.routes.routes_of({}))
        state.routes.passed(*each, 1ms, at);
    });
  }

  void use_group(std::string group) {
    exchange.egress = std::move(group);
    source->follow(std::make_shared<const conf::exchange_config>(exchange), nullptr);
  }

  void read() {
    source->read({.method = "public/ticker", .params = "{}"},
                 [this](const read_result& result) { ++answers[result.reason]; });
  }

  void pass(base::duration span) {
    for (const auto end = at + span; at < end; at += 10ms) {
      const auto trade = fmt::format(
          R"({{"jsonrpc":"2.0","method":"subscription","params":{{"channel":"trades.X.100ms",)"
          R"("data":[{{"trade_seq":{0},)"
          R"("trade_id":"{0}","instrument_name":"X","direction":"buy","price":1,"amount":1,"timestamp":{1}}}]}}}})",
          ++traded, unix_ms());
      for (auto* each : links)
        if (each->is_subscribed)
          each->deliver(trade);
      while (!due.empty() && due.begin()->first <= at)
        due.extract(due.begin()).mapped()();
      source->tick();
      take_news();
    }
  }

  void take_news() {
    while (const auto news = reader.next(at)) {
      if (!news->update) {
        ++stale_marks;
        continue;
      }
      for (const auto& each : news->update->trades)
        jumps += std::exchange(last_trade, each.number) + 1 != each.number ? 1 : 0;
    }
  }

  /// The paths of the sockets that there are.
  [[nodiscard]] std::multiset<std::string> paths() const {
    std::multiset<std::string> all;
    for (const auto* each : links)
      all.insert(each->path);
    return all;
  }

  base::time_point at = start;
  std::multimap<base::time_point, std::function<void()>> due;
  std::set<link*> links;
  std::map<std::string, base::duration> lags; // by path, of what comes back
  base::duration read_time{};
  std::vector<std::string> dialed;
  std::map<venues::refusal_reason, int> answers;
  int reads_sent = 0;
  int stale_marks = 0;
  std::vector<std::string> marks_asked; // of a relay
  int jumps = 0;                        // between the numbers of trades
  std::uint64_t traded = 1;             // so the first is a jump
  std::uint64_t last_trade = 0;
  event_loop loop;
  conf::exchange_config exchange;
  std::shared_ptr<egress::board> proxies = std::make_shared<egress::board>(*this, "node");
  topic_table topics{"deribit"};
  topic_reader reader{topics.want({topic_kind::trades, "X"}, start), {}};
  std::optional<exchange_source> source;
};

} // namespace cafnode::gateway::samples
