#include "runtime/cluster/beats/beat_port.hpp"

#include "runtime/cluster/members/address.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <system_error>

namespace cafnode::cluster {

namespace {

constexpr std::uint64_t second_us = 1'000'000;
constexpr int rounds_max = 8;

std::optional<beat_place> place_of(const std::string& address, std::uint16_t port) {
  beat_place out;
  auto* v4 = reinterpret_cast<sockaddr_in*>(&out.where);
  auto* v6 = reinterpret_cast<sockaddr_in6*>(&out.where);
  if (::inet_pton(AF_INET, address.c_str(), &v4->sin_addr) == 1) {
    v4->sin_family = AF_INET;
    v4->sin_port = htons(port);
    out.size = sizeof *v4;
  } else if (::inet_pton(AF_INET6, address.c_str(), &v6->sin6_addr) == 1) {
    v6->sin6_family = AF_INET6;
    v6->sin6_port = htons(port);
    out.size = sizeof *v6;
  } else {
    return std::nullopt;
  }
  return out;
}

std::uint64_t us_of(const timespec& at) noexcept {
  return static_cast<std::uint64_t>(at.tv_sec) * second_us + static_cast<std::uint64_t>(at.tv_nsec) / 1000;
}

std::uint64_t us_by(clockid_t clock) noexcept {
  timespec now{};
  ::clock_gettime(clock, &now);
  return us_of(now);
}

/// How long ago the system has got what a message brought, so that the round trip does not depend on our ticks.
std::uint64_t age_us(msghdr& message) noexcept {
  for (auto* each = CMSG_FIRSTHDR(&message); each != nullptr; each = CMSG_NXTHDR(&message, each)) {
    if (each->cmsg_level != SOL_SOCKET || each->cmsg_type != SCM_TIMESTAMPNS)
      continue;
    timespec at{};
    std::memcpy(&at, CMSG_DATA(each), sizeof at);
    const auto came = us_of(at);
    const auto now = us_by(CLOCK_REALTIME);
    return now > came && now - came < second_us ? now - came : 0;
  }
  return 0;
}

} // namespace

std::uint64_t steady_us() noexcept {
  return us_by(CLOCK_MONOTONIC);
}

std::optional<beat_place> read_place(const std::string& text) {
  const auto parts = split_address(text);
  return parts ? place_of(parts->host, parts->port) : std::nullopt;
}

base::result<std::unique_ptr<beat_port>, std::string> beat_port::open(const std::string& address, std::uint16_t port) {
  const auto failed = [&](const char* what) {
    return base::failure{"UDP port " + std::to_string(port) + " at " + address + " " + what + ": " +
                         std::generic_category().message(errno)};
  };
  const auto own = place_of(address, port);
  if (!own)
    return base::failure{address + " is no address"};
  const int socket = ::socket(own->where.ss_family, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  auto made = std::make_unique<beat_port>(socket);
  if (socket < 0)
    return failed("cannot be opened");
  const int on = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_TIMESTAMPNS, &on, sizeof on);
  if (::bind(socket, reinterpret_cast<const sockaddr*>(&own->where), own->size) != 0)
    return failed("is not available");
  return made;
}

std::uint64_t beat_port::send(std::span<const parcel> all) {
  std::uint64_t sent = 0;
  while (!all.empty()) {
    const auto count = std::min(all.size(), batch);
    for (std::size_t i = 0; i < count; ++i) {
      const auto& [text, to] = all[i];
      parts_[i] = {const_cast<unsigned char*>(text.data()), text.size()}; // sendmmsg leaves it as it is
      messages_[i] = {};
      auto& head = messages_[i].msg_hdr;
      head.msg_name = const_cast<sockaddr_storage*>(&to->where);
      head.msg_namelen = to->size;
      head.msg_iov = &parts_[i];
      head.msg_iovlen = 1;
    }
    const int done =
        ::sendmmsg(socket_.get(), messages_.data(), static_cast<unsigned>(count), MSG_DONTWAIT | MSG_NOSIGNAL);
    sent += done > 0 ? static_cast<std::uint64_t>(done) : 0;
    all = all.subspan(done > 0 ? static_cast<std::size_t>(done) : 1); // one that cannot be sent keeps no other one back
  }
  return sent;
}

void beat_port::send_one(const parcel& one) const noexcept {
  ::sendto(socket_.get(), one.text.data(), one.text.size(), MSG_DONTWAIT | MSG_NOSIGNAL,
           reinterpret_cast<const sockaddr*>(&one.to->where), one.to->size);
}

void beat_port::hear(const std::function<void(std::span<const unsigned char>, std::uint64_t)>& each) {
  for (int round = 0; round < rounds_max; ++round) {
    for (std::size_t i = 0; i < batch; ++i) {
      parts_[i] = {texts_[i].data(), texts_[i].size()};
      messages_[i] = {};
      auto& head = messages_[i].msg_hdr;
      head.msg_iov = &parts_[i];
      head.msg_iovlen = 1;
      head.msg_control = extras_[i].data();
      head.msg_controllen = extras_[i].size();
    }
    const int got = ::recvmmsg(socket_.get(), messages_.data(), batch, MSG_DONTWAIT, nullptr);
    for (std::size_t i = 0; i < static_cast<std::size_t>(std::max(got, 0)); ++i)
      each({texts_[i].data(), messages_[i].msg_len}, steady_us() - age_us(messages_[i].msg_hdr));
    if (got < static_cast<int>(batch))
      return;
  }
}

} // namespace cafnode::cluster
