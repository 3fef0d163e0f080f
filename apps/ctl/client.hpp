#pragma once

#include "apps/ctl/fault.hpp"
#include "apps/ctl/received.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/result.hpp"
#include "runtime/base/secret.hpp"

#include <chrono>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::ctl {

struct node_list;

/// Where the node's control API listens.
struct node_address {
  std::string host = "127.0.0.1";
  std::uint16_t port = conf::control_config{}.port;
  std::string socket;                          // path of a unix socket, instead
  bool encrypted = false;                      // https://
  std::shared_ptr<const net::tls_context> tls; // where encrypted
  base::secret token;                          // empty: none
  std::string relay;                           // the node that it passes questions on to; empty: it answers itself
  std::shared_ptr<node_list> list;             // that it was chosen from; null: no other node may be asked

  [[nodiscard]] std::string text() const;
};

/// Several nodes of one cluster, and the one that a command talks to. All clients of the command share it.
struct node_list {
  std::vector<node_address> nodes;
  std::size_t current = 0;
  bool repeats_reads = false; // no read depends on an earlier one, so another node may answer the next
  std::function<void(const std::string&)> tell{}; // why a node is passed over; may be empty
  std::set<std::string> told{};                   // the addresses that it was said of
  // Those of later nodes end by themselves, while the command goes on.
  std::vector<std::shared_future<std::optional<ctl_fault>>> probes{};

  /// The first of the nodes at `places` that answers a health check; a silent one costs a second. The fault has each
  /// node's cause.
  [[nodiscard]] base::result<std::size_t, ctl_fault> first_answering(const std::vector<std::size_t>& places,
                                                                     std::chrono::milliseconds timeout);
  void pass_over(const std::string& address, const std::string& why);
};

/// Reads "HOST:PORT", "HOST" or "[V6]:PORT", with or without "http://" or "https://" before it; "/PATH" and
/// "unix:/PATH" are unix sockets.
[[nodiscard]] std::optional<node_address> parse_address(std::string_view text);

/// Reads "500ms", "5s", "2m" or a number of seconds; between a millisecond and a day.
[[nodiscard]] std::optional<std::chrono::milliseconds> parse_span(std::string_view text);

/// Whether it is such a time, and none at all: "0", "0s", "0ms".
[[nodiscard]] bool is_zero_span(std::string_view text);

/// `text` for a place in a path or a query, percent-encoded (RFC 3986).
[[nodiscard]] std::string percent_encoded(std::string_view text);

using answer = base::result<value, ctl_fault>;

/// An answer whose body is an `Object` of control/api_tables.
template<class Object>
class response : public answer {
public:
  response(answer said) : answer{std::move(said)} {}

  /// Null after a fault. The view refers to this response.
  [[nodiscard]] received<Object> body() const& { return *this ? received<Object>{value()} : received<Object>{}; }

  void body() const&& = delete;
};

/// Asks the control API of one node. If that node was chosen from a list, a halt or a cancel that it does not confirm
/// is repeated at the others. No other change is ever sent twice.
class client {
public:
  client(node_address where, std::chrono::milliseconds timeout) : where_{std::move(where)}, timeout_{timeout} {}

  [[nodiscard]] answer get(const std::string& target) const { return call("GET", target, {}); }

  /// A request that changes something; the node gets a deadline a little before ours, so that it can still tell.
  [[nodiscard]] answer change(const std::string& method, const std::string& target, std::string body = {}) const;

  /// Gets every page of a list: {"<list>":[all of it]}. `separator` is '?' or '&', whichever `target` needs.
  [[nodiscard]] answer get_pages(const std::string& target, char separator, std::string_view list) const;

  /// Hands each line of an endless answer to `on_line` until the node ends it; never returns without a fault.
  [[nodiscard]] ctl_fault follow(const std::string& target, const std::function<void(std::string_view)>& on_line) const;

private:
  [[nodiscard]] const node_address& current() const;
  [[nodiscard]] answer call(const std::string& method, const std::string& target, std::string body) const;

  node_address where_;
  std::chrono::milliseconds timeout_;
};

} // namespace cafnode::ctl
