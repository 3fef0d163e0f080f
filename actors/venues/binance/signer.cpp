#include "actors/venues/binance/signer.hpp"

#include "actors/venues/rest/signature.hpp"
#include "runtime/base/invariant.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

#include <array>

namespace cafnode::binance {

struct signer::private_key {
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> handle{nullptr, &EVP_PKEY_free};
};

namespace {

constexpr std::string_view pem_begin = "-----BEGIN PRIVATE KEY-----";
constexpr std::string_view pem_end = "-----END PRIVATE KEY-----";

/// On its way through an environment variable a PEM often has its line breaks turned into spaces or into `\n`.
base::secret with_line_breaks(std::string_view body) {
  std::string pem;
  pem.reserve(2 * body.size() + 64); // no copy is left behind unwiped
  pem.append(pem_begin) += '\n';
  for (std::size_t at = 0, column = 0; at < body.size(); ++at) {
    if (body[at] == '\\')
      ++at;
    else if (body[at] > ' ')
      pem.append(column++ == 64 ? "\n" : "") += body[at];
    column = column > 64 ? 1 : column;
  }
  pem.append("\n").append(pem_end) += '\n';
  return base::secret{std::move(pem)};
}

EVP_PKEY* read_private_key(std::string_view text) {
  const auto begin = text.find(pem_begin);
  const auto end = text.find(pem_end);
  if (begin == std::string_view::npos || end == std::string_view::npos || end < begin + pem_begin.size())
    return nullptr;
  const auto pem = with_line_breaks(text.substr(begin + pem_begin.size(), end - begin - pem_begin.size()));
  const std::unique_ptr<BIO, decltype(&BIO_free)> source{
      BIO_new_mem_buf(pem.reveal().data(), static_cast<int>(pem.reveal().size())), &BIO_free};
  const auto no_password = [](char*, int, int, void*) { return -1; }; // else OpenSSL asks at the terminal
  auto* key = PEM_read_bio_PrivateKey(source.get(), nullptr, no_password, nullptr);
  ERR_clear_error(); // TLS on this thread reads the same queue
  return key;
}

std::string_view why_unread(std::string_view text) {
  if (text.find("ENCRYPTED") != std::string_view::npos)
    return "client_secret is an encrypted key: give it without a password (openssl pkey -in KEY -out PLAIN)";
  if (text.find("PUBLIC KEY") != std::string_view::npos)
    return "client_secret is a public key: that one goes to Binance, and the private key here";
  return "client_secret is no Ed25519 private key that can be read: it must be whole, from BEGIN PRIVATE KEY to END "
         "PRIVATE KEY";
}

} // namespace

signer::signer(const base::secret& secret) {
  const auto text = secret.reveal();
  if (text.find("-----BEGIN") == std::string_view::npos) {
    secret_ = secret;
    return;
  }
  key_ = std::make_unique<private_key>();
  key_->handle.reset(read_private_key(text));
  if (!key_->handle)
    fault_ = why_unread(text);
  else if (EVP_PKEY_get_base_id(key_->handle.get()) != EVP_PKEY_ED25519)
    fault_ = "client_secret is a private key, but not of Ed25519: RSA and other kinds are not supported";
}

signer::~signer() = default;

std::string signer::sign(std::string_view text) const {
  if (!key_)
    return venues::rest::hmac_sha256_hex(secret_, text);
  const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context{EVP_MD_CTX_new(), &EVP_MD_CTX_free};
  std::array<unsigned char, 64> signature{};
  auto size = signature.size();
  const bool is_signed = fault_.empty() &&
                         EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, key_->handle.get()) == 1 &&
                         EVP_DigestSign(context.get(), signature.data(), &size,
                                        reinterpret_cast<const unsigned char*>(text.data()), text.size()) == 1;
  CAFNODE_INVARIANT(is_signed, "OpenSSL cannot sign with an Ed25519 key");
  std::array<unsigned char, 2 * signature.size()> encoded{};
  return {encoded.begin(), encoded.begin() + EVP_EncodeBlock(encoded.data(), signature.data(), static_cast<int>(size))};
}

} // namespace cafnode::binance
