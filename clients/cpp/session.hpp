#pragma once

#include "clients/cpp/inbox.hpp"
#include "clients/cpp/standby.hpp"

namespace cafnode::strategy {

/// A request as it is repeated. The session sets `timeout_ms` and `first` anew for each try, where `params` has them.
struct repeated_call {
  std::string method;
  json::object params;
  steady::duration timeout;
  bool is_superseded = false; // may be set while it waits: then it is not tried again
};

/// What is subscribed to again at each node.
struct subscriptions {
  std::map<topic, json::object> markets;
  bool has_budget = false;
  std::optional<json::object> account;
};

/// Keeps a login at one of several nodes, goes to the home or the quickest, and repeats requests at the next node.
class session : public std::enable_shared_from_this<session> {
public:
  static constexpr std::chrono::milliseconds retry_pause{250}; // between two tries, and two rounds over the nodes

  session(boost::asio::any_io_executor executor, client_options options);

  [[nodiscard]] task<outcome<done>> start();
  /// Logs out, so that the orders are cancelled at once. With `hands_over`, a copy that waits for the key gets them.
  [[nodiscard]] task<void> stop(bool hands_over);
  /// Ends without telling the nodes. Requests fail with `why`, unless there is an earlier failure.
  void fail(error why);

  /// Tries until there is an outcome, or the time is over.
  [[nodiscard]] task<outcome<json::value>> call(repeated_call& what);

  [[nodiscard]] const boost::asio::any_io_executor& executor() const noexcept { return executor_; }

  [[nodiscard]] const client_options& options() const noexcept { return options_; }

  /// The result of the last login.
  [[nodiscard]] const welcome& login() const noexcept { return login_; }

  [[nodiscard]] const std::optional<error>& failure() const noexcept { return failure_; }

  [[nodiscard]] inbox& events() noexcept { return inbox_; }

  [[nodiscard]] subscriptions& subscribed() noexcept { return subscribed_; }

  /// Is notified when the inbox changes, and at a failure.
  [[nodiscard]] wakeup& arrived() noexcept { return arrived_; }

  /// Is notified when the connection changes, and at a failure.
  [[nodiscard]] wakeup& changed() noexcept { return changed_; }

private:
  static constexpr std::size_t placed_kept = 100'000;

  using link = std::shared_ptr<connection>;

  [[nodiscard]] std::optional<error> read_options();
  [[nodiscard]] task<outcome<json::value>> try_once(const link& at, repeated_call& what, steady::time_point deadline);
  [[nodiscard]] static task<void> keep_connected(std::shared_ptr<session> self);
  [[nodiscard]] task<void> replace_connection();
  [[nodiscard]] task<bool> find_node(bool only_if_ready);
  [[nodiscard]] task<void> shorten_the_way();
  /// True: it is the connection now. False: that node is not ready, or has another name.
  [[nodiscard]] task<outcome<bool>> enter(std::size_t index, bool only_if_ready, std::string only_at = {});
  [[nodiscard]] link dial(std::size_t index);
  void use(std::size_t index, link at, const welcome& as);
  [[nodiscard]] task<void> go_on_with(standby::login second);
  [[nodiscard]] task<void> leave();
  [[nodiscard]] task<outcome<done>> subscribe(connection& at, const welcome& as);
  [[nodiscard]] static task<void> log_out_beside(std::shared_ptr<session> self, std::size_t index);
  [[nodiscard]] task<void> leave_key(link last, bool hands_over);
  [[nodiscard]] task<bool> cancel_own_orders(bool is_node_lost);
  void doubt_markets();
  [[nodiscard]] static task<void> give_up_markets_later(std::shared_ptr<session> self);

  boost::asio::any_io_executor executor_;
  client_options options_;
  node_list nodes_{{}};
  tls_context tls_;
  wakeup arrived_;
  wakeup changed_;
  inbox inbox_{[this] { arrived_.notify_all(); }};
  subscriptions subscribed_;
  welcome login_;
  std::size_t login_index_ = 0;
  link connection_;
  link candidate_;                   // that is being entered
  std::shared_ptr<standby> standby_; // null before the first login
  std::string faults_;               // of the last round over the nodes
  std::optional<error> failure_;
  std::size_t first_tries_ = 0;                       // of new orders, without a response
  std::size_t logouts_ = 0;                           // under way at former nodes
  recent_map<std::string, bool> placed_{placed_kept}; // the latest IDs
  bool has_lost_holder_ = false;                      // a former node has not confirmed the logout
  bool is_started_ = false;
  bool is_stopped_ = false;
  bool is_leaving_ = false;
};

} // namespace cafnode::strategy
