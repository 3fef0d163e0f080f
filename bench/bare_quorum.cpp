#include "bench/bare_quorum.hpp"

#include "bench/loopback_tls.hpp"

#include <array>
#include <poll.h>
#include <stdexcept>

namespace cafnode::bench {

namespace {

void sync_and_acknowledge(wire_socket leader, const std::string& parent) {
  try {
    const scratch_folder folder{parent};
    bare_disk disk{folder.path()};
    for (std::string record;; record.clear()) {
      while (!record.ends_with('\n'))
        leader.wait_and_receive(record, -1);
      disk.sync(record);
      leader.send("+");
    }
  } catch (const std::runtime_error&) { // the leader has gone, or learns of the failure from the closed link
  }
}

void read_acknowledgement(wire_socket& follower) {
  std::string got;
  if (!follower.receive(got))
    follower.wait_and_receive(got);
}

} // namespace

bare_quorum::bare_quorum(const std::string& folder) : folder_{folder}, disk_{folder_.path()} {
  const auto tls = make_loopback_tls(folder_.path());
  std::uint16_t port = 0;
  const base::descriptor listener{listen_on_loopback(port)};
  while (links_.size() < 2) {
    links_.emplace_back(dial_loopback(port), tls.client.get());
    followers_.emplace_back(sync_and_acknowledge, wire_socket{accept_next(listener.get()), tls.server.get()},
                            folder_.path());
  }
  commit("the links are up");
  settle();
}

void bare_quorum::commit(std::string_view record) {
  const auto line = std::string{record} + '\n';
  for (auto& each : links_)
    each.send(line);
  disk_.sync(line);
  std::array waits{pollfd{links_[0].descriptor(), POLLIN, 0}, pollfd{links_[1].descriptor(), POLLIN, 0}};
  ::poll(waits.data(), waits.size(), wire_socket::silence_max_ms);
  slower_ = waits[0].revents != 0 ? 1 : 0;
  read_acknowledgement(links_[1 - slower_]);
}

void bare_quorum::settle() {
  read_acknowledgement(links_[slower_]);
}

} // namespace cafnode::bench
