#include "actors/risk/rule_codec.hpp"

#include "runtime/base/record_codec.hpp"

namespace cafnode::risk {

namespace {

template<class Key, class Row, class Less>
void map_field(base::record_writer& all, std::map<Key, Row, Less>& of) {
  all(of.size());
  for (const auto& [key, row] : of)
    all(key, row);
}

template<class Key, class Row, class Less>
void map_field(base::record_reader& all, std::map<Key, Row, Less>& of) {
  std::size_t left = 0;
  for (all(left); left > 0 && all.is_good(); --left) {
    Key key{};
    all(key);
    all(of[key]);
  }
}

template<class Value>
std::string bytes_of(const Value& value) {
  std::string bytes;
  base::record_writer{bytes}(value);
  return bytes;
}

template<class Value>
std::optional<Value> read_whole(std::string_view bytes) {
  Value value;
  base::record_reader from{bytes};
  from(value);
  return from.at_end() ? std::optional{std::move(value)} : std::nullopt;
}

template<std::size_t... Kinds>
bool read_kind(std::size_t kind, base::record_reader& from, command::any& to, std::index_sequence<Kinds...> /*all*/) {
  return ((kind == Kinds && (from(to.emplace<Kinds>()), true)) || ...);
}

} // namespace

template<class Archive>
void fields(Archive& all, strategy_key& of) {
  std::string secret{of.secret.reveal()};
  all(of.name, secret, of.pools, of.may_trade, of.lease_ms, of.restore_within_ms, of.label_is_id, of.created_ms,
      of.is_revoked);
  if constexpr (std::is_same_v<Archive, base::record_reader>)
    of.secret = base::secret{std::move(secret)};
}

template<class Archive>
void fields(Archive& all, instrument_limits& of) {
  all(of.amount, of.value, of.collar, of.position);
}

template<class Archive>
void fields(Archive& all, scope_limits& of) {
  map_field(all, of.instruments);
  all(of.rate);
}

template<class Archive>
void fields(Archive& all, halt_rule& of) {
  all(of.mode, of.keeps_orders, of.reason, of.at_ms);
}

template<class Archive>
void fields(Archive& all, strategy_lease& of) {
  all(of.number, of.key, of.session, of.timeout_ms, of.holders, of.is_orphan);
}

template<class Archive>
void fields(Archive& all, rule_book& of) {
  all(of.version_, of.last_lease_);
  map_field(all, of.keys_);
  map_field(all, of.limits_);
  map_field(all, of.halts_);
  map_field(all, of.leases_);
}

template<class Archive>
void fields(Archive& all, rate_meters::meter& of) {
  all(of.spent, of.at_ms);
}

template<class Archive>
void fields(Archive& all, rate_meters& of) {
  map_field(all, of.meters_);
}

namespace command {

template<class Archive>
void fields(Archive& all, set_limits& of) {
  all(of.scope, of.instrument, of.limits, of.rate, of.clears);
}

template<class Archive>
void fields(Archive& all, create_key& of) {
  all(of.key, of.limits);
}

template<class Archive>
void fields(Archive& all, revoke_key& of) {
  all(of.name);
}

template<class Archive>
void fields(Archive& all, halt& of) {
  all(of.scope, of.rule);
}

template<class Archive>
void fields(Archive& all, resume& of) {
  all(of.scope);
}

template<class Archive>
void fields(Archive& all, hold_lease& of) {
  all(of.key, of.session, of.timeout_ms, of.may_create);
}

template<class Archive>
void fields(Archive& all, release_lease& of) {
  all(of.number);
}

} // namespace command

std::string written(const command::any& what) {
  return bytes_of(what.index()) + std::visit([](const auto& one) { return bytes_of(one); }, what);
}

std::string written(const rule_book& rules) {
  return bytes_of(rules);
}

std::string written(const rate_meters& rates) {
  return bytes_of(rates);
}

std::optional<command::any> read_command(std::string_view bytes) {
  base::record_reader from{bytes};
  std::size_t kind = 0;
  from(kind);
  command::any what;
  const bool is_read = read_kind(kind, from, what, std::make_index_sequence<std::variant_size_v<command::any>>{});
  return is_read && from.at_end() ? std::optional{std::move(what)} : std::nullopt;
}

std::optional<rule_book> read_rules(std::string_view bytes) {
  return read_whole<rule_book>(bytes);
}

std::optional<rate_meters> read_rates(std::string_view bytes) {
  return read_whole<rate_meters>(bytes);
}

} // namespace cafnode::risk
