#include "runtime/identity/issuing.hpp"

#include "runtime/identity/openssl_types.hpp"
#include "runtime/identity/server_certificate.hpp"

#include <fmt/format.h>
#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/rand.h>

#include <algorithm>
#include <cctype>
#include <initializer_list>
#include <iterator>
#include <utility>

namespace cafnode::identity {

namespace {

constexpr std::chrono::hours head_start{1};

using extension = std::pair<int, std::string>;

struct wanted_certificate {
  std::string common_name;
  base::wall_time begins, ends;
  std::initializer_list<extension> extensions;
};

std::time_t seconds(base::wall_time at) {
  return static_cast<std::time_t>(std::chrono::floor<std::chrono::seconds>(at).time_since_epoch().count());
}

/// So long that no two are ever the same.
bool set_serial(X509* made) {
  constexpr int bits = 127;
  const std::unique_ptr<BIGNUM, freed_by<BN_free>> number{BN_new()};
  return number && BN_rand(number.get(), bits, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1 &&
         BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(made)) != nullptr;
}

bool set_common_name(X509_NAME* name, const std::string& text) {
  return X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8, reinterpret_cast<const unsigned char*>(text.data()),
                                    static_cast<int>(text.size()), -1, 0) == 1;
}

bool add_extensions(X509* made, X509* issuer, const std::initializer_list<extension>& wanted) {
  X509V3_CTX context;
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, issuer, made, nullptr, nullptr, 0);
  return std::all_of(wanted.begin(), wanted.end(), [&](const extension& each) {
    const std::unique_ptr<X509_EXTENSION, freed_by<X509_EXTENSION_free>> one{
        X509V3_EXT_conf_nid(nullptr, &context, each.first, each.second.c_str())};
    return one && X509_add_ext(made, one.get(), -1) == 1;
  });
}

/// `authority` is null for one that signs itself.
result<credential> sign(const wanted_certificate& wanted, const credential* authority) {
  ERR_clear_error();
  key_pointer key{EVP_EC_gen("P-256")};
  x509_pointer made{X509_new()};
  X509* const issuer = authority == nullptr ? made.get() : authority->shown.native.get();
  EVP_PKEY* const signer = authority == nullptr ? key.get() : authority->key.get();
  const bool is_made = key && made && X509_set_version(made.get(), X509_VERSION_3) == 1 && set_serial(made.get()) &&
                       set_common_name(X509_get_subject_name(made.get()), wanted.common_name) &&
                       X509_set_issuer_name(made.get(), X509_get_subject_name(issuer)) == 1 &&
                       ASN1_TIME_set(X509_getm_notBefore(made.get()), seconds(wanted.begins)) != nullptr &&
                       ASN1_TIME_set(X509_getm_notAfter(made.get()), seconds(wanted.ends)) != nullptr &&
                       X509_set_pubkey(made.get(), key.get()) == 1 &&
                       add_extensions(made.get(), issuer, wanted.extensions) &&
                       X509_sign(made.get(), signer, EVP_sha256()) > 0;
  if (!is_made)
    return base::failure{fault{"OpenSSL made no certificate: " + openssl_words(), "look at its configuration"}};
  return credential{describe(std::move(made)), std::move(key)};
}

fault bad_part(std::string_view what, std::string_view text) {
  return {fmt::format("'{}' cannot be the name of a {}", harmless(text), what),
          "1 to 32 of a-z, 0-9 and '-', the first no '-'"};
}

/// Why the authority cannot vouch for anything from now until then.
std::string unfit(const certificate& authority, base::wall_time now, base::wall_time ends) {
  if (!authority.is_authority || cluster_of(authority).empty())
    return "it is no authority that 'cafctl tls ca create' made";
  if (now < authority.begins || now >= authority.ends)
    return problems_of(authority, now).front();
  if (ends > authority.ends)
    return fmt::format("it ends in {} days, and no certificate may outlive it", days_left(authority, now));
  return {};
}

} // namespace

std::string cluster_of(const certificate& authority) {
  return authority.uris.size() == 1 ? parse_cluster_uri(authority.uris.front()) : std::string{};
}

