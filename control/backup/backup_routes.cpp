#include "control/api_call.hpp"

#include <utility>

namespace cafnode::control {

/// Answers both routes of a backup. Other nodes cannot ask: they relay no such POST.
void post_backup(api_call& call) {
  if (call.request.origin != net::http_origin::local)
    return call.fail({403, "socket_only", "a backup holds the secrets of strategy keys, so no token is enough for it",
                      "ask on the node's machine, over its unix socket"});
  if (!call.actions.backup)
    return call.fail({501, "not_implemented", "this node makes no backups", {}});
  call.actions.backup(std::move(call.request), std::move(call.reply));
}

} // namespace cafnode::control
