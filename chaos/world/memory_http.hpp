#pragma once

#include "chaos/world/memory_link.hpp"
#include "runtime/net/http_ask.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// The HTTP requests of one connection of a virtual node: what net::http_pool does, over lines in memory. It is owned
/// by a shared pointer. One thread.
class memory_http : public std::enable_shared_from_this<memory_http> {
public:
  /// All that is given by reference outlives it.
  memory_http(sim::virtual_exchange& exchange, sim::agenda& time, const link_weather& weather, dial_origin origin);

  /// As net::http_pool::ask.
  [[nodiscard]] std::unique_ptr<net::http_ask> ask(net::http_ask_options options, net::http_question question,
                                                   std::function<void(net::http_outcome)> done);

  void close_idle();

  /// Its connections break, and both sides hear of it.
  void cut();

  /// As memory_link::hold, for the connections that are open now.
  [[nodiscard]] std::function<void()> hold();

  /// The process is gone: no request is answered any more.
  void sever();

private:
  struct request;
  class line;
  class handle;

  void later(base::duration wait, std::function<void(memory_http&)> what);
  void start(const std::shared_ptr<request>& wanted, bool may_reuse);
  [[nodiscard]] std::shared_ptr<line> dial(const std::shared_ptr<request>& wanted);
  void finish(const std::shared_ptr<request>& wanted, net::http_outcome outcome);
  void fail(const std::shared_ptr<request>& wanted, net::http_fault fault, std::string detail);

  sim::virtual_exchange& exchange_;
  sim::agenda& time_;
  const link_weather& weather_;
  dial_origin origin_;
  std::vector<std::shared_ptr<line>> lines_; // as many as requests were under way at once
  bool is_severed_ = false;
};

} // namespace cafnode::chaos
