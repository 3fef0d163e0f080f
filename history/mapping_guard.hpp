#pragma once

namespace cafnode::history {

/// SQLite maps the index of its log into memory. If another program cuts that file, the next access raises SIGBUS,
/// which would end the node. From this call on, the calling thread finds zeros there instead.
void guard_mappings_of_thread();

/// Whether that has happened on this thread since the last call. The file has to be opened anew then.
[[nodiscard]] bool take_cut_mapping() noexcept;

} // namespace cafnode::history
