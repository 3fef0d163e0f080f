#include "bench/health_week.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace cafnode::bench {

namespace {

constexpr double hour_s = 3'600;

bool is_capacity(pool::trend_kind kind) {
  return kind == pool::trend_kind::memory || kind == pool::trend_kind::disk;
}

} // namespace

health_week::health_week(std::uint64_t seed) : chance_{seed} {
  for (auto& node : signals_)
    for (std::size_t kind = 0; kind < kinds; ++kind) {
      auto& each = node[kind];
      const bool is_level = is_capacity(static_cast<pool::trend_kind>(kind));
      each.usual = is_level ? uniform(0.2, 0.8) : uniform(0.002, 0.3);
      each.noise = is_level ? uniform(0, 0.01) : uniform(0.05, 0.3);
      each.wave = uniform(0, 0.15) * std::min(each.usual, 1 - each.usual);
      draw_episode(each);
    }
  draw_fault();
}

double health_week::uniform(double least, double most) {
  return least + (most - least) * static_cast<double>(chance_.next() >> 11U) * 0x1p-53;
}

std::int64_t health_week::log_uniform(double least, double most) {
  return std::llround(std::exp(uniform(std::log(least), std::log(most))));
}

void health_week::draw_fault() {
  fault_.node = chance_.next() % nodes;
  fault_.kind = static_cast<pool::trend_kind>(chance_.next() % kinds);
  fault_.begins_s = now_s_ + log_uniform(hour_s / 2, 8 * hour_s);
  fault_.fails_s = fault_.begins_s + log_uniform(120, 6 * hour_s);
  fault_.power = chance_.chance(1, 3) ? uniform(1.5, 3) : 1;
  fault_.steps = chance_.chance(1, 4) ? uniform(20, 100) : 0;
  fault_.orders = chance_.between(10, 200);
}

/// A spike may pass the limit. A plateau or a sawtooth (a cache, a log until its rotation) takes up to 85 % of the
/// room.
void health_week::draw_episode(signal& of) {
  auto& next = of.harmless;
  next.is = static_cast<shape>(chance_.between(0, static_cast<std::int64_t>(shape::frozen)));
  next.begins_s = now_s_ + log_uniform(600, 12 * hour_s);
  const bool is_brief = next.is == shape::spike || next.is == shape::wild;
  next.ends_s =
      next.begins_s + (is_brief ? log_uniform(1, 15) : log_uniform(20, next.is == shape::sawtooth ? 3 * hour_s : 600));
  next.height = next.is == shape::wild ? 1'000 : uniform(0.1, is_brief ? 2 : 0.85);
}

double health_week::rise_of(const episode& one) const {
  if (now_s_ < one.begins_s || now_s_ >= one.ends_s)
    return 0;
  const auto part = static_cast<double>(now_s_ - one.begins_s) / static_cast<double>(one.ends_s - one.begins_s);
  return one.is == shape::sawtooth ? one.height * part : one.height;
}

double health_week::rise_by_fault(std::size_t node, pool::trend_kind kind) const {
  if (fault_.node != node || fault_.kind != kind || now_s_ < fault_.begins_s)
    return 0;
  const auto part =
      std::pow(static_cast<double>(now_s_ - fault_.begins_s) / static_cast<double>(fault_.fails_s - fault_.begins_s),
               fault_.power);
  return fault_.steps == 0 ? part : std::floor(part * fault_.steps) / fault_.steps;
}

void health_week::measure(std::size_t node, pool::trend_kind kind, double daytime) {
  auto& each = signals_[node][static_cast<std::size_t>(kind)];
  if (now_s_ >= each.harmless.ends_s)
    draw_episode(each);
  const bool has_begun = now_s_ >= each.harmless.begins_s;
  if (has_begun && each.harmless.is == shape::missing)
    return;
  if (!has_begun || each.harmless.is != shape::frozen) {
    const auto usual = each.usual + each.wave * daytime;
    const auto rise = std::max(
        {rise_of(each.harmless), rise_by_fault(node, kind), kind == pool::trend_kind::latency ? rise_of(common_) : 0});
    each.last = (usual + rise * (1 - usual)) * (1 + each.noise * uniform(-1, 1)) * pool::limit_of(kind);
  }
  const bool is_of_exchange = kind == pool::trend_kind::latency || kind == pool::trend_kind::errors;
  measured_[node].push_back({kind, is_of_exchange ? "deribit" : "", static_cast<std::uint32_t>(each.last)});
}

void health_week::advance() {
  if (now_s_++ == fault_.fails_s)
    draw_fault();
  if (now_s_ >= common_.ends_s) {
    common_ = {shape::sawtooth, now_s_ + log_uniform(6 * hour_s, 48 * hour_s), 0, uniform(1, 1.5)};
    common_.ends_s = common_.begins_s + log_uniform(120, hour_s);
  }
  const auto daytime = std::sin(2 * std::numbers::pi * static_cast<double>(now_s_) / (24 * hour_s));
  for (std::size_t node = 0; node < nodes; ++node) {
    measured_[node].clear();
    for (std::size_t kind = 0; kind < kinds; ++kind)
      measure(node, static_cast<pool::trend_kind>(kind), daytime);
  }
}

} // namespace cafnode::bench
