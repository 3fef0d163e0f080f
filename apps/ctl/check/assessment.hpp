#pragma once

#include "actors/venues/event.hpp"
#include "conf/node_config.hpp"

#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace cafnode::exchange_check {

enum class verdict : std::uint8_t { held, failed, not_checked };

[[nodiscard]] std::string_view to_string(verdict of) noexcept;

/// A key of the exchange's entry, and a value that fits what was measured.
struct proposal {
  std::string key;
  std::string value;
};

struct assessment {
  exchange_check::verdict verdict = verdict::not_checked;
  std::string message;
  std::vector<proposal> proposals{};
};

/// How long one query was behind, counted from the answer to the request that it was to show.
struct lag_sample {
  std::chrono::milliseconds missed_until{0};          // when the last query that lacked it was asked
  std::optional<std::chrono::milliseconds> seen_by{}; // when the first one that had it was answered
  std::string failure{};                              // of a query
};

/// The exchange's clock showed `exchange_ms` at some time between the two of ours.
struct clock_sample {
  std::int64_t asked_ms = 0;
  std::int64_t answered_ms = 0;
  std::int64_t exchange_ms = 0;

  [[nodiscard]] std::int64_t offset_ms() const noexcept {
    return exchange_ms == 0 ? 0 : exchange_ms - (asked_ms + answered_ms) / 2;
  }
};

/// The longest times from sending an order, an edit or a cancel. None: that never came.
struct order_times {
  std::optional<std::chrono::milliseconds> answer;
  std::optional<std::chrono::milliseconds> report; // by the stream
};

[[nodiscard]] assessment assess_answer_time(std::chrono::milliseconds longest, const conf::order_config& configured);
[[nodiscard]] assessment assess_stream_lag(const order_times& times);
/// Of a page of closed orders. A page that is not sorted by time need not have the latest ones.
[[nodiscard]] assessment assess_list_order(std::span<const venues::order_report> closed);
[[nodiscard]] assessment assess_clock(const clock_sample& sample);
[[nodiscard]] assessment assess_lag(std::span<const lag_sample> samples, std::chrono::milliseconds allowed);

/// `told`: 0 if the exchange did not say.
[[nodiscard]] assessment assess_limit(std::int64_t told, std::int64_t configured,
                                      std::chrono::milliseconds window = std::chrono::seconds{1});

/// Of an order that the exchange must refuse for the `expected` cause. `is_in_book`: it was seen to rest or to trade.
[[nodiscard]] assessment assess_refusal(const std::optional<venues::request_failed>& failure, bool is_expected,
                                        bool is_in_book);

/// When a cancel timer runs out, in Unix ms of the exchange's clock.
struct timer_span {
  std::int64_t earliest_ms = 0;
  std::int64_t latest_ms = 0;
};

/// Of an order that was left to a cancel timer. Unless the exchange tells the cause, the time is all that shows it.
[[nodiscard]] assessment assess_firing(const venues::order_report& order, const timer_span& due, bool tells_cause);

/// Whether what an exchange said when it refused a login or an order is about the position mode.
[[nodiscard]] bool blames_position_mode(std::string_view text);

/// What to look at after a failed login, the likeliest cause first. `is_refused`: the exchange answered, and said no.
[[nodiscard]] std::vector<std::string> login_advice(const conf::exchange_config& exchange, bool is_refused);

/// A host of the entry that is neither loopback nor its venue's testnet; empty: there is none.
[[nodiscard]] std::string live_host_of(const conf::exchange_config& exchange);

/// A buy a fifth below the market, and the lower price that it is amended to. The amount is the least that both allow.
struct far_order {
  base::numeric price;
  base::numeric amended_price;
  base::numeric amount;
};

/// None where the instrument's rules leave no such prices.
[[nodiscard]] std::optional<far_order> far_order_of(const venues::instrument_rules& rules, base::numeric market);

} // namespace cafnode::exchange_check
