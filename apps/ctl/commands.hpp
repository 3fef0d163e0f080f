#pragma once

#include "apps/ctl/client.hpp"
#include "runtime/terminal/text.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::ctl {

using namespace terminal; // what cafctl says is text for one

/// What holds for every command.
struct options {
  node_address where;
  std::chrono::milliseconds timeout{5'000};
  bool as_json = false;
  bool is_terminal = false; // standard output
  look how;
  std::optional<std::chrono::milliseconds> watch; // show again and again
};

/// Which instruments; an empty word filters nothing.
struct instrument_filter {
  std::string exchange, name;
};

struct tree_part {
  std::string path, after;
  std::uint32_t limit = 1'000;
};

struct event_filter {
  std::uint32_t count = 20; // of the latest
  std::string since;        // behind this sequence number, instead
  std::string kind;
  bool follow = false;
};

/// Who runs this command, for the records of a node; empty: the environment does not say.
[[nodiscard]] std::string user_name();

// Each does one command: data to standard output, faults to standard error.
[[nodiscard]] exit_code show_status(const options& chosen);
[[nodiscard]] exit_code show_tree(const options& chosen, const tree_part& part);
[[nodiscard]] exit_code show_path(const options& chosen, const std::string& path);
/// `how` is a word of the API: default, stop_first, make_before_break.
[[nodiscard]] exit_code restart_path(const options& chosen, const std::string& path, std::string_view how);
/// `ask` asks it to stop instead. The root of a tree is ended only with `sure`, or when somebody at a terminal says so.
[[nodiscard]] exit_code kill_path(const options& chosen, const std::string& path, bool ask, bool sure);
[[nodiscard]] exit_code list_faults(const options& chosen);
/// Heals one fault by its number, those of a run, or all of them.
[[nodiscard]] exit_code heal_faults(const options& chosen, const std::string& id, const std::string& run);
[[nodiscard]] exit_code list_connections(const options& chosen);
[[nodiscard]] exit_code show_connection(const options& chosen, const std::string& name);
[[nodiscard]] exit_code close_connection(const options& chosen, const std::string& name);
[[nodiscard]] exit_code tail_events(const options& chosen, const event_filter& filter);
[[nodiscard]] exit_code list_nodes(const options& chosen);
[[nodiscard]] exit_code show_node(const options& chosen, const std::string& name);
/// `what` is drain, undrain, promote, demote or forget.
[[nodiscard]] exit_code change_node(const options& chosen, const std::string& name, const std::string& what);
[[nodiscard]] exit_code list_links(const options& chosen);
[[nodiscard]] exit_code show_link_matrix(const options& chosen);
[[nodiscard]] exit_code list_positions(const options& chosen);
[[nodiscard]] exit_code list_instruments(const options& chosen, const instrument_filter& filter);
[[nodiscard]] exit_code show_instrument(const options& chosen, const instrument_filter& which);

} // namespace cafnode::ctl
