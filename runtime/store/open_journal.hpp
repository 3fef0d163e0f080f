#pragma once

#include "runtime/store/log_journal.hpp"

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::store {

/// Opens the journal of one node in `folder`, and gives `start` what it has. Two threads of its own write and tidy up;
/// `maker` and what it makes are used on the second one. At its end all that was appended is written.
///
/// `tell` gets sentences for the operator, on any thread. Refused: see open_folder and log_journal::open. A journal
/// that cannot be opened is left as it is.
[[nodiscard]] result<std::unique_ptr<journal>> open_journal(const std::string& folder, journal_options options,
                                                            digest& start, digest_maker maker,
                                                            std::function<void(std::string_view)> tell);

/// Gives `into` all that a journal of open_journal has on its disk, while it is in use. Blocks for as long as reading
/// takes; nobody who appends waits for that.
[[nodiscard]] std::optional<fault> replay_journal(journal& opened, digest& into);

/// Makes a journal in `folder`, which has none, that holds `content`.
[[nodiscard]] std::optional<fault> create_journal(const std::string& folder, journal_options options,
                                                  const digest& content);

} // namespace cafnode::store
