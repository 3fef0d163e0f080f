#include "gateway/market/supervised_relay.hpp"

#include <utility>

namespace cafnode::gateway {

struct supervised_relay::task final : connection_task {
  task(supervised_relay& relay, const event_loop& own_loop) : owner{relay}, loop{own_loop} {}

  void step() override {
    if (source)
      source->step();
  }

  void tick() override {
    if (auto peer = std::exchange(owner.next_peer_, std::nullopt))
      source = std::make_unique<relay_source>(loop, std::move(*peer), owner.topics_, owner.on_news_);
    else if (source)
      source->tick();
  }

  supervised_relay& owner;
  const event_loop& loop;
  std::unique_ptr<relay_source> source;
};

supervised_relay::supervised_relay(const event_loop& loop, topic_table& topics,
                                   std::function<void(const topic*)> on_news)
    : loop_{loop},
      topics_{topics},
      on_news_{std::move(on_news)},
      actor_{loop,
             topics.exchange() + ".relay",
             {std::bind_front(&supervised_relay::make_task, this),
              std::bind_front(&supervised_relay::on_actor_end, this)}} {}

std::unique_ptr<connection_task> supervised_relay::make_task(const event_loop& loop) {
  auto made = std::make_unique<task>(*this, loop);
  task_ = made.get();
  return made;
}

void supervised_relay::on_actor_end(const std::string& why) {
  const bool was_live = is_live();
  task_ = nullptr;
  if (was_live)
    topics_.set_stale("the relay is lost: " + why, loop_.now());
  on_news_(nullptr);
}

void supervised_relay::dial(relay_peer peer) {
  next_peer_ = std::move(peer);
  tick();
}

void supervised_relay::hang_up() {
  next_peer_.reset();
  if (task_ != nullptr)
    task_->source.reset();
}

void supervised_relay::tick() {
  if (next_peer_)
    actor_.start();
  actor_.tick();
}

relay_source* supervised_relay::source() const noexcept {
  return task_ != nullptr ? task_->source.get() : nullptr;
}

} // namespace cafnode::gateway
