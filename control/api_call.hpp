#pragma once

#include "control/access.hpp"
#include "control/api_fault.hpp"
#include "control/control_actions.hpp"
#include "control/events/event_followers.hpp"
#include "control/node_views.hpp"
#include "runtime/net/http_server.hpp"

#include <memory>
#include <string>
#include <utility>

namespace cafnode::control {

struct dashboard_context;

/// One request on its way through a route.
struct api_call {
  const node_views& views;
  const control_actions& actions;
  event_followers& followers;
  net::http_request request;
  std::shared_ptr<net::http_reply> reply;
  std::string name; // what stands in the route's {name}
  const dashboard_context* dashboard = nullptr;

  void answer(std::string json, int status = 200) const { reply->send({status, "application/json", std::move(json)}); }

  void fail(const api_fault& fault) const { reply->send(to_response(fault)); }
};

// The routes, by subject. Each answers its call, now or later.
void get_status(api_call& call);
void get_tree(api_call& call);
void get_tree_show(api_call& call);
void post_tree_restart(api_call& call);
void post_tree_kill(api_call& call);
void get_connections(api_call& call);
void get_connection(api_call& call);
void post_connection_close(api_call& call);
void post_connection_reconcile(api_call& call);
void get_events(api_call& call);
void get_event_kinds(api_call& call);
void post_alarms_acknowledge(api_call& call);
void get_orders(api_call& call);
void get_order(api_call& call);
void get_fills(api_call& call);
void get_positions(api_call& call);
void post_orders(api_call& call);
void patch_orders(api_call& call);
void delete_orders(api_call& call);
void delete_all_orders(api_call& call);
void get_cancels(api_call& call);
void get_instruments(api_call& call);
void get_instrument(api_call& call);
void get_config(api_call& call);
void get_config_history(api_call& call);
void get_config_version(api_call& call);
void get_config_diff(api_call& call);
void post_config_plan(api_call& call);
void post_config_apply(api_call& call);
void post_config_rollback(api_call& call);
void ask_cluster_config(api_call& call);
void get_chaos(api_call& call);
void post_chaos_fault(api_call& call);
void post_chaos_hold(api_call& call);
void post_chaos_renew(api_call& call);
void delete_chaos_faults(api_call& call);
void get_nodes(api_call& call);
void post_node_drain(api_call& call);
void post_node_undrain(api_call& call);
void post_node_forget(api_call& call);
void post_node_kill(api_call& call);
void post_node_promote(api_call& call);
void post_node_demote(api_call& call);
void get_master(api_call& call);
void post_master_transfer(api_call& call);
void get_log_value(api_call& call);
void post_log_value(api_call& call);
void delete_log_value(api_call& call);
void get_log_changes(api_call& call);
void post_log_recover(api_call& call);
void get_pools(api_call& call);
void get_pool(api_call& call);
void get_topology(api_call& call);
void post_connection_move(api_call& call);
void post_pool_rotate(api_call& call);
void get_strategies(api_call& call);
void post_key(api_call& call);
void delete_key(api_call& call);
void post_limits(api_call& call);
void post_halt(api_call& call);
void post_resume(api_call& call);
void post_position(api_call& call);
void get_from_gateway(api_call& call);
void get_role(api_call& call);
void get_livez(api_call& call);
void get_readyz(api_call& call);
void get_metrics(api_call& call);

} // namespace cafnode::control
