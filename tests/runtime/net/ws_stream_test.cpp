#include "runtime/base/deferred_work.hpp"
#include "runtime/net/ws_stream.hpp"
#include "tests/runtime/net/ws_peer.hpp"

#include <doctest/doctest.h>

#include <numeric>
#include <sys/socket.h>

using namespace cafnode;
using test::server_frame;

namespace {

using write_list = std::vector<std::string>;

enum class frame_kind : unsigned { text = 0x81, close = 0x88, ping = 0x89 };

struct recording_owner final : net::ws_stream_owner {
  recording_owner(net::stream_socket socket, net::ws_role role) : stream{{std::move(socket), nullptr}, role, {}} {}

  void on_message(std::string_view message, bool /*is_text*/) override {
    last = message;
    ++messages;
    if (message == "question")
      CHECK(stream.send("answer"));
    if (reads_on)
      stream.read_next();
  }

  void on_ended(const net::ws_ending& how) override { ending = how; }

  void on_write_failed() override { FAIL("a write failed"); }

  net::upgrade_head answer;
  net::ws_stream stream;
  bool reads_on = true;
  int messages = 0;
  std::string_view last;
  std::optional<net::ws_ending> ending;
};

/// A stream on a socket that keeps its writes apart.
struct stream_fixture {
  explicit stream_fixture(net::ws_role role = net::ws_role::server) : owner{connect(client, role)} { run(); }

  std::shared_ptr<recording_owner> connect(net::stream_socket& peer, net::ws_role role) {
    std::array<int, 2> ends{};
    REQUIRE(::socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends.data()) == 0);
    const net::stream_socket::protocol_type local{AF_UNIX, 0};
    peer.assign(local, ends[0]);
    auto made = std::make_shared<recording_owner>(net::stream_socket{io.get_executor(), local, ends[1]}, role);
    if (role == net::ws_role::server)
      made->stream.accept(made, test::sample_ws_key, "");
    else
      made->stream.request_upgrade(made, "localhost", "/", made->answer);
    std::string handshake(1000, '\0');
    peer.receive(boost::asio::buffer(handshake));
    if (role == net::ws_role::client) {
      peer.send(boost::asio::buffer("HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: upgrade\r\n"
                                    "Sec-WebSocket-Accept: " +
                                    test::key_answer_for(handshake) + "\r\n\r\n"));
      run();
    }
    made->stream.read_next();
    return made;
  }

  void run() {
    io.restart();
    io.poll();
  }

  void client_sends(frame_kind opcode, std::string_view payload, int times = 1) {
    std::string frames;
    while (times-- > 0)
      frames += test::client_frame(payload, static_cast<unsigned>(opcode));
    client.send(boost::asio::buffer(frames));
  }

