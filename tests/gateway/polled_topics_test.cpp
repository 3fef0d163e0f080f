#include "gateway/market/market_json.hpp"
#include "gateway/market/polled_topics.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway::polled_test {

struct fixture {
  void pass(std::chrono::seconds span) {
    now = now + span;
    topics->tick();
  }

  /// Empty: there is no news.
  std::string next_of(topic_reader& reader) const {
    const auto news = reader.next(now.steady);
    return news ? market_notification(reader.of(), *news, false) : "";
  }

  base::moment now{};
  std::vector<on_data<venues::instrument_stats>> stats;
  on_data<std::vector<venues::candle>> candles;
  std::int64_t count = 0;
  std::shared_ptr<polled_topics> topics = std::make_shared<polled_topics>(
      "e", polled_topics::sources{[this](const std::string&, auto done) { stats.push_back(std::move(done)); },
                                  [this](const venues::candle_query& wanted, auto done) {
                                    count = wanted.count;
                                    candles = std::move(done);
                                  },
                                  {},
                                  [this] { return now; }});
};

TEST_CASE_FIXTURE(fixture, "stats are sent when they change, and are stale after a failed read") {
  topic_reader reader{topics->want("k", {topic_kind::stats, "X"}, nullptr), {}};
  const auto after = [&](const base::result<venues::instrument_stats, market_fault>& read) {
    pass(polled_topics::poll_every);
    stats.back()(read);
    return next_of(reader);
  };
  const venues::instrument_stats same{.funding_rate = numeric{}};
  CHECK(after(same).find(R"("funding_rate":"0","open_interest":null)") != std::string::npos);
  CHECK(after(same).empty());
  CHECK(after(base::failure{market_fault{}}).find("stale") != std::string::npos);
  CHECK(!after(same).empty());
}

TEST_CASE_FIXTURE(fixture, "candles go on from the newest that was sent") {
  topic_reader reader{topics->want("k", candle_topic("X", "1m"), nullptr), {}};
  pass(std::chrono::seconds{60});
  candles(std::vector<venues::candle>{{60'000}});
  CHECK(next_of(reader).find(R"("instrument":"X","period":"1m")") != std::string::npos);
  pass(std::chrono::seconds{600});
  CHECK(count == 12);
  candles(std::vector<venues::candle>{{0}, {60'000}, {120'000}});
  CHECK(next_of(reader).find(R"("candles":[{"start_ms":120000,)") != std::string::npos);
}

TEST_CASE_FIXTURE(fixture, "polled topics and their reads are bounded, and end with their last reader") {
  std::vector<std::shared_ptr<topic>> held;
  for (const std::string reader : {"a", "b", "c"}) {
    while (auto one = topics->want(reader, {topic_kind::stats, std::to_string(held.size())}, nullptr))
      held.push_back(std::move(one));
    CHECK(held.size() == (reader == "a" ? polled_topics::reader_topics_max : polled_topics::topics_max));
  }
  topics->tick();
  CHECK(std::ssize(stats) == polled_topics::poll_rate.pool);
  held.clear();
  topics->tick();
  stats.front()(venues::instrument_stats{});
  CHECK(topics->is_idle());
}

} // namespace cafnode::gateway::polled_test
