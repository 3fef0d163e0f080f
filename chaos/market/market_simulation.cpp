#include "chaos/market/market_simulation.hpp"

#include "actors/session/from_config.hpp"
#include "chaos/market/market_checker.hpp"
#include "chaos/market/market_mutants.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/point_table.hpp"
#include "chaos/run/world.hpp"
#include "chaos/world/memory_http.hpp"
#include "conf/venue_profile.hpp"
#include "gateway/market/exchange_source.hpp"
#include "gateway/market/market_json.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;
using gateway::topic_kind;

constexpr auto source_tick = 50ms;
constexpr auto warm_up_span = 4s;
constexpr auto calm_span = 30s;   // of a run without faults
constexpr auto repair_max = 110s; // after a fault: the longest pause is half as much again as feed_watch's
constexpr int repairs_max = 7;    // of a book, for one fault

struct market_fault_kind {
  std::string_view name;
  std::string_view json; // without the closing brace
};

constexpr std::array market_fault_kinds{
    market_fault_kind{"book_muted", R"({"type":"mute_channel","params":{"channel":"book"})"},
    market_fault_kind{"book_muted_once", R"({"type":"mute_channel","params":{"channel":"book","until":"subscribe"})"},
    market_fault_kind{"ticker_muted", R"({"type":"mute_channel","params":{"channel":"ticker"})"},
    market_fault_kind{"mark_muted", R"({"type":"mute_channel","params":{"channel":"mark"})"},
    market_fault_kind{"trades_muted", R"({"type":"mute_channel","params":{"channel":"trades"})"},
    market_fault_kind{"book_late", R"({"type":"lag_channel","params":{"channel":"book","ms":4000})"},
    market_fault_kind{"feed_late", R"({"type":"lag_channel","params":{"ms":1500})"},
    market_fault_kind{"crossed_once", R"({"type":"cross_book","count":1)"},
    market_fault_kind{"crossed", R"({"type":"cross_book")"},
    market_fault_kind{"mark_frozen", R"({"type":"bad_mark","params":{"how":"frozen"})"},
    market_fault_kind{"mark_future", R"({"type":"bad_mark","params":{"how":"future"})"},
    market_fault_kind{"mark_zero", R"({"type":"bad_mark","params":{"how":"zero"})"},
    market_fault_kind{"gap", R"({"type":"gap","count":1)"},
};

constexpr market_fault_kind late_ticker{"ticker_late",
                                        R"({"type":"lag_channel","params":{"channel":"ticker","ms":4000})"};

struct market_plan {
  conf::venue venue = conf::venue::deribit;
  sim::virtual_options exchange;
  market_terms terms;
  std::string_view shape = "busy";
  std::vector<std::pair<market_fault_kind, std::chrono::milliseconds>> faults; // one after the other
};

market_plan draw_market_plan(std::uint64_t seed) {
  constexpr std::array all_venues{conf::venue::deribit, conf::venue::bybit, conf::venue::okx, conf::venue::binance};
  auto chance = stream(seed, "market");
  market_plan plan;
  plan.venue = all_venues[seed % all_venues.size()];
  plan.terms.mark_holds = plan.venue == conf::venue::okx ? 11s : 5s;
  auto& exchange = plan.exchange;
  exchange.start = world::beginning;
  exchange.venue = conf::word_of(plan.venue);
  exchange.front.seed = chance.next();
  exchange.front.settings["step_ms"] = 50;
  exchange.own.levels = 4;
  exchange.own.market_tick_ms = 500;
  exchange.own.taker_percent = 50;
  const auto shape = chance.between(0, 9);
  if (shape < 2) {
    plan.shape = "quiet";
    exchange.own.market_tick_ms = 17'000;
  } else if (shape == 2 && plan.venue == conf::venue::binance) {
    plan.shape = "deep";
    plan.terms.is_deep = true;
    exchange.own.levels = 800;
    exchange.own.volatility = 50;
  } else if (shape > 2) {
    plan.terms.has_faults = true;
    for (auto left = chance.between(1, 2); left > 0; --left)
      plan.faults.emplace_back(
          market_fault_kinds[static_cast<std::size_t>(chance.between(0, std::ssize(market_fault_kinds) - 1))],
          std::chrono::milliseconds{chance.between(3'000, 30'000)});
    if (auto own = stream(seed, "late_ticker"); own.between(0, 3) == 0)
      plan.faults.emplace_back(late_ticker, std::chrono::milliseconds{own.between(6'000, 20'000)});
  }
  return plan;
}

/// An exchange, and the gateway's source that reads it.
struct market_feed {
  market_feed(const market_plan& plan, timeline& time, std::function<void(const gateway::topic&)> on_update)
      : exchange{plan.exchange},
        party{exchange},
        http{std::make_shared<memory_http>(exchange, time.agenda(), weather, dial_origin{})},
        topics{plan.exchange.venue} {
    time.add(party);
    auto& agenda = time.agenda();
    loop.clock = &agenda;
    loop.post_after = [&agenda](base::duration wait, std::function<void()> work) {
      agenda.at(agenda.now().steady + wait, std::move(work));
    };
    loop.post = std::bind_front(loop.post_after, base::duration{});
    loop.make_link = [this, &agenda](net::dial_options options, net::link_limits limits, net::ws_link_handler& to) {
      return std::make_unique<memory_link>(exchange, agenda, weather, std::move(options), limits, to);
    };
    loop.ask_http = std::bind_front(&memory_http::ask, http);
    auto config = conf::default_exchange(plan.venue);
    config.name = plan.exchange.venue;
    config.url.host = "127.0.0.1";
    config.url.port = 9443;
    config.url.tls = false;
    config.url.hosts = {};
    simulated(plan.venue).configure({.venue = plan.venue}, config); // for its first market
    topics.follow(session::venue_of(config).market, session::venue_settings_of(config));
    source.emplace(loop, gateway::source_spec{std::make_shared<const conf::exchange_config>(std::move(config))}, topics,
                   [on_update = std::move(on_update)](const gateway::topic* changed) {
                     if (changed != nullptr && changed->is_live())
                       on_update(*changed);
                   });
  }