result<credential> make_authority(std::string_view cluster, base::wall_time now, std::chrono::days life) {
  if (!is_part(cluster))
    return base::failure{bad_part("cluster", cluster)};
  return sign({fmt::format("caf-node {}", cluster),
               now - head_start,
               now + life,
               {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                {NID_key_usage, "critical,keyCertSign,cRLSign"},
                {NID_subject_key_identifier, "hash"},
                {NID_subject_alt_name, "URI:" + cluster_uri(cluster)}}},
              nullptr);
}

result<credential> make_node(const credential& authority, std::string_view region, std::string_view node,
                             base::wall_time now, std::chrono::days life) {
  if (!is_part(region))
    return base::failure{bad_part("region", region)};
  if (!is_part(node))
    return base::failure{bad_part("node", node)};
  if (const auto why = unfit(authority.shown, now, now + life); !why.empty())
    return base::failure{fault{"the authority '" + authority.shown.subject + "' cannot vouch for that: " + why,
                               "take another one, or fewer --days"}};
  const node_name name{cluster_of(authority.shown), std::string{region}, std::string{node}};
  return sign({name.node,
               std::max<base::wall_time>(now - head_start, authority.shown.begins),
               now + life,
               {{NID_basic_constraints, "critical,CA:FALSE"},
                {NID_key_usage, "critical,digitalSignature"},
                {NID_ext_key_usage, "serverAuth,clientAuth"},
                {NID_subject_key_identifier, "hash"},
                {NID_authority_key_identifier, "keyid:always"},
                {NID_subject_alt_name, "URI:" + to_uri(name)}}},
              &authority);
}

result<credential> make_server(const credential& authority, const std::vector<std::string>& hosts, base::wall_time now,
                               std::chrono::days life) {
  if (const auto why = unfit(authority.shown, now, now + life); !why.empty())
    return base::failure{fault{"the authority '" + authority.shown.subject + "' cannot vouch for that: " + why,
                               "take another one, or fewer --days"}};
  std::string names;
  for (const std::string& host : hosts) {
    const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '-' || c == ':'; };
    if (host.empty() || !std::ranges::all_of(host, is_plain)) // OpenSSL would read a comma as a further name
      return base::failure{fault{"'" + harmless(host) + "' is no host name or address", "correct it"}};
    const std::unique_ptr<ASN1_OCTET_STRING, freed_by<ASN1_OCTET_STRING_free>> address{a2i_IPADDRESS(host.c_str())};
    names += fmt::format("{}{}:{}", names.empty() ? "" : ",", address ? "IP" : "DNS", host);
  }
  return sign({"caf-node server",
               std::max<base::wall_time>(now - head_start, authority.shown.begins),
               now + life,
               {{NID_basic_constraints, "critical,CA:FALSE"},
                {NID_key_usage, "critical,digitalSignature"},
                {NID_ext_key_usage, "serverAuth"},
                {NID_subject_key_identifier, "hash"},
                {NID_authority_key_identifier, "keyid:always"},
                {NID_subject_alt_name, names}}},
              &authority);
}

result<base::wiped_text> make_token() {
  base::wiped_text bytes(32, '\0'), token;
  if (RAND_priv_bytes(reinterpret_cast<unsigned char*>(bytes.data()), static_cast<int>(bytes.size())) != 1)
    return base::failure{fault{"OpenSSL gave no random bytes: " + openssl_words(), "look at its configuration"}};
  for (const char byte : bytes)
    fmt::format_to(std::back_inserter(token), "{:02x}", static_cast<unsigned char>(byte));
  return token;
}

result<credential> renew_node(const credential& authority, const certificate& former, base::wall_time now,
                              std::chrono::days life) {
  if (former.is_authority)
    return base::failure{fault{"an authority is not renewed: all that it vouched for would have to be made anew",
                               "make another with 'cafctl tls ca create'; nodes can trust both for a while"}};
  const bool is_ours = X509_verify(former.native.get(), authority.key.get()) == 1;
  ERR_clear_error();
  if (!is_ours)
    return base::failure{fault{"the authority '" + authority.shown.subject + "' did not make that certificate",
                               "take the key of the one that did, or make a new one with 'cafctl tls cert create'"}};
  if (is_server(former))
    return make_server(authority, hosts_of(former), now, life);
  const auto name = former.uris.size() == 1 ? parse_node_name(former.uris.front()) : parse_node_name({});
  if (!name)
    return base::failure{name.fault()};
  return make_node(authority, name.value().region, name.value().node, now, life);
}

} // namespace cafnode::identity
