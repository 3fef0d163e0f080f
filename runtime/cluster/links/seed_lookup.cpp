#include "runtime/cluster/links/seed_lookup.hpp"

#include "runtime/cluster/members/address.hpp"
#include "runtime/net/name_lookup.hpp"

#include <boost/asio/steady_timer.hpp>

#include <algorithm>

namespace cafnode::cluster {

namespace {

// Long enough for a silent name server and a few search domains.
constexpr std::chrono::seconds lookup_deadline{20};

} // namespace

std::vector<boost::asio::ip::address> dialable(std::vector<boost::asio::ip::address> found,
                                               const boost::asio::ip::address& own, bool is_loopback_only) {
  std::erase_if(found, [is_loopback_only](const auto& each) { return is_loopback_only && !each.is_loopback(); });
  const auto is_other_family = [&own](const auto& each) { return each.is_v4() != own.is_v4(); };
  if (!std::ranges::all_of(found, is_other_family))
    std::erase_if(found, is_other_family);
  return found;
}

void resolve_seed(boost::asio::io_context& io, const std::string& seed, const boost::asio::ip::address& own,
                  bool is_loopback_only, std::function<void(lookup_outcome)> done) {
  const auto parts = split_address(seed);
  if (!parts)
    return done({seed, {}, seed + " is not HOST:PORT"});
  const auto report = [seed, own, is_loopback_only, done, port = parts->port](const net::name_lookup::addresses& all) {
    lookup_outcome out{seed, {}, {}};
    for (const auto& each : dialable(all, own, is_loopback_only))
      out.addresses.push_back(host_and_port{each.to_string(), port}.text());
    if (out.addresses.empty())
      out.why = "without a certificate only this machine is dialed";
    done(std::move(out));
  };
  if (const auto known = net::name_lookup::known_addresses(parts->host); !known.empty())
    return report(known);
  const auto timer = std::make_shared<boost::asio::steady_timer>(io, lookup_deadline);
  const auto lookup = net::name_lookup::start(
      io, {parts->host, {}}, [seed, done, report, deadline = std::weak_ptr{timer}](const auto& found) {
        const auto armed = deadline.lock();
        if (!armed || armed->cancel() == 0) // the deadline has passed, and reports
          return;
        found ? report(found.value()) : done({seed, {}, "the name cannot be looked up: " + found.fault()});
      });
  timer->async_wait([seed, done, timer, lookup](const boost::system::error_code& stopped) {
    if (stopped)
      return;
    lookup->cancel();
    done({seed, {}, "no name server has answered in time"});
  });
}

} // namespace cafnode::cluster
