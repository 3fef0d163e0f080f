// OpenSSL 3 calls these functions old. Its new ones take memory for each sum, which the thread of the heartbeats must
// not.
#define OPENSSL_SUPPRESS_DEPRECATED

#include "runtime/cluster/beats/beat_seal.hpp"

#include <openssl/sha.h>

#include <algorithm>

namespace cafnode::cluster {

namespace {

using digest = std::array<unsigned char, SHA256_DIGEST_LENGTH>;
using state = std::array<std::uint32_t, 8>;

constexpr SHA_LONG block_bits = SHA256_CBLOCK * 8;

state after(const beat_key& key, unsigned char pad) {
  std::array<unsigned char, SHA256_CBLOCK> block{};
  std::copy(key.begin(), key.end(), block.begin());
  for (auto& each : block)
    each ^= pad;
  SHA256_CTX begun{};
  ::SHA256_Init(&begun);
  ::SHA256_Update(&begun, block.data(), block.size());
  state out{};
  std::copy(std::begin(begun.h), std::end(begun.h), out.begin());
  return out;
}

digest continued(const state& from, std::span<const unsigned char> text) {
  SHA256_CTX sum{};
  ::SHA256_Init(&sum);
  std::copy(from.begin(), from.end(), std::begin(sum.h));
  sum.Nl = block_bits;
  ::SHA256_Update(&sum, text.data(), text.size());
  digest whole{};
  ::SHA256_Final(whole.data(), &sum);
  return whole;
}

} // namespace

beat_seal::beat_seal(const beat_key& key) : inner_{after(key, 0x36)}, outer_{after(key, 0x5c)} {}

beat_seal::sum beat_seal::of(std::span<const unsigned char> text) const {
  const auto whole = continued(outer_, continued(inner_, text));
  sum cut{};
  std::copy_n(whole.begin(), cut.size(), cut.begin());
  return cut;
}

} // namespace cafnode::cluster
