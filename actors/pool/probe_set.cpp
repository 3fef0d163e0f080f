#include "actors/pool/probe_set.hpp"

#include "actors/egress/board.hpp"
#include "conf/fingerprint.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds probe_every{2};
constexpr std::chrono::seconds proxied_probe_every{5}; // each is charged to the proxy's address

session::wanted_connection probe_for(const pool_offer& offer) {
  const auto entry = std::make_shared<conf::connection_config>();
  entry->auth.method = conf::auth_method::none;
  entry->egress = offer.each.entry->egress;
  const auto& exchange = offer.each.exchange;
  const auto sum = [&](conf::apply_effect effect) {
    return conf::joined(conf::fingerprint(*exchange, effect), conf::fingerprint(*entry, effect));
  };
  session::wanted_connection probe{offer.spec.name + "-probe", {}, offer.each.node, exchange, entry};
  probe.revision = sum(conf::apply_effect::restart_child);
  probe.live = sum(conf::apply_effect::live);
  probe.is_on_every_node = true;
  return probe;
}

} // namespace

void probe_set::follow_offers() {
  for (auto& [exchange, one] : probes_)
    if (!one.is_stopping)
      follow_offer(one);
  for (const auto& offer : at_.offers) {
    const auto& spec = offer.spec;
    const auto has_its_name = [&spec](const auto& each) { return each.second.pool == spec.name; };
    if (probes_.contains(spec.exchange) || std::ranges::any_of(probes_, has_its_name))
      continue;
    const auto wanted = probe_for(offer);
    probes_.emplace(spec.exchange, probe{spec.name, wanted, sessions_.start(wanted.name, wanted), {spec.exchange}});
  }
  sessions_.tell_changes();
}

void probe_set::follow_offer(probe& one) {
  const auto* offer = find_offer(at_.offers, one.pool);
  const auto wanted =
      offer != nullptr && offer->spec.exchange == one.way.exchange ? std::optional{probe_for(*offer)} : std::nullopt;
  if (!wanted || wanted->revision != one.wanted.revision) {
    one.is_stopping = true;
    sessions_.stop(one.wanted.name, [this, exchange = one.way.exchange] {
      probes_.erase(exchange);
      follow_offers();
    });
  } else if (wanted->live != one.wanted.live) {
    one.wanted = *wanted;
    sessions_.change(wanted->name, *wanted);
  }
}

session_records probe_set::records() const {
  session_records all;
  for (const auto& [exchange, one] : probes_)
    all.emplace_back(exchange, one.record.get());
  return all;
}

/// Smoothed as TCP does it (RFC 6298).
std::vector<reach> probe_set::reaches() {
  std::vector<reach> all;
  for (auto& [exchange, one] : probes_) {
    auto& way = one.way;
    const bool is_live = one.record->view().phase == session::phase::live;
    const auto& proxies = at_.inputs.depot.egress;
    const auto group = proxies ? proxies->group_of(one.wanted.exchange->egress, one.wanted.entry->egress) : "";
    // A proxied probe's own round trip includes its wait for the budget, and it may wait for a ban of one address.
    const auto checked = group.empty() ? std::nullopt : proxies->round_trip(group, exchange);
    if (!is_live && !checked)
      continue;
    auto trip = is_live ? one.trips.take(*one.record) : std::nullopt;
    if (checked && (trip || way.round_trip_us == 0))
      trip = checked;
    if (trip) {
      const std::int64_t us = std::clamp<std::int64_t>(trip->count(), 1, 1'000'000);
      const std::int64_t mean = way.round_trip_us == 0 ? us : way.round_trip_us;
      way.jitter_us = static_cast<std::uint32_t>((3 * way.jitter_us + std::abs(us - mean)) / 4);
      way.round_trip_us = static_cast<std::uint32_t>((7 * mean + us) / 8);
    }

    if (is_live)
      one.trips.probe(at_.self, *one.record, group.empty() ? probe_every : proxied_probe_every);
    if (way.round_trip_us != 0)
      all.push_back(way);
  }
  return all;
}

} // namespace cafnode::pool
