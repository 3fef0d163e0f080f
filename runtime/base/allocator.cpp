// The settings of jemalloc, for the programs that link it. It is no part of the library `base`.

/// A thread of jemalloc's gives freed pages back. So the trading thread never does, and the pages of a checkpoint do
/// not stay with an idle worker. MALLOC_CONF in the environment overrides this.
extern "C" {
[[gnu::visibility("default")]] const char* malloc_conf =
    "background_thread:true,max_background_threads:1,dirty_decay_ms:2000";
}
