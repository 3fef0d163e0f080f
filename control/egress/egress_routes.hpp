#pragma once

namespace cafnode::control {

struct api_call;

/// All proxies, or those of the proxy or group that the call names.
void get_egress(api_call& call);

// Each answers once the work has begun; `get_egress` shows what comes of it.
void post_egress_check(api_call& call);
void post_egress_rotate(api_call& call);
void post_egress_drain(api_call& call);
void post_egress_lift(api_call& call);

} // namespace cafnode::control
