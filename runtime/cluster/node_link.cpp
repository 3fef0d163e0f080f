#include "runtime/cluster/node_link.hpp"

#include "runtime/base/points.hpp"
#include "runtime/cluster/master/cluster_log.hpp"

namespace cafnode::cluster {

namespace {

constexpr std::chrono::milliseconds word_late{3500};
constexpr std::chrono::seconds line_lost{6};    // of a node that is heard otherwise: something between has dropped it
constexpr std::chrono::seconds silent_max{30};  // of one that stands still, whose machine keeps its lines open
constexpr std::chrono::seconds stream_again{4}; // longer than a handshake may take
constexpr std::chrono::seconds renewal_sought{30};
constexpr std::chrono::seconds ping_every{1};

} // namespace

node_link::node_link(link_number number, std::shared_ptr<new_line> made, caf::actor agent, bool has_dialed,
                     detector& beats, cluster_log* log)
    : number_{number},
      made_{std::move(made)},
      agent_{std::move(agent)},
      has_dialed_{has_dialed},
      beats_{beats},
      log_{log} {
  beats_.begin({number_, other().life.id, made_->beats_to, made_->key});
}

node_link::~node_link() {
  made_->line->cut();
  if (stream_)
    stream_->cut();
  beats_.end(number_);
  if (log_ != nullptr)
    log_->unlinked(number_);
}

void node_link::told(std::int64_t sent_us, base::wall_time now) {
  mute_ = mute_and_alive_ = {};
  if (news_.round_trip_us != 0 && sent_us > 0)
    clock_ahead_us_ = sent_us - now.time_since_epoch().count() + news_.round_trip_us / 2;
}

std::string_view node_link::turn(base::wall_time now) {
  age_ += agent_turn;
  mute_ += agent_turn;
  if (!news_.is_silent)
    mute_and_alive_ += agent_turn;
  look_at_stream();
  if (made_->until <= now)
    return "its certificate has expired";
  if (mute_and_alive_ >= line_lost && !CAFNODE_MUTANT(half_open_kept))
    return "its connection carries no messages any more";
  return mute_ >= silent_max && news_.is_silent ? "it has been silent for half a minute" : "";
}

void node_link::look_at_stream() {
  if (!stream_)
    return;
  if (stream_->has_carried())
    stream_mute_ = {};
  else if (mute_ < 2 * ping_every)
    stream_mute_ += agent_turn;
  if (stream_->has_ended() || stream_mute_ >= line_lost)
    std::exchange(stream_, std::nullopt)->cut();
  else if ((age_ % ping_every).count() == 0)
    stream_->send(frame_kind::ping);
}

bool node_link::dials_stream(base::wall_time now) {
  const bool is_wanted = (!stream_ && has_dialed_) || made_->until < now + renewal_sought;
  if (!is_wanted || age_ < stream_due_)
    return false;
  stream_due_ = age_ + stream_again;
  return true;
}

void node_link::take_stream(std::shared_ptr<new_line> made) {
  if (stream_)
    stream_->cut();
  stream_mute_ = {};
  made_->until = made->until;
  stream_.emplace(std::move(made->line),
                  [&beats = beats_, log = log_, number = number_](frame_kind kind, side_stream::content bytes) {
                    if (kind == frame_kind::beat)
                      beats.carried(bytes);
                    else if (kind == frame_kind::log && log != nullptr)
                      log->carried(number, bytes);
                  });
  if (log_ != nullptr)
    log_->linked(number_, other().node, *stream_, news_);
  if (!CAFNODE_MUTANT(datagrams_only))
    beats_.fall_back_on(number_,
                        [stream = *stream_](side_stream::content beat) { stream.send(frame_kind::beat, beat); });
}

bool node_link::is_well() const noexcept {
  return news_.has_heard ? !news_.is_silent : mute_ < word_late;
}

link_row node_link::row() const {
  return {other().node,        stream_.has_value(), news_.way == beat_way::stream,
          news_.round_trip_us, news_.limit_us,      clock_ahead_us_};
}

} // namespace cafnode::cluster
