#include "runtime/cluster/beats/beat.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <bit>
#include <cstring>

namespace cafnode::cluster {

namespace {

static_assert(std::endian::native == std::endian::little, "heartbeats are written as they stand in memory");

constexpr std::uint64_t magic = 0x3362'7461'6566'6163; // "cafeatb3", little endian
constexpr std::size_t all_words = 14;
constexpr std::size_t word_bytes = sizeof(std::uint64_t);

static_assert(all_words * word_bytes + beat_seal::bytes == beat_bytes);

constexpr std::uint64_t is_voter = 1, leads = 2, has_quorum = 4, misses = 8, reports_loss = 16;
constexpr unsigned datagrams_shift = 32; // in the word of the flags

std::uint64_t word_at(std::span<const unsigned char> datagram, std::size_t place) {
  std::uint64_t word = 0;
  std::memcpy(&word, datagram.data() + place * word_bytes, word_bytes);
  return word;
}

bool is_beat(std::span<const unsigned char> datagram) {
  return datagram.size() >= beat_bytes && datagram.size() <= beat_bytes_max && word_at(datagram, 0) == magic;
}

std::uint64_t flags_of(const beat& what) {
  const auto& role = what.role;
  return (role.is_voter ? is_voter : 0) | (role.leads ? leads : 0) | (role.has_quorum ? has_quorum : 0) |
         (what.misses_datagrams ? misses : 0) | (what.reports_loss ? reports_loss : 0) |
         std::uint64_t{what.datagrams} << datagrams_shift;
}

} // namespace

beat_datagram sealed(const beat& what, const beat_seal& seal) {
  const auto& role = what.role;
  const std::array<std::uint64_t, all_words> words{
      magic,         what.from, what.to,       what.number,   what.sent_us,   what.echo_us,   what.held_us,
      what.every_us, role.term, role.suspects, role.log_term, role.log_index, flags_of(what), what.least_us};
  beat_datagram made;
  std::memcpy(made.data(), words.data(), sizeof words);
  const auto sum = seal.of({made.data(), sizeof words});
  std::copy(sum.begin(), sum.end(), made.begin() + sizeof words);
  return made;
}

std::optional<std::uint64_t> sender_of(std::span<const unsigned char> datagram) {
  return is_beat(datagram) ? std::optional{word_at(datagram, 1)} : std::nullopt;
}

std::optional<beat> opened(std::span<const unsigned char> datagram, const beat_seal& seal) {
  if (!is_beat(datagram))
    return std::nullopt;
  const auto text = datagram.first(datagram.size() - beat_seal::bytes);
  const auto sum = seal.of(text);
  if (CRYPTO_memcmp(sum.data(), datagram.data() + text.size(), sum.size()) != 0)
    return std::nullopt;
  const auto at = [&](std::size_t place) { return word_at(datagram, place); };
  const auto has = [flags = at(12)](std::uint64_t flag) { return (flags & flag) != 0; };
  const beat_role role{at(8), at(9), at(10), at(11), has(is_voter), has(leads), has(has_quorum)};
  const auto datagrams = static_cast<std::uint32_t>(at(12) >> datagrams_shift);
  return beat{at(1), at(2), at(3), at(4), at(5), at(6), at(7), role, at(13), has(misses), datagrams, has(reports_loss)};
}

} // namespace cafnode::cluster
