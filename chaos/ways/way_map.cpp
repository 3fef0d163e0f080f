#include "chaos/ways/way_map.hpp"

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds sent_again{200}; // Linux's shortest time for that
constexpr std::chrono::milliseconds passed_by{25};
constexpr std::chrono::milliseconds queue_max{200}; // of a narrow way: beyond it datagrams are dropped

void add_weather(way_weather& sum, const way_weather& more) {
  sum.delay += more.delay;
  sum.jitter += more.jitter;
  sum.lost_percent = std::max(sum.lost_percent, more.lost_percent);
  sum.doubled_percent = std::max(sum.doubled_percent, more.doubled_percent);
  sum.passed_percent = std::max(sum.passed_percent, more.passed_percent);
  if (more.kbit_per_second != 0 && (sum.kbit_per_second == 0 || more.kbit_per_second < sum.kbit_per_second))
    sum.kbit_per_second = more.kbit_per_second;
  sum.is_cut = sum.is_cut || more.is_cut;
  sum.lacks_udp = sum.lacks_udp || more.lacks_udp;
}

} // namespace

std::vector<way> ways_named(std::string_view target, const std::vector<std::string>& nodes) {
  const auto sign = target.find_first_of(">+");
  const auto first = target.empty() ? "all" : target.substr(0, sign);
  const auto second = sign == std::string_view::npos ? "all" : target.substr(sign + 1);
  const bool is_one_way = sign != std::string_view::npos && target[sign] == '>';
  const auto fits = [&](way over) {
    return (first == "all" || first == nodes[over.from]) && (second == "all" || second == nodes[over.to]);
  };
  std::vector<way> found;
  for (way over; over.from < nodes.size(); ++over.from)
    for (over.to = 0; over.to < nodes.size(); ++over.to)
      if (over.from != over.to && (fits(over) || (!is_one_way && fits(over.back()))))
        found.push_back(over);
  return found;
}

std::vector<std::string> names_of(const std::vector<way>& ways, const std::vector<std::string>& nodes) {
  std::vector<std::string> names;
  for (const auto& each : ways)
    names.push_back(nodes[each.from] + ">" + nodes[each.to]);
  return names;
}

way_map::way_map(const std::vector<std::size_t>& regions, distances apart, std::uint64_t seed)
    : nodes_{regions.size()} {
  base::rng seeds{seed};
  for (const auto from : regions)
    for (const auto to : regions)
      ways_.push_back({base::rng{seeds.next()}, way_between(apart, from, to)});
}

std::uint64_t way_map::begin(const way_fault& fault, base::time_point now) {
  faults_.emplace(++last_fault_, fault);
  for (const auto over : fault.ways)
    sum_up(over, now);
  return last_fault_;
}

void way_map::heal(std::uint64_t fault, base::time_point now) {
  if (const auto found = faults_.extract(fault))
    for (const auto over : found.mapped().ways)
      sum_up(over, now);
}

void way_map::sum_up(way over, base::time_point now) {
  auto& there = of(over);
  if (!there.weather.is_cut)
    there.cut_since = now;
  there.weather = {};
  for (const auto& [number, fault] : faults_)
    if (std::ranges::count(fault.ways, over) != 0)
      add_weather(there.weather, fault.weather);
  if (there.weather.kbit_per_second == 0)
    there.busy_until = {};
}

bool way_map::is_given_up(way over, base::time_point made, base::time_point now) const {
  const auto is_long = [&](way one) {
    return is_cut(one) && now - std::max(made, of(one).cut_since) >= given_up_after;
  };
  return is_long(over) || is_long(over.back());
}

base::time_point way_map::travel(state& over, std::size_t bytes, base::time_point now) {
  using std::chrono::microseconds;
  const auto& weather = over.weather;
  if (weather.kbit_per_second != 0)
    now = over.busy_until = std::max(now, over.busy_until) +
                            microseconds{static_cast<std::int64_t>(bytes) * 8'000 / weather.kbit_per_second};
  return now + over.length + weather.delay + microseconds{over.chance.between(0, weather.jitter.count())};
}

std::array<std::optional<base::time_point>, 2> way_map::datagram(way over, std::size_t bytes, base::time_point now) {
  auto& there = of(over);
  const auto& weather = there.weather;
  if (weather.is_cut || weather.lacks_udp || there.busy_until > now + queue_max ||
      there.chance.chance(weather.lost_percent, 100))
    return {};
  auto first = travel(there, bytes, now);
  if (there.chance.chance(weather.passed_percent, 100))
    first += passed_by;
  return {first,
          there.chance.chance(weather.doubled_percent, 100) ? std::optional{travel(there, bytes, now)} : std::nullopt};
}

base::time_point way_map::segment(way over, std::size_t bytes, base::time_point now) {
  auto& there = of(over);
  auto arrives = travel(there, bytes, now);
  for (auto wait = sent_again; wait < given_up_after / 2 && there.chance.chance(there.weather.lost_percent, 100);
       wait *= 2)
    arrives += wait;
  return arrives;
}

} // namespace cafnode::chaos
