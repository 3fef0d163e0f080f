#include "runtime/identity/certificate.hpp"

#include "runtime/identity/node_name.hpp"
#include "runtime/identity/openssl_types.hpp"
#include "runtime/identity/server_certificate.hpp"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <array>
#include <ctime>

namespace cafnode::identity {

namespace {

constexpr std::size_t certificates_max = 16;

std::string common_name(const X509_NAME* name) {
  const int place = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
  if (place < 0)
    return "without a name";
  const auto* text = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, place));
  return harmless(
      {reinterpret_cast<const char*>(ASN1_STRING_get0_data(text)), static_cast<std::size_t>(ASN1_STRING_length(text))});
}

std::vector<std::string> uris_of(const X509* native) {
  const names_pointer names{
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(native, NID_subject_alt_name, nullptr, nullptr))};
  std::vector<std::string> out;
  for (int place = 0; names && place < sk_GENERAL_NAME_num(names.get()); ++place) {
    const auto* name = sk_GENERAL_NAME_value(names.get(), place);
    if (name->type != GEN_URI)
      continue;
    const auto* text = name->d.uniformResourceIdentifier;
    out.emplace_back(reinterpret_cast<const char*>(ASN1_STRING_get0_data(text)),
                     static_cast<std::size_t>(ASN1_STRING_length(text)));
  }
  return out;
}

/// One that cannot be read is 1970: long over.
base::wall_time time_of(const ASN1_TIME* text) {
  std::tm parts{};
  if (ASN1_TIME_to_tm(text, &parts) != 1)
    return {};
  return base::wall_time{std::chrono::seconds{::timegm(&parts)}};
}

std::string hex(const unsigned char* bytes, std::size_t count, std::string_view between) {
  std::string out;
  for (std::size_t place = 0; place < count; ++place)
    out += fmt::format("{}{:02X}", place == 0 ? "" : between, bytes[place]);
  return out;
}

std::string serial_of(const X509* native) {
  const auto* number = X509_get0_serialNumber(native);
  return hex(ASN1_STRING_get0_data(number), static_cast<std::size_t>(ASN1_STRING_length(number)), "");
}

std::string fingerprint_of(const X509* native) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> bytes{};
  unsigned int count = 0;
  X509_digest(native, EVP_sha256(), bytes.data(), &count);
  return hex(bytes.data(), count, ":");
}

std::string kind_of_key(const X509* native) {
  const auto* key = X509_get0_pubkey(native);
  std::array<char, 40> group{};
  if (key == nullptr)
    return "unknown";
  if (EVP_PKEY_get_group_name(key, group.data(), group.size(), nullptr) == 1)
    return std::string_view{group.data()} == "prime256v1" ? "EC P-256" : "EC " + std::string{group.data()};
  const char* name = EVP_PKEY_get0_type_name(key);
  return fmt::format("{} {}", name == nullptr ? "unknown" : name, EVP_PKEY_get_bits(key));
}

std::string identity_problem(const certificate& shown) {
  if (shown.is_authority)
    return shown.uris.size() == 1 && !parse_cluster_uri(shown.uris.front()).empty()
               ? std::string{}
               : "it names no cluster: 'cafctl tls ca create' makes one that does";
  if (is_server(shown))
    return {};
  if (shown.uris.empty())
    return "it names no node (no URI among its alternative names): make one with 'cafctl tls cert create'";
  if (shown.uris.size() > 1)
    return "it has more than one name, so nobody would know which: make one with 'cafctl tls cert create'";
  const auto name = parse_node_name(shown.uris.front());
  return name ? std::string{} : name.fault().message + ": " + name.fault().hint;
}

} // namespace

certificate describe(std::shared_ptr<x509_st> native) {
  certificate out;
  const X509* from = native.get();
  out.subject = common_name(X509_get_subject_name(from));
  out.issuer = common_name(X509_get_issuer_name(from));
  out.uris = uris_of(from);
  out.is_authority = X509_check_ca(native.get()) != 0;
  out.begins = time_of(X509_get0_notBefore(from));
  out.ends = time_of(X509_get0_notAfter(from));
  out.serial = serial_of(from);
  out.fingerprint = fingerprint_of(from);
  out.key = kind_of_key(from);
  out.native = std::move(native);
  return out;
}

result<std::vector<certificate>> read_certificates(std::string_view pem, const std::string& name) {
  ERR_clear_error();
  const bio_pointer text{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()))};
  std::vector<certificate> out;
  const auto never_prompt = [](char*, int, int, void*) { return -1; };
  while (X509* each = PEM_read_bio_X509(text.get(), nullptr, never_prompt, nullptr)) {
    out.push_back(describe({each, X509_free}));
    if (out.size() > certificates_max)
      return base::failure{fault{name + " has more than 16 certificates", "leave those that are needed"}};
  }
  const bool is_end = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  const auto words = openssl_words();
  if (!is_end)
    return base::failure{fault{name + " is damaged or cut off: " + words, "copy it again"}};
  if (out.empty())
    return base::failure{fault{name + " has no certificate in it", "take a file that 'cafctl tls' made"}};
  return out;
}

std::string pem_of(const certificate& shown) {
  const bio_pointer text{BIO_new(BIO_s_mem())};
  PEM_write_bio_X509(text.get(), shown.native.get());
  char* data = nullptr;
  const long size = BIO_get_mem_data(text.get(), &data);
  return {data, static_cast<std::size_t>(size)};
}

std::int64_t days_left(const certificate& shown, base::wall_time now) {
  return std::chrono::floor<std::chrono::days>(shown.ends - now).count();
}

base::wall_time renewal_due(const certificate& shown) {
  constexpr base::wall_time::duration longest = std::chrono::days{30};
  return shown.ends - std::min(longest, (shown.ends - shown.begins) / 3);
}

std::vector<std::string> problems_of(const certificate& shown, base::wall_time now) {
  std::vector<std::string> out;
  const std::string remedy = shown.is_authority
                                 ? "make a new authority, and new certificates with it"
                                 : "renew it with 'cafctl tls renew', and put it where the node reads it";
  if (now < shown.begins)
    out.push_back("it is valid only from " + utc_text(shown.begins) + " on: wait, or set this machine's clock");
  if (now > shown.ends)
    out.push_back("it ended at " + utc_text(shown.ends) + ": " + remedy);
  else if (now >= renewal_due(shown))
    out.push_back(fmt::format("it ends in {} days: {}", days_left(shown, now), remedy));
  if (auto wrong = identity_problem(shown); !wrong.empty())
    out.push_back(std::move(wrong));
  return out;
}

std::string utc_text(base::wall_time at) {
  const auto day = std::chrono::floor<std::chrono::days>(at);
  const std::chrono::year_month_day date{day};
  const std::chrono::hh_mm_ss time{std::chrono::floor<std::chrono::seconds>(at - day)};
  return fmt::format("{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), time.hours().count(),
                     time.minutes().count(), time.seconds().count());
}

} // namespace cafnode::identity
