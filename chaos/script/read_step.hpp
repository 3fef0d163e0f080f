#pragma once

#include "chaos/script/script.hpp"
#include "conf/document.hpp"

#include <string>

namespace cafnode::chaos {

/// Readers of what happens in a script. Faults go to the sink.
[[nodiscard]] script_fault read_fault(const conf::document_node& from, const std::string& path, conf::fault_sink& sink);
[[nodiscard]] script_step read_step(const conf::document_node& from, const std::string& path, conf::fault_sink& sink);
[[nodiscard]] random_steps read_random(const conf::document_node& from, const std::string& path,
                                       conf::fault_sink& sink);
[[nodiscard]] sweep_steps read_sweep(const conf::document_node& from, const std::string& path, conf::fault_sink& sink);
[[nodiscard]] script_workload read_workload(const conf::document_node& from, const std::string& path,
                                            conf::fault_sink& sink);

} // namespace cafnode::chaos
