#include "control/api_call.hpp"
#include "control/events/event_kinds.hpp"
#include "control/events/event_pages.hpp"
#include "control/generated/events.hpp"
#include "control/generated/queries.hpp"
#include "control/request_reader.hpp"
#include "runtime/net/ws_request.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

namespace cafnode::control {

namespace {

constexpr std::uint64_t events_default = 100;
constexpr std::uint64_t events_max = 10'000;
constexpr std::size_t kinds_max = 256;     // the page names nearly every kind that there is
constexpr std::size_t kind_shown_max = 40; // bytes of one that is not there

reading<event_filter> read_filter(const net::http_request& request) {
  event_filter filter;
  const auto limit = read_count(request, api::get_events::limit, events_default, 1, events_max);
  if (!limit)
    return base::failure{limit.fault()};
  const auto since = read_count(request, api::get_events::since, 0, 0, std::numeric_limits<std::uint64_t>::max());
  if (!since)
    return base::failure{since.fault()};
  filter.limit = limit.value();
  filter.since = since.value();
  filter.kept =
      request.query_value(api::get_events::since.name).empty() ? event_filter::end::newest : event_filter::end::oldest;
  filter.kind = request.query_value(api::get_events::kind.name);
  if (net::header_entries(filter.kind).size() > kinds_max)
    return base::failure{bad_request(fmt::format("kind lists more than {} kinds", kinds_max))};
  for (const auto kind : net::header_entries(filter.kind))
    if (const auto why = why_not(text_kind::word, kind))
      return base::failure{bad_request("kind " + *why)};
  filter.kind = fmt::format("{}", fmt::join(net::header_entries(filter.kind), ","));
  return filter;
}

/// The newest events of all kinds are known by their numbers, so the older ones need not be read.
event_filter narrowed(event_filter filter, const observe::event_log& log) {
  if (const auto last = log.last_seq(); filter.kind.empty() && filter.kept == event_filter::end::newest)
    filter.since = last - std::min<std::uint64_t>(last, filter.limit);
  return filter;
}

} // namespace

void get_events(api_call& call) {
  const auto filter = read_filter(call.request);
  if (!filter)
    return call.fail(filter.fault());
  for (const auto kind : net::header_entries(filter.value().kind))
    if (!is_event_kind(*call.views.events, kind))
      return call.fail(bad_request(fmt::format("there is no kind of event '{}'", kind.substr(0, kind_shown_max)),
                                   fmt::format("the kinds are {}", fmt::join(event_kinds(*call.views.events), ", "))));
  if (!has_flag(call.request, api::get_events::follow))
    return answer_in_turns(call.views.post, call.reply,
                           events_matching(*call.views.events, narrowed(filter.value(), *call.views.events)),
                           filter.value().since == 0);
  if (!call.followers.add(call.reply, filter.value()))
    call.fail({503, "too_many_followers", "too many follow the events already", "close one, or ask with ?since="});
}

void get_event_kinds(api_call& call) {
  call.answer(api::to_json(api::event_kind_list{.kinds = event_kinds(*call.views.events)}));
}

} // namespace cafnode::control
