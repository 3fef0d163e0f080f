#include "sim/dialects/binance/signature.hpp"

#include "sim/host/signature.hpp"
#include "sim/line/http_call.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <map>
#include <memory>

namespace cafnode::sim::binance {

namespace {

std::string without_signature(std::string_view form) {
  const std::size_t at = form.starts_with("signature=") ? 0 : form.find("&signature=");
  if (at == std::string_view::npos)
    return std::string{form};
  const std::size_t end = std::min(form.find('&', at + 1), form.size());
  return std::string{form.substr(0, at)}.append(form.substr(std::min(end + (at == 0 ? 1 : 0), form.size())));
}

const unsigned char* unsigned_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

bool is_ed25519_signed(std::string_view pem, std::string_view text, const std::string& signature) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> source{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())),
                                                         BIO_free};
  const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{
      PEM_read_bio_PUBKEY(source.get(), nullptr, nullptr, nullptr), EVP_PKEY_free};
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> check{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  const bool holds = key && EVP_PKEY_get_id(key.get()) == EVP_PKEY_ED25519 &&
                     EVP_DigestVerifyInit(check.get(), nullptr, nullptr, nullptr, key.get()) == 1 &&
                     EVP_DigestVerify(check.get(), unsigned_bytes(signature), signature.size(), unsigned_bytes(text),
                                      text.size()) == 1;
  ERR_clear_error(); // TLS on this thread would take them for its own
  return holds;
}

} // namespace

std::string signed_text(std::string_view query, std::string_view body) {
  return without_signature(query) + without_signature(body);
}

std::string signed_text(const boost::json::object& params) {
  std::map<std::string_view, std::string_view> sorted;
  for (const auto& each : params)
    if (each.key() != "signature")
      sorted.emplace(each.key(), each.value().get_string());
  std::string text;
  for (const auto& [name, value] : sorted)
    text.append(text.empty() ? "" : "&").append(name).append("=").append(value);
  return text;
}

bool is_public_key(std::string_view secret) {
  return secret.find("-----BEGIN PUBLIC KEY-----") != std::string_view::npos;
}

bool is_signed(std::string_view secret, std::string_view text, std::string_view signature) {
  if (is_public_key(secret))
    return is_ed25519_signed(secret, text, decode_base64(signature));
  return hmac_sha256_hex(secret, text) == lower_case(signature);
}

} // namespace cafnode::sim::binance
