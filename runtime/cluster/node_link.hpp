#pragma once

#include "runtime/cluster/beats/detector.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/links/link_desk.hpp"
#include "runtime/cluster/links/side_stream.hpp"

#include <caf/actor.hpp>

#include <memory>
#include <optional>
#include <string_view>

namespace cafnode::cluster {

class cluster_log;

/// How often an agent looks at its links. Their times count in these turns: a node that stood still blames nobody.
inline constexpr std::chrono::milliseconds agent_turn{200};

/// The link to one run of another node, as an agent has it: the line for actors, the second stream, and heartbeats. All
/// three end with it.
class node_link {
public:
  /// `beats` outlives it, and so does `log` unless it is null. Who `has_dialed` the link dials its second stream, too.
  node_link(link_number number, std::shared_ptr<new_line> made, caf::actor agent, bool has_dialed, detector& beats,
            cluster_log* log);
  node_link(const node_link&) = delete;
  node_link& operator=(const node_link&) = delete;
  ~node_link();

  [[nodiscard]] const member& other() const noexcept { return made_->from; }

  [[nodiscard]] const caf::actor& agent() const noexcept { return agent_; }

  /// Where this very node is: the name that was dialed may stand for others as well.
  [[nodiscard]] const std::string& address() const noexcept { return made_->beats_to; }

  /// The other agent has told something, at `sent_us` by its own clock.
  void told(std::int64_t sent_us, base::wall_time now);

  void heard(const beat_news& news) { news_ = news; }

  /// One turn of the agent. Gives why the link has to end; empty: it goes on.
  [[nodiscard]] std::string_view turn(base::wall_time now);

  /// Whether this node is to dial the second stream now: there is none, or the other's certificate is about to end, and
  /// a handshake may show a renewed one.
  [[nodiscard]] bool dials_stream(base::wall_time now);

  void take_stream(std::shared_ptr<new_line> made);

  /// By its heartbeats; until the first one, by what it tells.
  [[nodiscard]] bool is_well() const noexcept;

  [[nodiscard]] link_row row() const;

private:
  void look_at_stream();

  link_number number_;
  std::shared_ptr<new_line> made_;
  caf::actor agent_;
  bool has_dialed_;
  detector& beats_;
  cluster_log* log_;
  beat_news news_;
  std::optional<side_stream> stream_;
  std::optional<std::int64_t> clock_ahead_us_;
  std::chrono::milliseconds age_{};
  std::chrono::milliseconds mute_{};           // since it last told something
  std::chrono::milliseconds mute_and_alive_{}; // of that, while its heartbeats came
  std::chrono::milliseconds stream_mute_{};
  std::chrono::milliseconds stream_due_{}; // the age at which it may be dialed
};

} // namespace cafnode::cluster
