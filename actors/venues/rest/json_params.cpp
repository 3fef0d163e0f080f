#include "actors/venues/rest/json_params.hpp"

#include "actors/venues/rest/query_string.hpp"
#include "actors/venues/wire/json_reader.hpp"
#include "runtime/base/json_text.hpp"

namespace cafnode::venues::rest {

void add_text(std::string& to, std::string_view key, std::string_view value) {
  to.append(",\"").append(key).append("\":");
  base::append_json_string(to, value);
}

std::optional<std::string> query_of(std::string_view json_object) {
  const auto padded = std::string{json_object} + std::string(64, ' ');
  json::reader in;
  if (!in.start({padded.data(), json_object.size()}) || !in.expect('{', "params"))
    return std::nullopt;
  std::string query;
  for (std::string_view key, value;;) {
    const auto found = in.next_key(query.empty(), "params", key);
    if (found != json::reader::step::key)
      return found == json::reader::step::end ? std::optional{query} : std::nullopt;
    const char first = in.peek();
    if (first == '{' || first == '[' || !(first == '"' ? in.text(key, value) : in.raw(value)))
      return std::nullopt;
    add_parameter(query, key, value);
  }
}

} // namespace cafnode::venues::rest
