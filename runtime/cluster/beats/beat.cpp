#include "runtime/cluster/beats/beat.hpp"

#include <openssl/crypto.h>

#include <algorithm>
#include <bit>
#include <cstring>
#include <utility>

namespace cafnode::cluster {

namespace {

static_assert(std::endian::native == std::endian::little, "heartbeats are written as they stand in memory");

constexpr std::uint64_t magic = 0x3062'7461'6566'6163; // "cafeatb0", little endian; the form is added to its last byte
constexpr unsigned form_shift = 56;
constexpr std::size_t plain_words = 8;
constexpr std::size_t all_words = 12;
constexpr std::size_t word_bytes = sizeof(std::uint64_t);

static_assert(all_words * word_bytes + beat_seal::bytes == beat_bytes_max);

// Beside `every_us`, which is short.
constexpr std::uint64_t every_mask = 0xffff'ffff;
constexpr std::uint64_t is_voter = std::uint64_t{1} << 32U;
constexpr std::uint64_t leads = std::uint64_t{1} << 33U;
constexpr std::uint64_t has_quorum = std::uint64_t{1} << 34U;

constexpr std::size_t text_bytes(beat_form form) {
  return (form == beat_form::plain ? plain_words : all_words) * word_bytes;
}

constexpr std::uint64_t first_word(beat_form form) {
  return magic + (std::uint64_t{static_cast<std::uint8_t>(form)} << form_shift);
}

std::uint64_t word_at(std::span<const unsigned char> datagram, std::size_t place) {
  std::uint64_t word = 0;
  std::memcpy(&word, datagram.data() + place * word_bytes, word_bytes);
  return word;
}

std::optional<beat_form> form_of(std::span<const unsigned char> datagram) {
  for (const auto form : {beat_form::plain, beat_form::with_role})
    if (datagram.size() == text_bytes(form) + beat_seal::bytes && word_at(datagram, 0) == first_word(form))
      return form;
  return std::nullopt;
}

std::uint64_t flags_of(const beat_role& role) {
  return (role.is_voter ? is_voter : 0) | (role.leads ? leads : 0) | (role.has_quorum ? has_quorum : 0);
}

} // namespace

beat_datagram sealed(const beat& what, const beat_seal& seal, beat_form form) {
  const bool is_plain = form == beat_form::plain;
  const auto& role = what.role;
  // Before anything was heard nothing was held: there a node says what it can read, and one that is older overlooks it.
  const auto held = is_plain && what.echo_us == 0 ? static_cast<std::uint64_t>(what.reads) : what.held_us;
  const auto last = is_plain ? what.every_us : (what.every_us & every_mask) | flags_of(role);
  const std::array<std::uint64_t, all_words> words{first_word(form), what.from,     what.to,       what.number,
                                                   what.sent_us,     what.echo_us,  held,          last,
                                                   role.term,        role.suspects, role.log_term, role.log_index};
  beat_datagram made;
  const auto size = text_bytes(form);
  std::memcpy(made.bytes.data(), words.data(), size);
  const auto sum = seal.of({made.bytes.data(), size});
  std::copy(sum.begin(), sum.end(), made.bytes.begin() + static_cast<std::ptrdiff_t>(size));
  made.size = size + sum.size();
  return made;
}

std::optional<std::uint64_t> sender_of(std::span<const unsigned char> datagram) {
  return form_of(datagram) ? std::optional{word_at(datagram, 1)} : std::nullopt;
}

std::optional<beat> opened(std::span<const unsigned char> datagram, const beat_seal& seal) {
  const auto form = form_of(datagram);
  if (!form)
    return std::nullopt;
  const auto text = datagram.first(text_bytes(*form));
  const auto sum = seal.of(text);
  if (CRYPTO_memcmp(sum.data(), datagram.data() + text.size(), sum.size()) != 0)
    return std::nullopt;
  const auto at = [&](std::size_t place) { return word_at(datagram, place); };
  beat what{at(1), at(2), at(3), at(4), at(5), at(6), at(7), {}, *form};
  if (*form == beat_form::plain) {
    if (what.echo_us == 0 && std::exchange(what.held_us, 0) >= static_cast<std::uint64_t>(beat_form::with_role))
      what.reads = beat_form::with_role;
    return what;
  }
  what.every_us &= every_mask;
  what.role = {at(8), at(9), at(10), at(11), (at(7) & is_voter) != 0, (at(7) & leads) != 0, (at(7) & has_quorum) != 0};
  return what;
}

} // namespace cafnode::cluster
