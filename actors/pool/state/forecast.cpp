#include "actors/pool/state/forecast.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::pool {

namespace {

struct trend_terms {
  std::string_view word;
  std::string_view title;
  std::string_view unit;
  std::uint32_t limit = 0;
};

constexpr std::array<trend_terms, 6> all_trend_terms{{{"memory", "memory use", "permille", 980},
                                                      {"disk", "disk use", "permille", 990},
                                                      {"sync_time", "the disk's sync time", "us", 1'000'000},
                                                      {"lateness", "thread lateness", "us", 250'000},
                                                      {"latency", "the latency to ", "us", 500'000},
                                                      {"errors", "the error rate at ", "per_hour", 360}}};

const trend_terms& terms_of_trend(trend_kind kind) noexcept {
  return all_trend_terms[static_cast<std::size_t>(kind)];
}

std::string trend_value_text(trend_kind kind, std::uint32_t value) {
  if (unit_of(kind) == "permille")
    return value % 10 == 0 ? fmt::format("{} %", value / 10) : fmt::format("{}.{} %", value / 10, value % 10);
  return unit_of(kind) == "us" ? fmt::format("{} ms", value / 1000) : fmt::format("{} an hour", value);
}

} // namespace

std::string_view word_of(trend_kind kind) noexcept {
  return terms_of_trend(kind).word;
}

std::string_view unit_of(trend_kind kind) noexcept {
  return terms_of_trend(kind).unit;
}

std::uint32_t limit_of(trend_kind kind) noexcept {
  return terms_of_trend(kind).limit;
}

std::string text_of(const forecast& what) {
  const auto left = what.seconds_left;
  const auto subject = fmt::format("{}{}", terms_of_trend(what.kind).title, what.exchange);
  const auto limit = trend_value_text(what.kind, limit_of(what.kind));
  if (left == 0)
    return fmt::format("{} has reached {}", subject, limit);
  return fmt::format("{} is at {} and reaches {} in {}", subject, trend_value_text(what.kind, what.value), limit,
                     left < 120 ? fmt::format("{} s", left) : fmt::format("{} min", left / 60));
}

} // namespace cafnode::pool
