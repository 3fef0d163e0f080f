#pragma once

#include "chaos/network/virtual_network.hpp"
#include "runtime/cluster/beats/detector.hpp"

namespace cafnode::chaos {

/// The real table of heartbeats, with its real seals, turned by virtual time in place of a thread.
class virtual_detector final : public cluster::detector {
public:
  /// The ports at `place` are open. `network` outlives it.
  virtual_detector(virtual_network& network, std::size_t place, std::uint64_t life_id,
                   const cluster::beat_timing& timing, on_news news);

  void begin(cluster::beat_partner partner) override;
  void end(cluster::link_number link) override;
  void fall_back_on(cluster::link_number link, carrier stream) override;
  void carried(std::span<const unsigned char> beat) override;

  void rate(cluster::link_number link, cluster::beat_rate wanted) override { table_.rate(link, wanted); }

  void say(const cluster::beat_role& role) override { table_.say(role); }

  [[nodiscard]] cluster::beat_figures figures() const override;

private:
  struct seat {
    std::size_t place = 0;
    carrier stream{};
  };

  void turn();

  virtual_network& network_;
  std::size_t place_;
  sim::agenda& io_;
  cluster::beat_table table_;
  on_news news_;
  std::map<std::size_t, seat> seats_;
  std::uint64_t second_ = 0;
  std::shared_ptr<virtual_detector*> self_ = std::make_shared<virtual_detector*>(this); // its next turn outlives it
};

} // namespace cafnode::chaos
