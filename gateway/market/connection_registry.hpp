#pragma once

#include "gateway/market/connection_task.hpp"
#include "supervisors/supervisor.hpp"

#include <map>

namespace cafnode::gateway {

/// The connections that a gateway wants, and the supervisor of their actors. It outlives both. Of the gateway's thread.
class connection_registry : public std::enable_shared_from_this<connection_registry> {
public:
  /// Starts the supervisor on the thread of `parent`, with an actor for each connection. `plan` has no children.
  [[nodiscard]] supervision::start_outcome start_supervisor(process::process_base& parent,
                                                            supervision::supervisor_plan plan);

  /// May be repeated: the supervisor ignores a child that it has.
  void add(const std::string& id, connection_handle& handle);
  void remove(const std::string& id);
  /// Null: it is not wanted.
  [[nodiscard]] connection_handle* find(const std::string& id) const;

private:
  [[nodiscard]] supervision::child_factory factory_of(const std::string& id);

  std::map<std::string, connection_handle*> wanted_;
  caf::actor_addr supervisor_; // weak, since its factories hold this
};

} // namespace cafnode::gateway
