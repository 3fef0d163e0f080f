#pragma once

#include "chaos/etcd/virtual_etcd.hpp"

namespace cafnode::test {

/// An etcd for one test, with a prefix of its own: the model in virtual time, or real members in real time.
class etcd_service : public base::clock_source {
public:
  [[nodiscard]] virtual std::unique_ptr<consensus::etcd::client> connect(const std::string& node) = 0;
  /// Lets a millisecond pass; in real time, less if `wake` is called.
  virtual void step() = 0;

  virtual void wake() {}

  virtual void compact() = 0;

  /// Waits for the answer.
  consensus::etcd::outcome apply(consensus::etcd::transaction wanted);

  std::string prefix = "/test/";
};

class model_service final : public etcd_service {
public:
  [[nodiscard]] base::moment now() const override { return time_.now(); }

  [[nodiscard]] std::unique_ptr<consensus::etcd::client> connect(const std::string& node) override {
    return etcd.client_for(node, time_);
  }

  void step() override;

  void compact() override { etcd.strike(chaos::etcd_fault::compaction, {}, {}); }

private:
  sim::agenda time_{{base::time_point{std::chrono::hours{1}}, base::wall_time{std::chrono::days{20'000}}}};

public:
  chaos::virtual_etcd etcd{time_, 1};
};

/// The real members whose ports of loopback CAFNODE_TEST_ETCD_PORTS names; without it, the model.
[[nodiscard]] std::unique_ptr<etcd_service> make_etcd_service();

} // namespace cafnode::test
