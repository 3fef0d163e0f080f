#include "gateway/native/native_call.hpp"
#include "history/page_json.hpp"
#include "history/service.hpp"

#include <array>

namespace cafnode::gateway {

// The node's history, as far as the key may see it. The history's thread reads the rows and writes their JSON.

namespace {

constexpr std::int64_t history_rows_max = 1'000;
constexpr std::size_t history_place_bytes_max = 512;

/// None: the call is answered.
std::optional<history::query> read_history_query(native_call& call, history::row_kind kind) {
  auto& in = call.in;
  history::query wanted{
      .kind = kind,
      .from_ms = in.whole("from_ms", 0, history::no_end).value_or(0),
      .to_ms = in.whole("to_ms", 0, history::no_end).value_or(history::no_end),
      .key = in.text("key", text_kind::connection).value_or(""),
      .instrument = in.text("instrument", text_kind::instrument).value_or(""),
      .after = in.any_text("after", history_place_bytes_max).value_or(""),
      .limit = static_cast<std::size_t>(in.whole("limit", 1, history_rows_max).value_or(history_rows_max))};
  if (wanted.to_ms < wanted.from_ms)
    in.fail("to_ms", "is before from_ms");
  if (!wanted.after.empty() && !history::is_place(wanted.after))
    in.fail("after", "is not the `next` of a page");
  if (call.is_faulty())
    return std::nullopt;
  const auto scope = scope_of(call.key());
  if (!scope.key.empty() && !wanted.key.empty() && wanted.key != scope.key) {
    call.refuse(refusal_reason::not_permitted, "the key " + scope.key + " reads only its own history");
    return std::nullopt;
  }
  if (!scope.key.empty())
    wanted.key = scope.key;
  wanted.pools = scope.pools;
  // Keys do not reach the connections that a cluster's node has for itself.
  wanted.source = call.context().risk->is_clustered() ? history::pools_source : history::own_source;
  return wanted;
}

template<history::row_kind Kind>
void list_history(native_call& call) {
  auto wanted = read_history_query(call, Kind);
  if (!wanted)
    return;
  const auto& service = call.context().inputs.history;
  if (!service)
    return call.refuse(refusal_reason::not_durable, "this node keeps no history");
  const auto answer = [respond = call.respond, post = call.context().loop.post](const history::page_result& page) {
    if (page)
      post([respond, text = history::page_json(Kind, page.value())] { respond(text); });
    else // the fault names the node's paths, which are for its operator
      post([respond] {
        respond(base::failure{native_refusal(refusal_reason::not_durable, "this node cannot read its history now")});
      });
  };
  if (!service->read(std::move(*wanted), answer, call.key().name))
    call.refuse(refusal_reason::too_many_requests, "too many queries wait for the history");
}

constexpr std::array methods_of_history{
    native_method{"history.fills", method_access::key, list_history<history::row_kind::fills>, 200},
    native_method{"history.orders", method_access::key, list_history<history::row_kind::orders>, 200},
    native_method{"history.days", method_access::key, list_history<history::row_kind::days>, 200},
    native_method{"history.changes", method_access::key, list_history<history::row_kind::changes>, 200},
};

} // namespace

std::span<const native_method> history_methods() {
  return methods_of_history;
}

} // namespace cafnode::gateway
