#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/time.hpp"

#include <optional>
#include <string>
#include <sys/types.h>

namespace cafnode::egress {

/// One run of a group's command. It never waits for the command; its end kills the command's process group.
class list_command {
public:
  /// The output, or why there is none.
  using outcome = base::result<std::string, std::string>;

  list_command(const conf::proxy_group_config& group, base::time_point now);
  list_command(const list_command&) = delete;
  list_command& operator=(const list_command&) = delete;
  ~list_command();

  /// None: it still runs.
  [[nodiscard]] std::optional<outcome> poll(base::time_point now);

private:
  /// False: there is too much.
  [[nodiscard]] bool read_output();

  std::chrono::milliseconds allowed_;
  base::time_point deadline_;
  pid_t child_ = 0;
  int pipe_ = -1;
  std::string why_not_started_; // empty: it was started
  std::string output_;
};

} // namespace cafnode::egress
