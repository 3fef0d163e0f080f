#pragma once

#include "chaos/network/virtual_network.hpp"
#include "runtime/cluster/links/link_desk.hpp"

namespace cafnode::chaos {

/// Makes the lines of one virtual node. A handshake takes its round trips, and proves nothing: nobody lies here.
class virtual_desk final : public cluster::link_desk {
public:
  /// Opens the ports at `place`. `network` and `io` outlive it.
  virtual_desk(virtual_network& network, std::size_t place, sim::agenda& io, calls wanted);

  void dial(std::string address, const cluster::greeting& hello) override;
  void look_up_seed(std::string seed) override;
  void answer(std::uint64_t visit, cluster::greeting_answer said) override;

private:
  /// A line in its first seconds.
  struct opening {
    std::string address{}; // empty: the other end has dialed
    cluster::greeting hello{};
    std::shared_ptr<cluster::line> line{};
  };

  std::uint64_t begin(opening fresh);
  void at(base::time_point due, std::function<void()> task);
  void connect(std::uint64_t number, way over);
  void hear_answer(std::uint64_t number, const std::optional<std::string>& text);
  void accept(memory_connection& from);
  void fail(std::uint64_t number, std::string why, bool is_refused = false);

  virtual_network& network_;
  std::size_t place_;
  sim::agenda& io_;
  calls calls_;
  std::map<std::uint64_t, opening> openings_;
  std::uint64_t last_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(); // its tasks outlive it
};

} // namespace cafnode::chaos
