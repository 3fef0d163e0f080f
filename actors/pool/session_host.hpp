#pragma once

#include "actors/orders/instrument_table.hpp"
#include "actors/pool/keeper_context.hpp"

#include <functional>
#include <memory>
#include <string>

namespace cafnode::pool {

/// Runs the sessions that a node has for pools, under their supervisor and through a depot of their own.
class session_host {
public:
  /// `changed` is called on the thread of `context` when a session becomes live, or ceases to be.
  session_host(keeper_context& context, std::function<void()> changed);
  ~session_host();

  /// The name is free: it was never used, or `stop` has completed.
  std::shared_ptr<session::connection_record> start(const std::string& name, session::wanted_connection wanted);
  /// `stopped` is called when the session has ended and its name is free.
  void stop(const std::string& name, std::function<void()> stopped);

  /// A running session is to take over the live keys of `wanted`, at the next `tell_changes`.
  void change(const std::string& name, const session::wanted_connection& wanted);
  void tell_changes();

  /// Null: not known here, or not yet.
  [[nodiscard]] std::shared_ptr<const orders::instrument_table> instruments(const std::string& exchange) const;

private:
  void forget(const std::string& name);
  void show_instruments();
  void change_restarts(const std::string& name);

  keeper_context& at_;
  std::shared_ptr<session::depot> depot_;
  session::wanted_tree wanted_;
  caf::actor supervisor_;
  by_name<bool> changed_; // whether its restarts are counted or paced otherwise, too
};

} // namespace cafnode::pool
