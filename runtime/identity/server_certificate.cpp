#include "runtime/identity/server_certificate.hpp"

#include "runtime/identity/openssl_types.hpp"

#include <openssl/err.h>

#include <algorithm>
#include <arpa/inet.h>
#include <array>

namespace cafnode::identity {

bool is_server(const certificate& shown) {
  return !shown.is_authority && shown.uris.empty() && !hosts_of(shown).empty() &&
         X509_get_extended_key_usage(shown.native.get()) == XKU_SSL_SERVER;
}

std::vector<std::string> hosts_of(const certificate& shown) {
  const names_pointer names{
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(shown.native.get(), NID_subject_alt_name, nullptr, nullptr))};
  std::vector<std::string> hosts;
  for (int place = 0; names && place < sk_GENERAL_NAME_num(names.get()); ++place) {
    const auto* name = sk_GENERAL_NAME_value(names.get(), place);
    if (name->type != GEN_DNS && name->type != GEN_IPADD)
      continue;
    const ASN1_STRING* value = name->type == GEN_DNS ? name->d.dNSName : name->d.iPAddress;
    const auto* bytes = ASN1_STRING_get0_data(value);
    const auto size = static_cast<std::size_t>(ASN1_STRING_length(value));
    std::array<char, INET6_ADDRSTRLEN> text{};
    if (name->type == GEN_DNS)
      hosts.emplace_back(reinterpret_cast<const char*>(bytes), size);
    else if (size == sizeof(in_addr) || size == sizeof(in6_addr))
      hosts.emplace_back(::inet_ntop(size == sizeof(in_addr) ? AF_INET : AF_INET6, bytes, text.data(), text.size()));
  }
  return hosts;
}

bool names_host(const certificate& shown, const std::string& host) {
  return X509_check_ip_asc(shown.native.get(), host.c_str(), 0) == 1 ||
         X509_check_host(shown.native.get(), host.data(), host.size(), 0, nullptr) == 1;
}

bool is_signed_by(const certificate& shown, const trust& trusted) {
  const bool is_signed = std::ranges::any_of(trusted.authorities, [&](const certificate& authority) {
    return X509_verify(shown.native.get(), X509_get0_pubkey(authority.native.get())) == 1;
  });
  ERR_clear_error();
  return is_signed;
}

} // namespace cafnode::identity
