#include "chaos/network/memory_line.hpp"

#include <utility>

namespace cafnode::chaos {

class memory_connection::end_line final : public cluster::line {
public:
  end_line(std::shared_ptr<memory_connection> whole, std::size_t end) : whole_{std::move(whole)}, end_{end} {}

  ~end_line() override { whole_->close(end_); }

  void start(calls wanted) override {
    if (auto& own = whole_->ends_[end_]; own.io != nullptr)
      own.calls = std::move(wanted);
    whole_->wake(end_);
  }

  void write(std::string_view bytes) override { whole_->send(end_, std::string{bytes}); }

  void cut() noexcept override { whole_->close(end_); }

private:
  std::shared_ptr<memory_connection> whole_;
  std::size_t end_;
};

memory_connection::memory_connection(way_map& ways, way dialed, sim::agenda& world, std::array<sim::agenda*, 2> io)
    : ways_{ways}, dialed_{dialed}, world_{world}, made_{world.now().steady}, ends_{side{io[0]}, side{io[1]}} {}

std::shared_ptr<cluster::line> memory_connection::line_at(std::size_t end) {
  return std::make_shared<end_line>(shared_from_this(), end);
}

void memory_connection::hear_once(std::size_t end, std::function<void(const chunk&)> heard) {
  ends_[end].once = std::move(heard);
}

void memory_connection::abandon(std::size_t end) {
  ends_[end].io = nullptr;
  close(end);
  ends_[end].calls = {};
  ends_[end].once = {};
}

void memory_connection::reset() {
  for (const std::size_t end : {0U, 1U}) {
    swallow(end);
    close(end);
  }
}

void memory_connection::send(std::size_t end, chunk what) {
  auto& own = ends_[end];
  if (own.is_closed || own.is_swallowed)
    return;
  const auto due = ways_.segment(way_of(end), what ? what->size() : 0, world_.now().steady);
  own.sent.emplace_back(due, std::move(what));
  if (own.sent.size() == 1)
    world_.at(due, [self = shared_from_this(), end] { self->carry(end); });
}

void memory_connection::carry(std::size_t end) {
  constexpr std::chrono::milliseconds tried_again{200};
  auto& sent = ends_[end].sent;
  auto& other = ends_[1 - end];
  const auto now = world_.now().steady;
  const bool is_cut = ways_.is_cut(way_of(end));
  if (ways_.is_given_up(dialed_, made_, now))
    reset();
  if (other.is_closed)
    sent.clear();
  for (; !is_cut && !sent.empty() && sent.front().first <= now; sent.pop_front())
    other.came.push_back(std::move(sent.front().second));
  wake(1 - end);
  if (!sent.empty())
    world_.at(is_cut ? now + tried_again : sent.front().first, [self = shared_from_this(), end] { self->carry(end); });
}

void memory_connection::close(std::size_t end) {
  send(end, std::nullopt);
  if (std::exchange(ends_[end].is_closed, true))
    return;
  ends_[end].came = {std::nullopt};
  wake(end);
}

void memory_connection::wake(std::size_t end) {
  if (auto* io = ends_[end].io; io != nullptr && !ends_[end].came.empty())
    io->at(world_.now().steady, [self = shared_from_this(), end] { self->deliver(end); });
}

/// In two pieces: TCP knows nothing of messages.
void memory_connection::deliver(std::size_t end) {
  auto& own = ends_[end];
  while (!own.came.empty() && (own.once || own.calls.on_end)) {
    const auto next = std::move(own.came.front());
    own.came.pop_front();
    if (own.once) {
      std::exchange(own.once, {})(next);
    } else if (!next) {
      std::exchange(own.calls, {}).on_end();
    } else {
      const auto half = pieces_.next() % (next->size() + 1);
      own.calls.on_bytes(std::string_view{*next}.substr(0, half));
      if (!own.is_closed)
        own.calls.on_bytes(std::string_view{*next}.substr(half));
    }
  }
}

} // namespace cafnode::chaos
