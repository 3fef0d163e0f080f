#pragma once

#include <string>
#include <string_view>

// The proxies' state of an earlier format, as the bytes that today's readers take. Any other bytes come back unchanged.
// Pure.
namespace cafnode::migrate {

[[nodiscard]] std::string converted_bans(std::string_view stored);
[[nodiscard]] std::string converted_claims(std::string_view stored);

} // namespace cafnode::migrate
