#pragma once

#include "clients/cpp/login.hpp"
#include "clients/cpp/node_list.hpp"

#include <set>

namespace cafnode::strategy {

/// A second login, at another node, with which the client goes on at once when it loses its node. It also visits the
/// remaining nodes, to find the quickest.
class standby : public std::enable_shared_from_this<standby> {
public:
  static constexpr std::chrono::milliseconds look_pause{250};
  static constexpr std::chrono::seconds pause_max{30}; // between two rounds over nodes that take no second login
  static constexpr std::chrono::milliseconds step{50};
  /// With two round trips: so long a node may leave a ping unanswered while the other one answers.
  static constexpr std::chrono::milliseconds silent_max{250};

  struct login {
    std::size_t index = 0; // of its address
    std::shared_ptr<connection> link{};
    welcome result{};
    steady::duration trip{}; // at most; the time that the login took
  };

  /// What it needs of its session. None of it is used after `stop`.
  struct owner {
    node_list& nodes;
    std::function<node_list::indexes()> other_nodes;
    std::function<std::shared_ptr<connection>(std::size_t index)> dial;
  };

  standby(boost::asio::any_io_executor executor, client_options options, owner of)
      : executor_{std::move(executor)}, options_{std::move(options)}, owner_{std::move(of)} {}

  void start();
  void stop();

  /// None: there is no second login now.
  [[nodiscard]] std::optional<login> take();

  /// A node that is cut off cancels the orders of a lease that runs out there, unless it knows of the move.
  void tell_of_move(std::size_t index, steady::time_point counts_until);

  /// While a request waits, a silent node is left as soon as the other one shows that the fault is not here.
  void begin_request(const std::shared_ptr<connection>& at);

  void end_request() noexcept { --requests_; }

private:
  [[nodiscard]] static task<void> keep(std::shared_ptr<standby> self);
  void review_login();
  /// Stays if that node is the best second one.
  [[nodiscard]] task<void> visit(std::size_t index);
  [[nodiscard]] static task<void> tell(std::shared_ptr<standby> self, std::size_t index, steady::time_point until);
  [[nodiscard]] bool is_of_use(std::size_t index) const;
  [[nodiscard]] static task<void> watch(std::shared_ptr<standby> self, std::shared_ptr<connection> at);

  boost::asio::any_io_executor executor_;
  client_options options_;
  owner owner_;
  std::optional<login> login_;
  std::set<std::shared_ptr<connection>> dialed_; // that log in or tell of a move
  const connection* watched_ = nullptr;
  std::size_t requests_ = 0; // for orders, without a response
  wakeup stopped_;
  bool is_stopped_ = false;
};

} // namespace cafnode::strategy
