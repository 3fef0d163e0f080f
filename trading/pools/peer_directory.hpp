#pragma once

#include "actors/pool/keeper_context.hpp"
#include "runtime/cluster/links/parcel.hpp"
#include "runtime/cluster/remote_name.hpp"

namespace cafnode::pool {

/// The keepers of other nodes, each for as long as it and the link to it last.
class peer_directory {
public:
  explicit peer_directory(process::process_base& self) : self_{self} {}

  /// Null: it has to be looked up.
  [[nodiscard]] const caf::actor* find(std::string_view node) const { return row_of(keepers_, node); }

  /// Asks that node. `done` is told later whether `find` has its keeper now.
  void look_up(const std::string& node, const std::function<void(bool is_found)>& done);
  /// Without a sender, so that nothing comes back. It is dropped if that node's keeper is not found.
  void tell(const std::string& node, const cluster::parcel& what);

private:
  process::process_base& self_;
  by_name<caf::actor> keepers_;
};

} // namespace cafnode::pool
