#include "chaos/shim/link_shim.hpp"

#include "chaos/shim/tcp_relay.hpp"
#include "runtime/cluster/beats/urgent_thread.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/post.hpp>

#include <future>
#include <thread>

namespace cafnode::chaos {

namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using asio::ip::udp;
using boost::system::error_code;

constexpr std::size_t relays_max = 1'000;
constexpr std::size_t flying_max = 100'000; // datagrams

/// The two ports before one node. Throws where they cannot be had.
struct front {
  front(asio::io_context& io, const asio::ip::address& at, const shim_node& node)
      : address{at}, port{node.port}, lines{io, {at, node.front}}, datagrams{io, {at, node.front}} {}

  /// A port that is listened on cannot be bound. The node would take a connection for a visitor.
  [[nodiscard]] bool has_node() {
    tcp::acceptor probe{lines.get_executor()};
    error_code error;
    probe.open(tcp::v4(), error);
    probe.set_option(tcp::acceptor::reuse_address{true}, error);
    probe.bind({address, port}, error);
    return error.failed();
  }

  asio::ip::address address;
  std::uint16_t port;
  tcp::acceptor lines;
  udp::socket datagrams;
  udp::endpoint sender;
  std::array<char, 65'536> bytes{};
  int looks_without_node = 0; // in a row
};

class running_shim final : public link_shim {
public:
  explicit running_shim(way_map ways) : ways_{std::move(ways)} {}

  ~running_shim() override {
    io_.stop();
    if (thread_.joinable())
      thread_.join();
  }

  /// Empty: done.
  std::string add(const shim_node& node) {
    error_code error;
    const auto address = asio::ip::make_address_v4(node.address, error);
    if (error || !address.is_loopback() || place_of(address) || node.port == node.front)
      return node.address + ": each node needs an address of its own in 127.0.0.0/8, and two ports there";
    try {
      fronts_.emplace_back(io_, address, node);
    } catch (const boost::system::system_error& problem) {
      return "port " + std::to_string(node.front) + " at " + node.address +
             " cannot be opened: " + problem.code().message();
    }
    accept(fronts_.size() - 1);
    receive(fronts_.size() - 1);
    return {};
  }

  void start() {
    follow_nodes();
    thread_ = std::thread{[this] {
      cluster::run_ahead();
      io_.run();
    }};
  }

  std::uint64_t begin(const way_fault& fault, std::chrono::milliseconds lasts) override {
    std::uint64_t number = 0;
    on_thread([&] {
      if (fault.blow != line_blow::none)
        return strike_relays(fault);
      number = ways_.begin(fault, base::clock::now());
      if (lasts.count() > 0)
        at(base::clock::now() + lasts, [this, number] { ways_.heal(number, base::clock::now()); });
    });
    return number;
  }

  void heal(std::uint64_t fault) override {
    on_thread([&] { ways_.heal(fault, base::clock::now()); });
  }

private:
  void on_thread(const std::function<void()>& work) {
    std::packaged_task<void()> task{work};
    auto done = task.get_future();
    asio::post(io_, [task = std::move(task)]() mutable { task(); });
    done.get();
  }

  void at(base::time_point due, std::function<void()> work) {
    auto timer = std::make_shared<asio::steady_timer>(io_, due);
    timer->async_wait([timer, work = std::move(work)](const error_code&) { work(); });
  }

  void strike_relays(const way_fault& fault) {
    for (const auto& each : relays_)
      if (const auto open = each.lock())
        open->strike(fault);
  }

  [[nodiscard]] std::optional<std::size_t> place_of(const asio::ip::address& address) const {
    for (std::size_t place = 0; place < fronts_.size(); ++place)
      if (fronts_[place].address == address)
        return place;
    return std::nullopt;
  }

  void reopen(std::size_t place) {
    auto& before = fronts_[place];
    try {
      before.lines = tcp::acceptor{io_, {before.address, before.datagrams.local_endpoint().port()}};
      accept(place);
    } catch (const boost::system::system_error&) {
      before.looks_without_node = 1; // the next look tries again
    }
  }

  /// The host of a node that has ended refuses connections. A refusal cannot be delayed by the way, so the front closes
  /// a little later.
  void follow_nodes() {
    constexpr std::chrono::milliseconds look_every{50};
    constexpr int looks_max = 3;
    for (std::size_t place = 0; place < fronts_.size(); ++place) {
      auto& before = fronts_[place];
      before.looks_without_node = before.has_node() ? 0 : std::min(before.looks_without_node + 1, looks_max);
      if (before.looks_without_node == looks_max) {
        before.lines.close();
      } else if (!before.lines.is_open()) {
        reopen(place);
      }
    }
    at(base::clock::now() + look_every, [this] { follow_nodes(); });
  }

  void accept(std::size_t to) {
    fronts_[to].lines.async_accept([this, to](error_code error, tcp::socket socket) {
      if (error == asio::error::operation_aborted || !fronts_[to].lines.is_open())
        return;
      if (error) // no file is left, say
        return at(base::clock::now() + std::chrono::milliseconds{100}, [this, to] { accept(to); });
      std::erase_if(relays_, [](const auto& each) { return each.expired(); });
      if (const auto from = place_of(socket.remote_endpoint(error).address()); from && relays_.size() < relays_max) {
        const auto made = std::make_shared<tcp_relay>(ways_, way{*from, to}, std::move(socket));
        made->start(fronts_[*from].address, {fronts_[to].address, fronts_[to].port});
        relays_.push_back(made);
      }
      accept(to);
    });
  }

  void receive(std::size_t to) {
    auto& there = fronts_[to];
    there.datagrams.async_receive_from(asio::buffer(there.bytes), there.sender,
                                       [this, &there, to](const error_code& error, std::size_t size) {
                                         if (const auto from = place_of(there.sender.address()); from && !error)
                                           pass_on({*from, to}, {there.bytes.data(), size});
                                         receive(to);
                                       });
  }

  void pass_on(way over, const std::string& bytes) {
    const auto send = [this, over, bytes] {
      error_code lost; // as datagrams are
      fronts_[over.from].datagrams.send_to(asio::buffer(bytes), {fronts_[over.to].address, fronts_[over.to].port}, 0,
                                           lost);
      --flying_;
    };
    const auto now = base::clock::now();
    for (const auto due : ways_.datagram(over, bytes.size(), now)) {
      if (!due || flying_ >= flying_max)
        continue;
      ++flying_;
      *due <= now ? send() : at(*due, send);
    }
  }

  way_map ways_;
  asio::io_context io_{1};
  std::deque<front> fronts_;
  std::vector<std::weak_ptr<tcp_relay>> relays_;
  std::size_t flying_ = 0;
  std::thread thread_;
};

} // namespace

base::result<std::unique_ptr<link_shim>, std::string> link_shim::open(const std::vector<shim_node>& nodes,
                                                                      way_map ways) {
  auto made = std::make_unique<running_shim>(std::move(ways));
  for (const auto& each : nodes)
    if (auto why = made->add(each); !why.empty())
      return base::failure{std::move(why)};
  made->start();
  return std::unique_ptr<link_shim>{std::move(made)};
}

} // namespace cafnode::chaos
