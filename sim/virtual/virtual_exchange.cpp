#include "sim/virtual/virtual_exchange.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::sim {

namespace {

constexpr std::uint64_t lines_stream = 0x6c696e6573; // so that chance of the lines is not that of the front

} // namespace

virtual_exchange::virtual_exchange(virtual_options options)
    : agenda_{options.start},
      audit_{agenda_, &audit_text_},
      travel_{options.travel},
      chance_{options.front.seed ^ lines_stream},
      front_{venue_named(options.venue), std::move(options.front), std::move(options.own), agenda_, *this, audit_} {
  audit_.record("started", {{"port", 0}, {"control_port", 0}, {"tls", false}});
  front_.start();
}

virtual_exchange::~virtual_exchange() = default;

std::unique_ptr<memory_client> virtual_exchange::connect(client_events& events, const std::string& address) {
  auto accepted = accept(address);
  return std::make_unique<memory_client>(std::move(accepted.link), std::move(accepted.peer), events);
}

accepted_line virtual_exchange::accept(const std::string& address) {
  const auto way = [this] { return std::make_shared<one_way>(agenda_, travel_, base::rng{chance_.next()}); };
  const memory_link link{way(), way()};
  const std::string peer = fmt::format("{}:{}", address, next_port_++);
  const auto fresh = std::make_shared<memory_line>(front_.next_id(), peer, link, front_, front_.limits());
  front_.welcome(fresh, address);
  fresh->start();
  return {link, peer, fresh->id()};
}

void virtual_exchange::turn_to(base::time_point at) {
  while (next_due() <= at) {
    agenda_.turn_to(next_due());
    if (front_due_ <= now().steady) {
      front_due_ = base::time_point::max();
      front_.run();
    }
    agenda_.run_due();
  }
  agenda_.turn_to(at);
}

} // namespace cafnode::sim
