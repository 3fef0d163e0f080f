#include "apps/ctl/commands.hpp"
#include "apps/ctl/position_views.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"

namespace cafnode::ctl {

exit_code list_positions(const options& chosen) {
  return show_document(
      chosen, [](const client& node) { return node.get("/api/v1/positions"); }, positions_text);
}

} // namespace cafnode::ctl