  sim::virtual_exchange exchange;
  exchange_party party;
  link_weather weather;
  std::shared_ptr<memory_http> http;
  gateway::event_loop loop;
  gateway::topic_table topics;
  std::optional<gateway::exchange_source> source;
};

class market_run {
public:
  explicit market_run(market_plan plan)
      : plan_{std::move(plan)},
        instrument_{simulated(plan_.venue).markets.front().instrument},
        checker_{plan_.terms},
        served_{plan_, time_, [this](const gateway::topic& of) { checker_.note_served(of); }},
        truth_{plan_, time_, [this](const gateway::topic& of) { checker_.note_truth(*of.latest()); }} {
    served_.weather.tap = [this](const sent_message& sent) { note_request(sent.text); };
    for (const auto kind : {topic_kind::book, topic_kind::ticker, topic_kind::trades})
      readers_.emplace_back(served_.topics.want({kind, instrument_}, time_.now()), gateway::reading_rules{});
  }

  driver::run_result run() {
    ++result_.counters[std::string{plan_.shape}];
    pass(warm_up_span, false);
    if (plan_.faults.empty())
      pass(calm_span);
    for (const auto& [kind, lasts] : plan_.faults)
      go_through(kind, lasts);
    result_.violations = checker_.violations();
    result_.fingerprint = std::hash<std::string>{}(result_.story);
    for (const auto& each : result_.violations)
      tell(each.headline);
    return std::move(result_);
  }

private:
  void go_through(const market_fault_kind& kind, std::chrono::milliseconds lasts) {
    ++result_.counters[std::string{kind.name}];
    sim::http_call call;
    call.method = "POST";
    call.aim_at("/faults");
    call.headers = {{"host", "localhost"}};
    call.body = fmt::format(R"({},"for_ms":{}}})", kind.json, lasts.count());
    tell("FAULT " + call.body);
    if (const auto answer = served_.exchange.control(call); answer.status >= 300)
      checker_.fail("fault_refused", call.body);
    book_repairs_ = 0;
    pass(lasts);
    // All must then stay live for longer than it takes to notice a fault.
    const auto end = time_.now() + repair_max;
    for (auto live_since = time_.now(); time_.now() - live_since < market_checker::wrong_max && time_.now() < end;) {
      pass(source_tick);
      if (std::ranges::any_of(readers_, [](const auto& each) { return each.of().stale_since().has_value(); }))
        live_since = time_.now();
    }
    for (const auto& each : readers_)
      if (each.of().stale_since())
        checker_.fail("not_repaired", each.of().why_stale());
    if (book_repairs_ > repairs_max)
      checker_.fail("repair_storm", fmt::format("the book was subscribed anew {} times", book_repairs_));
  }

  void pass(base::duration span, bool is_checked = true) {
    for (const auto end = time_.now() + span; time_.now() < end;) {
      for (auto* each : {&served_, &truth_}) {
        static_cast<void>(each->topics.want({topic_kind::ticker, instrument_}, time_.now(), true));
        each->source->tick();
      }
      time_.pass(source_tick);
      for (std::size_t at = 0; at < readers_.size(); ++at)
        note_state(readers_[at].of(), was_stale_.at(at));
      if (is_checked)
        checker_.look(readers_[0].of(), readers_[1].of(), readers_[2].of(), time_.agenda().now());
    }
  }

  void note_state(const gateway::topic& of, bool& was_stale) {
    const bool is_stale = of.stale_since().has_value();
    if (std::exchange(was_stale, is_stale) == is_stale)
      return;
    result_.counters["stale"] += is_stale ? 1 : 0;
    tell(fmt::format("{} is {}", to_string(of.name().kind), is_stale ? "stale: " + of.why_stale() : "live"));
  }

  void note_request(std::string_view text) {
    const auto lower = sim::lower_case(text);
    const auto has = [&lower](std::string_view part) { return lower.find(part) != std::string::npos; };
    if (has("subscribe"))
      tell(std::string{text});
    book_repairs_ += has("unsubscribe") && (has("book.") || has("\"books\"") || has("@depth")) ? 1 : 0;
  }

  void tell(const std::string& line) {
    result_.story += fmt::format("{:>7} ms  {}\n", (time_.now() - world::beginning.steady) / 1ms, line);
  }

  market_plan plan_;
  std::string instrument_;
  driver::run_result result_;
  int book_repairs_ = 0;
  timeline time_{world::beginning, base::turn_order{}};
  market_checker checker_;
  market_feed served_;
  market_feed truth_;
  std::deque<gateway::topic_reader> readers_; // of the book, the ticker and the trades
  std::array<bool, 3> was_stale_{};
};

} // namespace

driver::simulation_info market_simulation::info() const {
  return {.name = "market",
          .help = "Simulate market data whose channels are muted, late or crossed",
          .mutants = market_mutants};
}

driver::run_result market_simulation::run(const driver::trial& wanted) {
  point_table points{wanted.seed, wanted.mutant};
  points.silence();
  const base::point_scope asked{points};
  auto result = market_run{draw_market_plan(wanted.seed)}.run();
  result.mutant_reached = points.mutant_reached() != 0;
  if (wanted.made_for != driver::purpose::replay)
    result.story.clear();
  return result;
}

} // namespace cafnode::chaos
