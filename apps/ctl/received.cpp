#include "apps/ctl/received.hpp"

#include "runtime/terminal/text.hpp"

namespace cafnode::ctl {

std::string text_of(api::received_scalar field) {
  const value& json = field.json();
  if (json.is_object() || json.is_array())
    return "?";
  if (json.is(value::kind::boolean))
    return json.is_true() ? "yes" : "no";
  return json.text.empty() ? "-" : terminal::printable(json.text);
}

bool is_given(api::received_scalar field) {
  return text_of(field) != "-";
}

std::string comma_list(received<api::list<api::text>> texts, std::string_view comma) {
  std::string out;
  for (const auto each : texts)
    out.append(out.empty() ? "" : comma).append(text_of(each));
  return out;
}

} // namespace cafnode::ctl
