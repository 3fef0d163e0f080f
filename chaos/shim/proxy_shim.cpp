#include "chaos/shim/proxy_shim.hpp"

#include "chaos/shim/socks_proxy.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <future>
#include <list>
#include <thread>

namespace cafnode::chaos {

namespace {

class running_proxies final : public proxy_shim {
public:
  /// Throws boost::system::system_error.
  running_proxies(const std::vector<std::string>& names, const socks_access& access) {
    for (const auto& name : names)
      proxies_.emplace_back(io_, name, "127.0.0." + std::to_string(11 + proxies_.size()), access);
    thread_ = std::thread{[this] {
      const auto even_if_all_are_killed = boost::asio::make_work_guard(io_);
      io_.run();
    }};
  }

  ~running_proxies() override {
    io_.stop();
    thread_.join();
  }

  std::vector<proxy_status> status() override {
    std::vector<proxy_status> all;
    run([&] {
      for (const auto& each : proxies_)
        all.push_back(each.status());
    });
    return all;
  }

  std::uint64_t begin(const std::vector<std::string>& names, const socks_fault& fault,
                      std::chrono::milliseconds lasts) override {
    std::uint64_t number = 0;
    run([&] {
      number = ++last_fault_;
      for (auto& each : proxies_)
        if (std::ranges::count(names, each.status().name) != 0)
          each.begin(number, fault);
      if (lasts.count() == 0)
        return;
      const auto timer = std::make_shared<boost::asio::steady_timer>(io_, lasts);
      timer->async_wait([this, timer, number](const boost::system::error_code&) { heal_all(number); });
    });
    return number;
  }

  void heal(std::uint64_t fault) override {
    run([&] { heal_all(fault); });
  }

private:
  /// On the proxies' thread; waits for it.
  void run(const std::function<void()>& work) {
    std::packaged_task<void()> task{work};
    auto done = task.get_future();
    boost::asio::post(io_, [task = std::move(task)]() mutable { task(); });
    done.get();
  }

  void heal_all(std::uint64_t fault) {
    for (auto& each : proxies_)
      each.heal(fault);
  }

  boost::asio::io_context io_{1};
  std::list<socks_proxy> proxies_;
  std::uint64_t last_fault_ = 0;
  std::thread thread_;
};

} // namespace

base::result<std::unique_ptr<proxy_shim>, std::string> proxy_shim::open(const std::vector<std::string>& names,
                                                                        const socks_access& access) {
  try {
    return std::unique_ptr<proxy_shim>{std::make_unique<running_proxies>(names, access)};
  } catch (const boost::system::system_error& problem) {
    return base::failure{"the proxies cannot listen at 127.0.0.11 and up: " + problem.code().message()};
  }
}

} // namespace cafnode::chaos
