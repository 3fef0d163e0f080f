#pragma once

#include "runtime/cluster/master/log_host.hpp"

namespace cafnode::cluster {

/// The embedded log: a node's Raft participant and its disk.
class log_desk final : public log_host, consensus::participant::carrier {
public:
  explicit log_desk(log_inputs inputs);
  ~log_desk() override;

private:
  void begin_turn() override;

  void receive(const std::string& node, consensus::packet what) override {
    part_.receive(node, std::move(what), now());
  }

  void see(const std::string& node, const consensus::sight& how) override { part_.see(node, how, now()); }

  void greet(const std::string& node) override { part_.greet(node); }

  void take_surroundings(consensus::surroundings around) override { part_.look_around(std::move(around)); }

  void serve(consensus::wish wanted, consensus::on_answer answered) override {
    part_.ask(std::move(wanted), std::move(answered), now());
  }

  [[nodiscard]] base::time_point end_turn() override;

  [[nodiscard]] bool is_leader() const override { return part_.core().plays() == consensus::role::leader; }

  [[nodiscard]] consensus::stance says() const override { return part_.core().says(); }

  [[nodiscard]] role_summary summary() const override;

  [[nodiscard]] consensus::log_status status() const override { return part_.status(); }

  [[nodiscard]] const consensus::value_table& values() const override { return part_.core().log().values(); }

  [[nodiscard]] log_copy snapshot() const override;

  void send(const std::string& node, consensus::packet what) override { send_packet(node, what); }

  std::uint64_t keep(const consensus::record& what) override;

  void hold(base::lease granted) override { hold_lease(granted); }

  void committed(consensus::position at, const consensus::entry& what, consensus::effect had) override;
  void tell(const std::string& text) override;

  std::uint64_t written_ = 0;
  std::uint64_t awaited_ = 0;
  consensus::participant part_;
};

} // namespace cafnode::cluster
