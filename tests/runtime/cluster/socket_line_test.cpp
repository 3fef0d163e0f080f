#include "runtime/base/deferred_work.hpp"
#include "runtime/cluster/links/side_stream.hpp"
#include "runtime/cluster/links/socket_line.hpp"

#include <boost/asio/io_context.hpp>
#include <doctest/doctest.h>

#include <sys/socket.h>

using namespace cafnode::cluster;

namespace {

struct two_ends {
  two_ends() {
    int sockets[2] = {};
    REQUIRE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, sockets) == 0);
    near = make_socket_line(loop, sockets[0], {sockets[0], nullptr});
    far = make_socket_line(loop, sockets[1], {sockets[1], nullptr});
  }

  line::calls listener() {
    return {[this](std::string_view bytes) { heard += bytes; }, [this] { ++ends; }};
  }

  boost::asio::io_context loop;
  std::shared_ptr<line> near, far;
  std::string heard;
  int ends = 0;
};

} // namespace

SCENARIO("what a socket does not take at once waits, and arrives in order") {
  two_ends two;
  two.near->start(two.listener());
  two.far->start(two.listener());
  std::string all;
  for (char letter = 'a'; letter <= 'z'; ++letter) {
    two.near->write(std::string(100'000, letter));
    all.append(100'000, letter);
  }
  two.loop.poll();
  CHECK((two.heard == all));
  CHECK(two.ends == 0);
}

SCENARIO("a reader that falls too far behind loses the line") {
  two_ends two;
  two.near->start(two.listener());
  two.near->write(std::string(line::waiting_max, 'x'));
  two.loop.poll();
  CHECK(two.ends == 0);
  two.near->write(std::string(line::waiting_max / 2, 'x'));
  two.loop.poll();
  CHECK(two.ends == 1);
}

SCENARIO("a line that is cut tells nothing more but its end, and what it has written arrives") {
  two_ends two;
  two.near->start(two.listener());
  two.far->start(two.listener());
  two.far->write("too late");
  two.near->write("good-bye");
  two.near->cut();
  two.far->write("in vain");
  two.loop.poll();
  CHECK(two.heard == "good-bye");
  CHECK(two.ends == 2);
}

SCENARIO("frames arrive whole whatever their length is, those of a later version too") {
  two_ends two;
  std::vector<std::pair<int, std::size_t>> frames;
  const side_stream near{two.near, {}};
  const side_stream far{
      two.far, [&](frame_kind kind, auto bytes) { frames.emplace_back(static_cast<int>(kind), bytes.size()); }};
  near.send(frame_kind{77}, std::vector<unsigned char>(side_stream::frame_bytes_max));
  near.send(frame_kind::ping);
  two.loop.poll();
  CHECK(frames == decltype(frames){{77, side_stream::frame_bytes_max}, {1, 0}});
  CHECK(far.has_carried());
  CHECK_FALSE(far.has_carried());
  near.cut();
  two.loop.poll();
  CHECK(far.has_ended());
}

SCENARIO("the small writes of one cycle leave together, in order with large ones, and before a cut") {
  two_ends two;
  two.far->start(two.listener());
  const auto heard = [&two] {
    two.loop.poll();
    return std::exchange(two.heard, {});
  };
  const std::string large(20'000, 'x');
  cafnode::base::deferred_work cycle;
  cycle.around([&] {
    two.near->write("a");
    CHECK(heard().empty());
    two.near->write(large);
    two.near->write("b");
  });
  CHECK((heard() == "a" + large + "b"));
  cycle.around([&] {
    two.near->write("bye");
    two.near->cut();
  });
  CHECK(heard() == "bye");
}
