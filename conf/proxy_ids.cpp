#include "conf/proxy_ids.hpp"

#include "conf/fingerprint.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <map>

namespace cafnode::conf {

namespace {

std::string generated_id(const proxy_config& proxy, std::size_t digits) {
  std::uint64_t sum = 0;
  for (const char byte : proxy_identity(proxy))
    sum = joined(sum, static_cast<unsigned char>(byte));
  return fmt::format("{}-{:.{}}", proxy.group, fmt::format("{:016x}", sum), digits);
}

} // namespace

std::string proxy_identity(const proxy_config& proxy) {
  return fmt::format("{} {} {} {} {} {} {} {}", proxy.group, word_of(proxy.type), base::to_lower(proxy.host),
                     proxy.port, proxy.source_address, proxy.address, proxy.username.reference.name,
                     proxy.username.literal);
}

void generate_proxy_ids(std::vector<proxy_config>& proxies) {
  constexpr std::size_t short_digits = 6;
  constexpr std::size_t long_digits = 16;
  std::map<std::string, std::size_t> uses;
  for (const auto& each : proxies)
    ++uses[each.id.empty() ? generated_id(each, short_digits) : each.id];
  for (auto& each : proxies)
    if (each.id.empty())
      each.id = generated_id(each, uses[generated_id(each, short_digits)] == 1 ? short_digits : long_digits);
}

} // namespace cafnode::conf
