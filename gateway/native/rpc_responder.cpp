#include "gateway/native/rpc_responder.hpp"

#include "gateway/client_socket.hpp"
#include "gateway/native/native_json.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cafnode::gateway {

void rpc_responder::operator()(const rpc_reply& reply) const {
  const auto to = socket.lock();
  if (!to)
    return;
  std::string text;
  if (!id.empty() && is_long_list && reply && !to->context().backlogs.admits(reply.value().size()))
    text = response_text(
        id, base::failure{native_refusal(refusal_reason::too_many_requests, std::string{no_room_for_list})});
  else if (!id.empty())
    text = response_text(id, reply);
  if (batch) {
    batch->texts[place] = std::move(text);
    if (--batch->missing != 0)
      return;
    std::erase(batch->texts, std::string{});
    if (!batch->texts.empty())
      to->send(fmt::format("[{}]", fmt::join(batch->texts, ",")));
  } else if (!text.empty()) {
    to->send(std::move(text));
  }
}

} // namespace cafnode::gateway
