#include "sim/dialects/okx/json_text.hpp"

#include "sim/dialects/common/request_params.hpp"

#include <algorithm>

namespace cafnode::sim::okx {

std::string members_of(std::initializer_list<member> members, std::string_view blanks) {
  const auto needs_escape = [](unsigned char each) { return each < ' ' || each == '"' || each == '\\'; };
  std::string text;
  for (const member& each : members) {
    text.append(text.empty() ? "\"" : ",\"").append(each.name).append("\":");
    if (std::any_of(each.value.begin(), each.value.end(), needs_escape))
      text.append(quote(each.value));
    else
      text.append("\"").append(each.value).append("\"");
  }
  while (!blanks.empty()) {
    const std::string_view name = blanks.substr(0, blanks.find(' '));
    blanks.remove_prefix(std::min(name.size() + 1, blanks.size()));
    text.append(",\"").append(name).append(R"(":"")");
  }
  return text;
}

std::string object_of(std::initializer_list<member> members, std::string_view blanks, std::string_view more) {
  return std::string{"{"}.append(members_of(members, blanks)).append(more.empty() ? "" : ",").append(more).append("}");
}

} // namespace cafnode::sim::okx
