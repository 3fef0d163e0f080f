#include "conf/proxy_check.hpp"

#include "conf/loopback.hpp"
#include "conf/scalar.hpp"

#include <algorithm>
#include <string_view>

namespace cafnode::conf {

namespace {

using proxy_faults = std::vector<control_fault>;

constexpr std::size_t socks_login_max = 255; // RFC 1929

bool has_password(const proxy_config& proxy) {
  return proxy.listed_password != nullptr || proxy.password.from != secret_origin::none;
}

void check_login(const proxy_config& proxy, proxy_faults& faults) {
  const std::string_view username = proxy.username.literal;
  const auto password = proxy.listed_password ? proxy.listed_password->reveal() : std::string_view{};
  for (const auto& [name, text] : {std::pair{"username", username}, std::pair{"password", password}}) {
    if (std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7f; }))
      faults.push_back({fault_code::bad_value, name, "has a control character", "in a URL, write '%' as %25"});
    if (proxy.type == proxy_type::socks5 && text.size() > socks_login_max)
      faults.push_back({fault_code::contradiction, name, "is longer than the 255 bytes that SOCKS5 can send", {}});
  }
  const bool is_http = proxy.type == proxy_type::http || proxy.type == proxy_type::https;
  if (is_http && username.find(':') != std::string_view::npos)
    faults.push_back({fault_code::contradiction, "username", "has a ':', which an HTTP proxy takes for its end",
                      "the password has a key of its own"});
}

/// What proxies and the defaults of a group have in common.
proxy_faults check_shared_keys(const proxy_config& proxy) {
  proxy_faults faults;
  if (!proxy.source_address.empty() && !is_address(proxy.source_address))
    faults.push_back({fault_code::contradiction, "source_address", "is not an IP address",
                      "write an address of this host, not a name"});
  if (!std::ranges::all_of(proxy.regions, is_name))
    faults.push_back({fault_code::contradiction, "regions", "has an entry that is not a valid name for a region",
                      "see `node.region`"});
  check_login(proxy, faults);
  return faults;
}

void check_direct(const proxy_config& proxy, proxy_faults& faults) {
  if (proxy.source_address.empty())
    faults.push_back({fault_code::missing_key, "source_address", "is missing",
                      "'direct' dials from an address of this host; for no proxy at all write 'egress: none'"});
  for (const auto& [name, is_set] :
       {std::pair{"host", !proxy.host.empty()}, std::pair{"port", proxy.port != 0},
        std::pair{"username", !proxy.username.empty()}, std::pair{"password", has_password(proxy)}})
    if (is_set)
      faults.push_back({fault_code::contradiction, name, "has no effect with the type direct",
                        "leave it out, or take the type socks5, http or https"});
}

void check_server(const proxy_config& proxy, proxy_faults& faults) {
  if (proxy.host.empty())
    faults.push_back(
        {fault_code::missing_key, "host", "is missing", "write host and port, or 'url: TYPE://HOST:PORT'"});
  else if (proxy.port == 0)
    faults.push_back({fault_code::missing_key, "port", "is missing", "expected 1 to 65535"});
  if (has_password(proxy) && proxy.username.empty())
    faults.push_back({fault_code::missing_key, "username", "is missing", "a password needs one"});
}

void check_group_name(const std::string& name, const char* key, proxy_faults& faults) {
  if (name == no_egress)
    faults.push_back(
        {fault_code::contradiction, key, "cannot be 'none', which stands for no proxy", "take another name"});
}

} // namespace

std::vector<control_fault> check_proxy(const proxy_config& proxy) {
  auto faults = check_shared_keys(proxy);
  check_group_name(proxy.group, "group", faults);
  if (proxy.type == proxy_type::direct)
    check_direct(proxy, faults);
  else
    check_server(proxy, faults);
  if (proxy.type != proxy_type::https && !proxy.ca_file.empty())
    faults.push_back({fault_code::contradiction, "ca_file", "has an effect only with the type https",
                      "the exchange's CA belongs in its url.ca_file"});
  return faults;
}

std::vector<control_fault> check_proxy_group(const proxy_group_config& group) {
  auto faults = check_shared_keys(group.defaults);
  check_group_name(group.name, "name", faults);
  if (group.file.empty() && group.command.empty())
    faults.push_back({fault_code::missing_key, "file", "or a command is missing",
                      "a group without a list needs no entry here: 'group: NAME' on its proxies is enough"});
  if (!group.file.empty() && !group.command.empty())
    faults.push_back({fault_code::contradiction, "command", "cannot be combined with a file", "keep one of the two"});
  return faults;
}

} // namespace cafnode::conf
