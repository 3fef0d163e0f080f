#include "bench/write_load.hpp"

#include "bench/contest.hpp"
#include "runtime/base/time.hpp"

#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/write.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <deque>

namespace cafnode::bench {

namespace {

namespace asio = boost::asio;
using any_stream = asio::generic::stream_protocol;

struct tally {
  const net::http_call& call;
  const body_maker& body_of;
  base::time_point end{};
  std::vector<double> times_us{};
  double failed = 0;
  std::chrono::duration<double> took{};
  std::vector<std::uint64_t> revisions{};
  std::vector<std::size_t> requests{}; // of each connection, over all turns
};

/// Ours is a number and etcd's a text. 0: the answer has none.
std::uint64_t revision_in(const std::string& answer) {
  const auto digits = answer.find_first_of("0123456789", answer.find("\"revision\":"));
  return digits == std::string::npos ? 0 : std::strtoull(answer.c_str() + digits, nullptr, 10);
}

struct writer {
  void ask() {
    answer.clear();
    asked = base::clock::now();
    if (asked >= all.end)
      return;
    const auto body = all.body_of(number, all.requests[number]++);
    asio::write(
        socket,
        asio::buffer(fmt::format(
            "{} {} HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: {}\r\n\r\n{}",
            all.call.method, all.call.target, body.size(), body)));
    read();
  }

  /// An answer is whole with the brace that closes its JSON, or with its last chunk.
  void read() {
    socket.async_read_some(asio::buffer(piece), [this](const boost::system::error_code& error, std::size_t size) {
      if (error)
        throw boost::system::system_error{error, "a writer's connection"};
      answer.append(piece.data(), size);
      if (!answer.ends_with("}") && !answer.ends_with("}\n") && !answer.ends_with("\r\n0\r\n\r\n"))
        return read();
      if (answer.starts_with("HTTP/1.1 200")) {
        all.times_us.push_back(std::chrono::duration<double, std::micro>(base::clock::now() - asked).count());
        all.revisions.push_back(revision_in(answer));
      } else {
        if (++all.failed == 1)
          progress("a request failed: " + answer.substr(answer.find("\r\n\r\n") + 4, 300));
      }
      ask();
    });
  }

  tally& all;
  any_stream::socket socket;
  std::size_t number = 0;
  base::time_point asked{};
  std::string answer{};
  std::array<char, 2'048> piece{};
};

void run_load(tally& all, std::size_t in_flight, std::chrono::milliseconds lasts) {
  const auto& call = all.call;
  const auto where = call.socket.empty()
                         ? any_stream::endpoint{asio::ip::tcp::endpoint{asio::ip::address_v4::loopback(), call.port}}
                         : any_stream::endpoint{asio::local::stream_protocol::endpoint{call.socket}};
  asio::io_context io{1};
  all.requests.resize(in_flight);
  std::deque<writer> writers;
  while (writers.size() < in_flight)
    writers.emplace_back(writer{all, any_stream::socket{io}, writers.size()}).socket.connect(where);
  const auto began = base::clock::now();
  all.end = began + lasts;
  for (auto& each : writers)
    each.ask();
  io.run();
  all.took += base::clock::now() - began;
}

figures figures_of(tally& all) {
  if (all.times_us.empty())
    throw std::runtime_error{all.call.target + ": no write was done"};
  auto out = percentiles(all.times_us);
  out.resize(2);
  out.emplace_back("per_s", static_cast<double>(all.times_us.size()) / all.took.count());
  out.emplace_back("failed", all.failed);
  return out;
}

/// Makes one call again and again, and keeps the times of all its turns.
class repeated_write {
public:
  explicit repeated_write(load_seat seat) : seat_{std::move(seat)} {
    if (!seat_.body_of)
      seat_.call.method = "POST";
  }

  repeated_write(const repeated_write&) = delete;
  repeated_write& operator=(const repeated_write&) = delete;

  void run(std::size_t in_flight, std::chrono::milliseconds lasts) { run_load(all_, in_flight, lasts); }

  [[nodiscard]] figures result() {
    auto out = figures_of(all_);
    if (seat_.body_of) {
      out.emplace_back("done", static_cast<double>(all_.times_us.size()));
      return out;
    }
    std::ranges::sort(all_.revisions);
    require(all_.revisions.front() != 0 && std::ranges::adjacent_find(all_.revisions) == all_.revisions.end(),
            "the writes were not each answered with a revision of their own");
    return out;
  }

private:
  load_seat seat_;
  const body_maker same_ = [this](std::size_t, std::size_t) { return seat_.call.body; };
  tally all_{seat_.call, seat_.body_of ? seat_.body_of : same_};
};

} // namespace

figures write_load(const net::http_call& call, std::size_t in_flight, std::chrono::milliseconds lasts) {
  repeated_write load{load_seat{call}};
  load.run(in_flight, lasts);
  return load.result();
}

std::vector<figures> load_in_turns(const std::vector<load_seat>& seats, std::size_t in_flight,
                                   std::chrono::milliseconds lasts, std::chrono::milliseconds turn,
                                   const std::function<void()>& settle) {
  std::deque<repeated_write> loads;
  std::vector<std::function<void()>> turns;
  turns.reserve(seats.size());
  for (const auto& each : seats)
    turns.emplace_back([&, &load = loads.emplace_back(each)] {
      load.run(in_flight, turn);
      if (settle)
        settle();
    });
  for (; lasts.count() > 0; lasts -= turn)
    run_in_drawn_order(turns);
  std::vector<figures> results;
  results.reserve(loads.size());
  for (auto& each : loads)
    results.push_back(each.result());
  return results;
}

} // namespace cafnode::bench
