#include "runtime/consensus/etcd/records.hpp"

#include "runtime/base/rng.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/store/crc32c.hpp"

#include <algorithm>

namespace cafnode::consensus::etcd {

template<class Archive>
void fields(Archive& all, claim& of) {
  all(of.format, of.cluster, of.epoch, of.node, of.incarnation, of.lease_ns, of.inherited_ns, of.successor,
      of.is_ordered);
}

template<class Archive>
void fields(Archive& all, step& of) {
  all(of.key, of.is_put, of.is_emptying);
}

template<class Archive>
void fields(Archive& all, head& of) {
  all(of.format, of.cluster, of.name, of.at, of.sequence, of.checksum, of.ranking, of.steps);
}

namespace {

constexpr std::size_t seal_bytes = 8;

/// A record ends with its CRC in hex, so that nothing that a person has typed passes for one.
std::string seal_of(std::string_view bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string seal;
  for (auto sum = store::crc32c(bytes); seal.size() < seal_bytes; sum >>= 4U)
    seal += digits[sum & 0xfU];
  return seal;
}

std::string sealed(std::string bytes) {
  return bytes += seal_of(bytes);
}

template<class Record>
std::optional<Record> unsealed(std::string_view bytes) {
  const auto body = bytes.substr(0, bytes.size() - std::min(bytes.size(), seal_bytes));
  return bytes.substr(body.size()) == seal_of(body) ? read_as<Record>(body) : std::nullopt;
}

} // namespace

std::string encoded(const claim& what) {
  return sealed(bytes_of(what));
}

std::string encoded(const head& what) {
  return sealed(bytes_of(what));
}

std::optional<claim> read_claim(std::string_view bytes) {
  return unsealed<claim>(bytes);
}

std::optional<head> read_head(std::string_view bytes) {
  return unsealed<head>(bytes);
}

shared_value read_value(const key_layout& keys, const key_value& stored) {
  value one{stored.key.substr(keys.values.size()), {}};
  base::record_reader from{stored.value};
  from(one.revision, one.bytes.emplace());
  return from.at_end() ? std::make_shared<const value>(std::move(one)) : nullptr;
}

operation storing(const key_layout& keys, const std::string& key, const value* one) {
  operation made{operation::kind::erase, keys.values + key};
  if (one != nullptr && one->bytes) {
    made.does = operation::kind::put;
    base::record_writer{made.value}(one->revision, *one->bytes);
  }
  return made;
}

condition unchanged(const key_value& read) {
  return read.revision == 0 ? condition{read.key} : condition{read.key, read.value};
}

std::uint64_t checksum_of(const value& one) noexcept {
  const auto content = std::uint64_t{store::crc32c(one.key)} << 32U | (one.bytes ? store::crc32c(*one.bytes) : 0U);
  return base::rng{base::rng{content}.next() + one.revision}.next();
}

std::uint64_t checksum_of(std::span<const shared_value> values) noexcept {
  std::uint64_t sum = 0;
  for (const auto& each : values)
    sum += checksum_of(*each);
  return sum;
}

std::vector<std::string> differing_keys(std::span<const shared_value> left, std::span<const shared_value> right) {
  std::vector<std::string> keys;
  while (!left.empty() || !right.empty()) {
    const auto order = left.empty() ? 1 : right.empty() ? -1 : left.front()->key.compare(right.front()->key);
    if (order != 0 || *left.front() != *right.front())
      keys.push_back((order < 0 ? left : right).front()->key);
    left = left.subspan(order <= 0 ? 1 : 0);
    right = right.subspan(order >= 0 ? 1 : 0);
  }
  return keys;
}

} // namespace cafnode::consensus::etcd
