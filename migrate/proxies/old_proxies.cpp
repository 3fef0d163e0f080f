#include "migrate/proxies/old_proxies.hpp"

namespace cafnode::migrate {

namespace {

/// The first byte is the format. Each format up to `last_format` has appended one text or list, and an empty one is a
/// zero byte.
std::string with_empty_fields(std::string_view stored, char last_format) {
  std::string bytes{stored};
  if (!stored.empty() && stored.front() > 0 && stored.front() < last_format)
    bytes.append(static_cast<std::size_t>(last_format - stored.front()), '\0');
  return bytes;
}

} // namespace

std::string converted_bans(std::string_view stored) {
  return with_empty_fields(stored, 3); // Format 2 added the bans by a venue's rule, and format 3 the refused logins.
}

std::string converted_claims(std::string_view stored) {
  return with_empty_fields(stored, 2); // Format 2 added the entries that wait for a ban.
}

} // namespace cafnode::migrate
