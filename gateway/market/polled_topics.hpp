#pragma once

#include "gateway/market/market_service.hpp"

namespace cafnode::gateway {

/// The stats and candles of one exchange. They change slowly, so they are read again and again, and nothing is added to
/// the path of a tick. Stats that a ticker's frame has are taken from there.
class polled_topics : public std::enable_shared_from_this<polled_topics> {
public:
  static constexpr std::chrono::seconds poll_every{2};
  static constexpr std::chrono::milliseconds ticker_read_every{250};
  /// Of all topics together, so more than eight are each read less often.
  static constexpr base::token_bucket_config poll_rate{8, 4};
  static constexpr std::size_t topics_max = 240;
  static constexpr std::size_t reader_topics_max = 120;

  struct sources {
    std::function<void(const std::string& instrument, on_data<venues::instrument_stats>)> read_stats;
    std::function<void(venues::candle_query, on_data<std::vector<venues::candle>>)> read_candles;
    std::function<std::optional<venues::instrument_stats>(std::string_view frame)> stats_in_ticker;
    std::function<base::moment()> now;
  };

  polled_topics(std::string exchange, sources from);

  /// The instrument of a topic of stats or candles.
  [[nodiscard]] static std::string instrument_of(const topic_name& name);
  [[nodiscard]] static std::optional<venues::candle_period> period_of(const topic_name& name);

  /// Null: there are too many. With a `ticker`, whose own table bounds it, the topic is not polled.
  [[nodiscard]] std::shared_ptr<topic> want(std::string_view reader, const topic_name& name,
                                            std::shared_ptr<topic> ticker);
  /// Drops the topics that nobody holds, and reads those that are due.
  void tick();

  [[nodiscard]] bool is_idle() const noexcept { return rows_.empty(); }

private:
  struct row {
    std::shared_ptr<topic> kept;
    std::string reader;
    std::unique_ptr<topic_reader> ticker{};
    base::time_point due{}; // the end of time while it is being read
    std::optional<venues::instrument_stats> stats{};
    std::optional<venues::candle> newest{};
  };

  template<class Data>
  [[nodiscard]] on_data<Data> taker_for(const row& one);
  void poll(row& one);
  void follow_ticker(row& one);
  void take(row& one, const venues::instrument_stats& stats);
  void take(row& one, std::vector<venues::candle> candles);
  void publish(row& one, json_writer members);

  std::string exchange_;
  sources from_;
  base::token_bucket polls_;
  std::map<topic_name, row> rows_;
};

} // namespace cafnode::gateway
