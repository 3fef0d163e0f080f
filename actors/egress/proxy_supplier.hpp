#pragma once

#include "actors/egress/egress_inputs.hpp"
#include "actors/egress/group_list.hpp"
#include "actors/egress/plan_maker.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

/// Gives the board a new plan whenever the configuration, its file, a list or a secret has changed, and keeps groups at
/// their size. Waits for disks, so it runs aside.
///
/// Accepts: nothing.
/// Stops:   when asked. Safe to kill: the last plan stays in force.
class proxy_supplier final : public process::process_base {
public:
  proxy_supplier(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs);

protected:
  caf::behavior behave() override;
  void on_end(const caf::error& reason) override;

private:
  void tick();
  bool read_section(bool is_new);
  bool replenish();
  void publish();
  void tell_left_out(const std::string& list, const std::string& text);

  std::shared_ptr<const egress_inputs> inputs_;
  process::timer timer_;
  std::shared_ptr<const conf::node_config> node_;
  std::uint64_t generation_ = 0;
  file_watch file_;
  std::optional<conf::egress_config> section_; // with its file; none: that was never usable
  std::string file_trouble_;
  std::map<std::string, group_list> lists_;
  std::map<std::string, std::string> left_out_; // what was told last, by group; the file has the empty name
  plan_maker maker_;
  egress_plan plan_;
  base::time_point secrets_due_{};
};

} // namespace cafnode::egress
