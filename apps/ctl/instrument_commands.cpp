#include "apps/ctl/commands.hpp"
#include "apps/ctl/instrument_views.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::ctl {

exit_code list_instruments(const options& chosen, const instrument_filter& filter) {
  std::string target = "/api/v1/instruments";
  char separator = '?';
  for (const auto& [name, word] : {std::pair{"exchange", &filter.exchange}, std::pair{"name", &filter.name}})
    if (!word->empty())
      target += fmt::format("{}{}={}", std::exchange(separator, '&'), name, percent_encoded(*word));
  return show_document(
      chosen, [&](const client& node) { return node.get_pages(target, separator, "instruments"); }, instruments_text);
}

exit_code show_instrument(const options& chosen, const instrument_filter& which) {
  std::string target = "/api/v1/instruments/" + percent_encoded(which.name);
  if (!which.exchange.empty())
    target += "?exchange=" + percent_encoded(which.exchange);
  return show_document(
      chosen, [&](const client& node) { return node.get(target); }, instrument_text);
}

} // namespace cafnode::ctl
