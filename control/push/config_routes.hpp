#pragma once

#include "control/api_call.hpp"

namespace cafnode::control {

// The routes of a node's own configuration. Those of the cluster's configuration read their requests with them.
void get_config(api_call& call);
void get_config_history(api_call& call);
void get_config_version(api_call& call);
void get_config_diff(api_call& call);
void post_config_plan(api_call& call);
void post_config_apply(api_call& call);
void post_config_rollback(api_call& call);

} // namespace cafnode::control
