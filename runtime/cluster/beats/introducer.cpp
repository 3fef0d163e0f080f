#include "runtime/cluster/beats/introducer.hpp"

#include <openssl/evp.h>
#include <openssl/kdf.h>

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

namespace cafnode::cluster {

namespace {

beat_seal seal_of_way(const beat_key& secret, std::string_view from, std::string_view to) {
  return beat_seal{derive_key(secret, std::string{"hello "}.append(from).append(1, '\0').append(to))};
}

} // namespace

beat_key derive_key(std::span<const unsigned char> secret, std::string_view purpose) {
  const std::unique_ptr<EVP_PKEY_CTX, void (*)(EVP_PKEY_CTX*)> how{::EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, nullptr),
                                                                   ::EVP_PKEY_CTX_free};
  const auto* info = reinterpret_cast<const unsigned char*>(purpose.data());
  beat_key key{};
  auto size = key.size();
  if (!how || ::EVP_PKEY_derive_init(how.get()) != 1 || ::EVP_PKEY_CTX_set_hkdf_md(how.get(), ::EVP_sha256()) != 1 ||
      ::EVP_PKEY_CTX_set1_hkdf_key(how.get(), secret.data(), static_cast<int>(secret.size())) != 1 ||
      ::EVP_PKEY_CTX_add1_hkdf_info(how.get(), info, static_cast<int>(purpose.size())) != 1 ||
      ::EVP_PKEY_derive(how.get(), key.data(), &size) != 1)
    throw std::runtime_error{"OpenSSL derives no key from the secret"};
  return key;
}

introducer::introducer(const beat_key& secret, std::string_view own_name, std::uint64_t life_id,
                       std::string_view peer_name)
    : secret_{secret},
      ours_{seal_of_way(secret, own_name, peer_name)},
      theirs_{seal_of_way(secret, peer_name, own_name)},
      own_life_{life_id} {}

/// A heartbeat to nobody.
beat_datagram introducer::question() const {
  return sealed({own_life_, 0, asked_}, ours_);
}

introducer::outcome introducer::hear(std::span<const unsigned char> datagram) {
  const auto what = opened(datagram, theirs_);
  if (what && what->to == 0)
    return {sealed({own_life_, what->from, what->number}, ours_)};
  if (!what || what->to != own_life_ || what->number != asked_)
    return {};
  ++asked_;
  return {std::nullopt, std::exchange(its_life_, what->from) != what->from};
}

beat_key introducer::key() const {
  const auto [low, high] = std::minmax(own_life_, its_life_);
  return derive_key(secret_, "lives " + std::to_string(low) + " " + std::to_string(high));
}

} // namespace cafnode::cluster
