#pragma once

#include "conf/document.hpp"

#include <string>
#include <vector>

namespace cafnode::conf {

/// The keys that an entry of `egress.proxies` may have, in all their spellings.
[[nodiscard]] std::vector<std::string_view> proxy_keys();

/// The members of an entry of `egress.proxies` under the keys of the schema: `url` (or an entry that is only a URL) is
/// split, and other common spellings, such as `user` or `backup: true`, are translated. Members keep their positions.
/// What cannot be translated, or contradicts another member, is noted in `sink`.
[[nodiscard]] std::vector<document_member> proxy_members(const document_node& entry, const std::string& path,
                                                         fault_sink& sink);

/// The same for an entry of `egress.groups`, where `name` is a key and `url` is none.
[[nodiscard]] std::vector<document_member> proxy_group_members(const document_node& entry, const std::string& path,
                                                               fault_sink& sink);

} // namespace cafnode::conf
