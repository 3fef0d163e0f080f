#pragma once

#include "apps/node/options.hpp"
#include "conf/node_config.hpp"
#include "control/control_actions.hpp"
#include "control/node_views.hpp"
#include "runtime/base/result.hpp"

#include <functional>
#include <memory>
#include <string>

namespace cafnode::node {

/// The control API of a node on a thread of its own, so that no operator slows a connection.
class control_server {
public:
  virtual ~control_server() = default; // stops listening and ends the thread

  /// From now on requests are answered; those that have come wait for it.
  virtual void serve() = 0;

  /// Reads the tokens and the certificate anew. A token whose file is missing or faulty is revoked; a faulty
  /// certificate leaves the last in use. The fault names those files. Blocks for the files; any thread.
  [[nodiscard]] virtual base::result<bool, std::string> read_keys_again() = 0;

  /// Takes the tokens from the files that `config` names, if those are other files than before. As `read_keys_again`.
  [[nodiscard]] virtual base::result<bool, std::string> use_token_files(const conf::control_config& config) = 0;

  /// Listens anew at `config`'s unix socket where its file was removed; who came over the old one is let go. False:
  /// there was no need. The fault says why it could not be had; what was there stays then. Blocks for the files.
  [[nodiscard]] virtual base::result<bool, std::string> mend_socket(const conf::node_config& config) = 0;

  /// Answers the question of another node (control/cluster/relay.hpp), later and once. Any thread.
  virtual void answer(const std::string& question, std::function<void(std::string)> answered) = 0;

  /// Calls `work` on the control thread, and again after each time that it gives.
  virtual void repeat(std::function<base::duration()> work) = 0;

  /// Where it listens: "127.0.0.1:7601".
  [[nodiscard]] virtual std::string address() const = 0;

  /// The path of its unix socket; empty: it has none. mend_socket may change it.
  [[nodiscard]] virtual const std::string& socket() const = 0;
};

/// Why there is no control API, and what the node ends with for it.
struct control_failure {
  exit_code code = exit_code::temporary;
  std::string text;
};

/// Listens on the unix socket and on the port, for at most so many clients each at a time; the fault says which could
/// not be had and why. `config.name` is set.
[[nodiscard]] base::result<std::unique_ptr<control_server>, control_failure>
open_control(const conf::node_config& config, std::size_t connections_max, control::node_views views,
             control::control_actions actions, const node_options& options = {});

} // namespace cafnode::node