  write_list writes() {
    write_list all;
    std::string block(100'000, '\0');
    while (client.available() > 0)
      all.push_back(block.substr(0, client.receive(boost::asio::buffer(block))));
    return all;
  }

  void fill_socket() const {
    while (!owner->stream.is_blocked())
      REQUIRE(owner->stream.send(std::string(20'000, 'x')));
  }

  /// What follows the message that found the socket full.
  std::string unblock() {
    writes();
    run();
    const auto all = writes();
    REQUIRE_FALSE(all.empty());
    return std::accumulate(all.begin() + 1, all.end(), std::string{});
  }

  boost::asio::io_context io;
  net::stream_socket client{io.get_executor()};
  std::shared_ptr<recording_owner> owner;
};

/// Also many sockets whose unread requests wait for their turns.
struct busy_fixture : stream_fixture {
  static constexpr int busy_count = 100;
  static constexpr int questions = 20;

  busy_fixture() {
    std::string frames;
    for (int count = 0; count < questions; ++count)
      frames += test::client_frame("question");
    for (int count = 0; count < busy_count; ++count) {
      busy.push_back(connect(clients.emplace_back(io.get_executor()), net::ws_role::server));
      clients.back().send(boost::asio::buffer(frames));
    }
    while (answered() < 2 * busy_count)
      cycle();
  }

  [[nodiscard]] int answered() const {
    return std::accumulate(busy.begin(), busy.end(), 0, [](int sum, const auto& each) { return sum + each->messages; });
  }

  /// As a node's loop does.
  void cycle() {
    base::deferred_work{}.around([this] { io.run_one(); });
  }

  std::vector<net::stream_socket> clients;
  std::vector<std::shared_ptr<recording_owner>> busy;
};

} // namespace

TEST_CASE_FIXTURE(stream_fixture, "the first message of a turn is written at once, and the others in one write") {
  const auto turn = [this] {
    for (const auto* text : {"one", "two", "three"})
      CHECK(owner->stream.send(text));
    CHECK(writes() == write_list{server_frame("one")});
  };
  const write_list others{server_frame("two") + server_frame("three")};
  turn();
  run();
  CHECK(writes() == others);
  base::deferred_work{}.around(turn);
  CHECK(writes() == others);
}

TEST_CASE_FIXTURE(stream_fixture, "a burst of messages is read over several turns") {
  client_sends(frame_kind::text, "x", 100);
  io.run_one();
  CHECK(owner->messages == 16);
  run();
  CHECK(owner->messages == 100);
}

TEST_CASE_FIXTURE(busy_fixture, "a quiet socket does not wait for a turn of every busy one") {
  for (int sent = 1; sent <= 3; ++sent) {
    const int before = answered();
    client_sends(frame_kind::text, "x");
    while (owner->messages < sent)
      cycle();
    CHECK(answered() - before <= 3 * 16);
  }
  run();
  CHECK(answered() == busy_count * questions);
}

TEST_CASE_FIXTURE(busy_fixture, "a socket that is dropped while it waits for its turn holds up no other") {
  const auto dropped = busy.back();
  busy.pop_back();
  const int before = dropped->messages;
  REQUIRE(before < questions);
  dropped->stream.drop();
  run();
  CHECK(dropped->messages == before);
  CHECK(dropped.use_count() == 1);
  CHECK(answered() == (busy_count - 1) * questions);
}

TEST_CASE("a loop that ends frees the sockets that wait for their turns") {
  auto rig = std::make_unique<busy_fixture>();
  const std::weak_ptr<recording_owner> waiting = rig->busy.back();
  rig->busy.clear();
  REQUIRE_FALSE(waiting.expired());
  rig.reset();
  CHECK(waiting.expired());
}

TEST_CASE("a client that has fallen behind reads 64 messages in a turn") {
  stream_fixture rig{net::ws_role::client};
  std::string burst;
  for (int count = 0; count < 100; ++count)
    burst += server_frame("x");
  rig.client.send(boost::asio::buffer(burst));
  const auto messages_after_turn = [&rig] {
    rig.io.run_one();
    for (int count = 0; count < 100; ++count)
      rig.owner->stream.read_backlog();
    return rig.owner->messages;
  };
  CHECK(messages_after_turn() == 1);
  CHECK(messages_after_turn() == 1 + 64);
  CHECK(messages_after_turn() == 100);
}

TEST_CASE_FIXTURE(stream_fixture, "pongs do not pile up at a full socket, and the latest goes ahead of the queue") {
  fill_socket();
  CHECK(owner->stream.send("queued"));
  for (int count = 0; count < 1000; ++count) {
    client_sends(frame_kind::ping, std::to_string(count));
    run();
  }
  const auto rest = unblock();
  CHECK(rest.size() < 1200);
  CHECK(rest.ends_with(server_frame("999", 0x8a) + server_frame("queued")));
}

TEST_CASE_FIXTURE(stream_fixture, "at a full socket the answer to a close frame takes the place of the queue") {
  fill_socket();
  CHECK(owner->stream.send("queued"));
  client_sends(frame_kind::close, test::close_payload(4000, "bye"));
  run();
  CHECK_FALSE(owner->ending);
  CHECK(owner->stream.send("too late"));
  CHECK(unblock() == server_frame(test::close_payload(4000), 0x88));
  CHECK(owner->ending.value().code == 4000);
}

TEST_CASE_FIXTURE(stream_fixture, "a stream that closes writes nothing more, and leaves its owner's message alone") {
  owner->reads_on = false;
  client_sends(frame_kind::text, "held");
  run();
  owner->stream.close(1000, "");
  client_sends(frame_kind::text, "discarded");
  client_sends(frame_kind::ping, "");
  client_sends(frame_kind::close, "");
  run();
  CHECK(owner->ending);
  CHECK(owner->last == "held");
  CHECK(writes() == write_list{server_frame("\x03\xe8", 0x88)});
}

TEST_CASE_FIXTURE(stream_fixture, "a request that is answered on the spot ends its socket's turn") {
  client_sends(frame_kind::text, "question", 3);
  io.run_one();
  CHECK(owner->messages == 1);
  run();
  CHECK(owner->messages == 3);
}

TEST_CASE_FIXTURE(stream_fixture, "requests that came with the close frame are answered before it") {
  const auto question = test::client_frame("question");
  client.send(boost::asio::buffer(question + question + test::client_frame(test::close_payload(1000), 0x88)));
  run();
  CHECK(writes() == write_list{server_frame("answer"), server_frame("answer"), server_frame("\x03\xe8", 0x88)});
}

TEST_CASE_FIXTURE(stream_fixture, "a dropped stream frees its backlog at once") {
  fill_socket();
  CHECK(owner->stream.send("queued"));
  owner->stream.drop();
  CHECK(owner->stream.queued_bytes() == 0);
}

TEST_CASE_FIXTURE(stream_fixture, "the first message of a read has its own turn, and a backlog shares bounded turns") {
  owner->reads_on = false;
  const auto take_all_that_come_at_once = [this] {
    for (int before = -1; std::exchange(before, owner->messages) != owner->messages;) {
      owner->stream.read_next();
      owner->stream.read_backlog();
    }
  };
  client_sends(frame_kind::text, "x", 20);
  for (const int so_far : {1, 17, 20}) {
    run();
    take_all_that_come_at_once();
    CHECK(owner->messages == so_far);
  }
}
