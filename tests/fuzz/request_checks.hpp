#pragma once

#include "gateway/rpc/json.hpp"
#include "gateway/rpc/plain_request.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>

namespace cafnode::fuzz {

/// Every reader on one parameter: each gives a value within its bounds or a fault, and never both.
inline void check_readers(const gateway::json& object, const gateway::json& member) {
  using gateway::params;
  constexpr std::size_t bytes_max = 64;
  const auto check = [&](auto read, auto is_in_bounds) {
    params in{object};
    if (in.fault()) // too many, or one twice
      return;
    const auto value = read(in, member.name);
    CAFNODE_INVARIANT(!value || (!in.fault() && is_in_bounds(*value)), "a faulty value is handed on");
    CAFNODE_INVARIANT(value || in.fault() || member.is(gateway::json::kind::null), "a parameter is lost silently");
  };
  const auto is_short = [](const std::string& text) { return text.size() <= bytes_max; };
  check([](params& in, const auto& name) { return in.any_text(name, bytes_max); }, is_short);
  check([](params& in, const auto& name) { return in.text(name, gateway::text_kind::instrument); }, is_short);
  check([](params& in, const auto& name) { return in.amount(name); },
        [](base::numeric value) { return value > base::numeric{}; });
  check([](params& in, const auto& name) { return in.number(name); },
        [](base::numeric value) { return base::numeric::parse(value.to_string()).value() == value; });
  check([](params& in, const auto& name) { return in.whole(name, -5, 1000); },
        [](std::int64_t value) { return value >= -5 && value <= 1000; });
  check([](params& in, const auto& name) { return in.flag(name); },
        [&member](bool value) { return base::to_lower(member.text) == (value ? "true" : "false"); });
  params in{object};
  const auto texts = in.texts(member.name);
  CAFNODE_INVARIANT(in.fault() || texts.size() == member.items.size(), "a list loses an entry silently");
}

/// Whether the frame is read in place. If it is, the general parser must give the same request.
inline bool check_plain_reader(std::string_view frame) {
  gateway::plain_request_reader reader;
  const auto plain = reader.read(frame);
  if (!plain)
    return false;
  auto parsed = gateway::parse_json(frame, gateway::request_depth_max);
  CAFNODE_INVARIANT(parsed, "what is no JSON is read in place");
  const auto general = gateway::read_request(std::move(parsed).value());
  CAFNODE_INVARIANT(general.fault.empty(), "what is no request is read in place");
  CAFNODE_INVARIANT(general.id == plain->id && general.method == plain->method, "the readers differ in the envelope");
  const auto is_same = [](const gateway::json& one, const gateway::param& other) {
    return one.type == other.type && one.name == other.name && one.text == other.text;
  };
  CAFNODE_INVARIANT(std::ranges::equal(general.params.items, plain->params, is_same),
                    "the readers differ in a parameter");
  return true;
}

/// Whatever a request says: its response is JSON with its ID, what is passed on is JSON, and a parameter that nobody
/// has read is noticed.
inline void check_request(const gateway::rpc_request& request) {
  using gateway::json;
  const gateway::rpc_error error{gateway::rpc_code::invalid_request, request.fault + request.method};
  const auto response = gateway::parse_json(gateway::response_text(request.id, base::failure{error}));
  CAFNODE_INVARIANT(response, "the response is not JSON");
  CAFNODE_INVARIANT(request.id.empty() || response.value()["id"].written() == request.id, "the ID is not echoed");
  if (!request.fault.empty())
    return;
  CAFNODE_INVARIANT(request.params.is(json::kind::object), "the parameters have no names");
  CAFNODE_INVARIANT(gateway::parse_json(request.params.written()), "what is passed on is not JSON");
  const auto& members = request.params.items;
  const bool says_nothing = std::ranges::all_of(members, [](const json& each) { return each.is(json::kind::null); });
  CAFNODE_INVARIANT(says_nothing || gateway::params{request.params}.finish(), "an unread parameter passes");
  constexpr std::size_t checked_max = 8;
  for (std::size_t at = 0; at < std::min(members.size(), checked_max); ++at)
    check_readers(request.params, members[at]);
}

} // namespace cafnode::fuzz
