#include "chaos/members/traffic.hpp"

#include "chaos/ways/distances.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/cluster/beats/beat_table.hpp"
#include "runtime/cluster/members/greeting.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace cafnode::chaos {

namespace {

using std::chrono::microseconds;

constexpr std::size_t cell_max = 15, relays_a_cell = 2;
constexpr std::size_t datagram_head = 28, message_head = 120; // IP and UDP; IP, TCP, TLS and BASP
constexpr microseconds traffic_turn{200'000}, traffic_span{20'000'000}, death_at = traffic_span / 2;
constexpr std::uint64_t turns_a_second = 5;

struct traffic_node {
  std::size_t region = 0, cell = 0, seat = 0;
  std::vector<std::size_t> links{};
  std::size_t description_bytes = 0;
  std::vector<microseconds> known{}; // of each node: when the latest description that it has was made
  std::set<std::size_t> news{};      // whose it has not passed on yet
  std::optional<microseconds> knows_death{};
  std::uint64_t turns = 0, packets = 0, bytes = 0;
};

class traffic_world {
public:
  explicit traffic_world(const traffic_options& options) : has_relays_{options.has_relays} {
    const auto regions = region_names.size();
    const auto cells = regions * ((options.nodes + regions * cell_max - 1) / (regions * cell_max));
    for (std::size_t i = 0; i < options.nodes; ++i)
      nodes_.push_back({i % regions, has_relays_ ? i % cells : 0, i / cells});
    base::rng chance{options.seed};
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      link(i, chance);
      agenda_.emplace(microseconds{chance.between(1, traffic_turn.count())}, event{i});
    }
  }

  traffic_figures run() {
    while (agenda_.begin()->first < traffic_span) {
      const auto next = agenda_.extract(agenda_.begin());
      if (const auto& [to, told] = next.mapped(); to != 0 || next.key() < death_at)
        told.empty() ? turn(to, next.key()) : hear(nodes_[to], told, next.key());
    }
    return figures();
  }

private:
  using descriptions = std::vector<std::pair<std::size_t, microseconds>>;

  struct event {
    std::size_t to = 0;
    descriptions told{}; // empty: its turn
  };

  [[nodiscard]] bool is_relay(const traffic_node& one) const { return has_relays_ && one.seat < relays_a_cell; }

  /// All of a cell with each other; the first relays of all cells, and likewise the second ones.
  void link(std::size_t place, base::rng& chance) {
    auto& one = nodes_[place];
    cluster::member self{"singapore-10",
                         "singapore",
                         "10.100.100.100:7700",
                         "0.1.0",
                         {1ULL << 41U, chance.next()},
                         1'000'000,
                         {},
                         {},
                         {}};
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      if (const auto& other = nodes_[i];
          i != place && (other.cell == one.cell || (is_relay(one) && other.seat == one.seat))) {
        one.links.push_back(i);
        self.sees.push_back({fmt::format("{}-{}", region_names[other.region], i), chance.next(), {}, 74'000});
      }
    one.description_bytes = written(cluster::gossip{{self}, {}}).size();
    one.known.resize(nodes_.size());
  }

  /// Whether that node had missed the dead one by then.
  [[nodiscard]] bool misses_dead(const traffic_node& who, microseconds at) const {
    constexpr auto silence = cluster::beat_table::slow * std::int64_t{cluster::silence::beats_missed};
    return who.links.front() == 0 && at >= death_at + way_between(distances::continents, 0, who.region) + silence;
  }

  void hear(traffic_node& one, const descriptions& told, microseconds now) {
    for (const auto& [of, made] : told) {
      if (made <= one.known[of])
        continue;
      one.known[of] = made;
      if (is_relay(one) || &nodes_[of] == &one)
        one.news.insert(of);
      if (!one.knows_death && misses_dead(nodes_[of], made))
        one.knows_death = now;
    }
  }

  /// A relay passes on what comes from its cell to other cells, and the other way round.
  void turn(std::size_t place, microseconds now) {
    auto& one = nodes_[place];
    if (++one.turns % turns_a_second == place % turns_a_second ||
        misses_dead(one, now) != misses_dead(one, one.known[place]))
      hear(one, {{place, now}}, now);
    for (const auto to : one.links) {
      constexpr std::uint64_t beats = traffic_turn / cluster::beat_table::slow;
      descriptions told;
      for (const auto of : one.news)
        if (of == place || (nodes_[of].cell == one.cell) != (nodes_[to].cell == one.cell)) {
          told.emplace_back(of, one.known[of]);
          one.bytes += nodes_[of].description_bytes;
        }
      one.packets += beats + (told.empty() ? 0 : 1);
      one.bytes += beats * (cluster::beat_bytes + datagram_head) + (told.empty() ? 0 : message_head);
      if (!told.empty())
        agenda_.emplace(now + way_between(distances::continents, one.region, nodes_[to].region),
                        event{to, std::move(told)});
    }
    one.news.clear();
    agenda_.emplace(now + traffic_turn, event{place});
  }

  [[nodiscard]] traffic_figures figures() const {
    constexpr std::uint64_t seconds = traffic_span / std::chrono::seconds{1};
    traffic_figures out;
    std::vector<std::uint64_t> rates;
    for (const auto& each : std::span{nodes_}.subspan(1)) {
      out.links = std::max(out.links, each.links.size());
      out.packets_per_second = std::max(out.packets_per_second, each.packets / seconds);
      out.uninformed += each.knows_death ? 0 : 1;
      out.death_known_after =
          std::max(out.death_known_after,
                   std::chrono::ceil<std::chrono::milliseconds>(each.knows_death.value_or(death_at) - death_at));
      rates.push_back(each.bytes / seconds);
    }
    std::ranges::sort(rates);
    out.bytes_per_second = rates.back();
    out.median_bytes_per_second = rates[rates.size() / 2];
    return out;
  }

  bool has_relays_;
  std::vector<traffic_node> nodes_;
  std::multimap<microseconds, event> agenda_;
};

} // namespace

traffic_figures simulate_traffic(const traffic_options& options) {
  return traffic_world{options}.run();
}

} // namespace cafnode::chaos
