#include "gateway/market/supervised_source.hpp"

namespace cafnode::gateway {

supervised_source::supervised_source(const event_loop& loop, std::string id, source_spec spec, topic_table& topics,
                                     std::function<void(const topic*)> on_news)
    : loop_{loop},
      spec_{std::move(spec)},
      topics_{topics},
      on_news_{std::move(on_news)},
      actor_{loop,
             std::move(id),
             {std::bind_front(&supervised_source::make_source, this),
              std::bind_front(&supervised_source::on_actor_end, this)}} {}

std::unique_ptr<connection_task> supervised_source::make_source(const event_loop& loop) {
  auto source = std::make_unique<exchange_source>(loop, spec_, topics_, on_news_, std::exchange(backlog_, {}));
  if (const auto exchange = std::exchange(next_exchange_, nullptr))
    source->follow(exchange, next_entry_ ? &*next_entry_ : nullptr);
  source_ = source.get();
  missed_since_.reset();
  return source;
}

void supervised_source::on_actor_end(const std::string& why) {
  auto& source = *std::exchange(source_, nullptr);
  spec_ = source.spec();
  if (source.is_live()) // otherwise the topics are stale already, or a relay feeds them
    topics_.set_stale("the connection to the exchange is lost: " + why, loop_.now());
  source.abandon(backlog_);
  on_news_(nullptr);
}

void supervised_source::read(exchange_read wanted, on_read done) {
  if (source_ != nullptr)
    return source_->read(std::move(wanted), std::move(done));
  if (backlog_.reads.size() >= exchange_source::reads_max)
    return done({venues::refusal_reason::too_many_requests, "too many reads wait for the exchange"});
  backlog_.reads.add(std::move(wanted), std::move(done), loop_.now());
  actor_.start();
}

void supervised_source::follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                               const conf::connection_config* entry) {
  if (source_ != nullptr)
    return source_->follow(exchange, entry);
  next_exchange_ = exchange;
  next_entry_.reset();
  if (entry != nullptr && spec_.has_login())
    next_entry_ = *entry;
}

void supervised_source::tick() {
  if (source_ != nullptr)
    return actor_.tick();
  if (is_idle())
    return missed_since_.reset();
  missed_since_ = missed_since_.value_or(loop_.now());
  actor_.start();
  for (const auto& [done, refusal] : backlog_.reads.send(nullptr, trouble(), loop_.now()))
    done(refusal);
}

bool supervised_source::is_idle() const noexcept {
  return source_ != nullptr ? source_->is_idle()
                            : topics_.size() == 0 && backlog_.reads.size() == 0 && !backlog_.was_connected;
}

bool supervised_source::is_failing(base::duration patience) const {
  return source_ != nullptr ? source_->is_failing(patience) : missed_since_ && loop_.now() - *missed_since_ >= patience;
}

std::string supervised_source::trouble() const {
  if (source_ != nullptr)
    return source_->trouble();
  return missed_since_ ? "the connection's actor waits for its start" : "";
}

} // namespace cafnode::gateway
