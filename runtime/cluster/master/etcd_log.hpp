#pragma once

#include "runtime/cluster/master/log_host.hpp"
#include "runtime/cluster/master/queued_etcd_client.hpp"
#include "runtime/consensus/etcd/member.hpp"

namespace cafnode::cluster {

struct etcd_inputs {
  std::unique_ptr<consensus::etcd::client> client;
  std::string prefix; // ends with a slash
  std::optional<consensus::etcd::log_content> restored{};
  std::function<void()> on_restored{}; // once etcd has that
  base::duration compaction_within = consensus::etcd::member_options{}.compaction_within;
};

/// The log on etcd. The node keeps nothing of it on its disk.
class etcd_log final : public log_host {
public:
  /// Uses neither the journal nor the kept state of `inputs`.
  etcd_log(log_inputs inputs, etcd_inputs etcd);

private:
  void begin_turn() override;

  void receive(const std::string& node, consensus::packet what) override { member_.receive(node, std::move(what)); }

  void see(const std::string& node, const consensus::sight& how) override { member_.see(node, how); }

  void greet(const std::string& /*node*/) override { member_.greet(); }

  void take_surroundings(consensus::surroundings around) override { member_.look_around(std::move(around)); }

  void serve(consensus::wish wanted, consensus::on_answer answered) override {
    member_.ask(std::move(wanted), std::move(answered));
  }

  [[nodiscard]] base::time_point end_turn() override;

  [[nodiscard]] bool is_leader() const override { return member_.is_leader(); }

  [[nodiscard]] consensus::stance says() const override { return member_.says(); }

  [[nodiscard]] role_summary summary() const override;

  [[nodiscard]] consensus::log_status status() const override { return member_.status(); }

  [[nodiscard]] const consensus::value_table& values() const override { return member_.mirror().values(); }

  [[nodiscard]] log_copy snapshot() const override;

  std::function<void()> on_restored_;
  queued_etcd_client client_;
  consensus::etcd::member member_;
};

} // namespace cafnode::cluster
