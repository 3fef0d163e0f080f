#pragma once

#include "runtime/cluster/links/link_desk.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>

namespace cafnode::cluster {

/// Those of `found` at which another node of the cluster can be. All nodes use one IP family, so the other family of a
/// name that has both is left out: nobody would ever answer there. `own` is the address that this node listens on.
[[nodiscard]] std::vector<boost::asio::ip::address>
dialable(std::vector<boost::asio::ip::address> found, const boost::asio::ip::address& own, bool is_loopback_only);

/// Looks up the host of `seed`, which is HOST:PORT. `done` is called once, within 20 s, on the thread that runs `io`.
void resolve_seed(boost::asio::io_context& io, const std::string& seed, const boost::asio::ip::address& own,
                  bool is_loopback_only, std::function<void(lookup_outcome)> done);

} // namespace cafnode::cluster
