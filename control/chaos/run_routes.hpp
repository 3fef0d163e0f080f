#pragma once

namespace cafnode::control {

struct api_call;

/// The chaos runs that this node knows, and its steady clock, by which a runner dates its events.
void get_chaos_runs(api_call& call);

/// A runner reports its run. Only where chaos is allowed.
void post_chaos_run(api_call& call);

} // namespace cafnode::control
