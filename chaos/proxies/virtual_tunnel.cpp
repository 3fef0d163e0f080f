#include "chaos/proxies/virtual_tunnel.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

virtual_tunnel::virtual_tunnel(const tunnel_context& context, const proxy_condition& condition, dial_record& record,
                               sim::memory_link near)
    : context_{context}, condition_{condition}, record_{record}, near_{std::move(near)} {}

void virtual_tunnel::start() {
  near_.up->lead_to([self = weak_from_this()](sim::parcel what) {
    if (const auto alive = self.lock(); alive && !alive->is_node_reset_)
      alive->enqueue(alive->up_, std::move(what));
  });
}

void virtual_tunnel::enqueue(std::deque<queued>& into, sim::parcel what) {
  const auto due = context_.time.now().steady + condition_.lag;
  into.push_back({due, std::move(what)});
  if (condition_.lag == base::duration{})
    return forward();
  context_.time.at(due, [self = weak_from_this()] {
    if (const auto alive = self.lock())
      alive->forward();
  });
}

bool virtual_tunnel::is_due(const std::deque<queued>& queue) const {
  return !is_over_ && condition_.stalls == 0 && !queue.empty() && queue.front().due <= context_.time.now().steady;
}

void virtual_tunnel::forward() {
  for (; holds_ == 0 && is_due(up_); up_.pop_front())
    to_exchange(std::move(up_.front().what));
  for (; is_due(down_); down_.pop_front()) {
    is_over_ = down_.front().what.what == sim::parcel::kind::end;
    near_.down->put(std::move(down_.front().what));
  }
}

void virtual_tunnel::to_exchange(sim::parcel what) {
  is_over_ = what.what == sim::parcel::kind::end;
  if (is_over_ && !far_)
    return;
  if (!far_) {
    auto accepted = context_.exchange.accept(record_.address);
    record_.session = accepted.id;
    far_ = std::move(accepted.link);
    far_->down->lead_to([self = weak_from_this()](sim::parcel answer) {
      if (const auto alive = self.lock(); alive && !alive->is_node_reset_)
        alive->enqueue(alive->down_, std::move(answer));
    });
  }
  if (is_over_)
    record_.far_end_us = context_.now_us();
  const auto says = [&what](std::string_view method) {
    return what.text && what.text->find(method) != std::string::npos;
  };
  if (record_.to_us >= 0 && std::ranges::any_of(context_.venue.order_texts, says))
    ++record_.late_orders;
  far_->up->put(std::move(what));
}

void virtual_tunnel::hold(bool is_held) {
  holds_ += is_held ? 1 : -1;
  forward();
}

void virtual_tunnel::reset_node_side() {
  if (is_over_ || std::exchange(is_node_reset_, true))
    return;
  record_.proxy_failed = true;
  down_.clear();
  near_.down->drop();
  near_.down->put({sim::parcel::kind::end});
  enqueue(up_, {sim::parcel::kind::end});
}

void virtual_tunnel::kill() {
  up_.clear();
  reset_node_side();
  if (!is_over_)
    to_exchange({sim::parcel::kind::end});
}

} // namespace cafnode::chaos
