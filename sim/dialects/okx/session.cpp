#include "sim/dialects/okx/session.hpp"

#include "sim/dialects/okx/json_text.hpp"

namespace cafnode::sim::okx {

std::string subscription::name() const {
  std::string text = channel;
  for (const std::string_view part : {filter.type, std::string_view{filter.family}, std::string_view{filter.ids}})
    text.append(part.empty() ? "" : ":").append(part);
  return text;
}

std::string subscription::members() const {
  std::string text = members_of({{"channel", channel}});
  for (const member& each :
       {member{"instType", filter.type}, member{"instFamily", filter.family}, member{"instId", filter.ids}})
    if (!each.value.empty())
      add_row(text, members_of({each}));
  return text;
}

bool session::hears(std::string_view channel) const {
  return std::any_of(subscriptions.begin(), subscriptions.end(),
                     [channel](const auto& each) { return each.second.channel == channel; });
}

} // namespace cafnode::sim::okx
