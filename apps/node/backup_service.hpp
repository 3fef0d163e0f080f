#pragma once

#include "apps/node/backup_source.hpp"
#include "runtime/net/http_server.hpp"

namespace cafnode::node {

/// Answers `POST /api/v1/backup`, which takes a backup on a thread of its own, and `POST /api/v1/backup/read`, which
/// gives its bytes a part at a time. It holds one backup, until that is read, replaced or left alone for a minute. What
/// `source` refers to outlives the handler.
[[nodiscard]] net::http_handler make_backup_service(backup_source source);

} // namespace cafnode::node
