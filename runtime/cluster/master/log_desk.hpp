#pragma once

#include "runtime/cluster/beats/detector.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/links/side_stream.hpp"
#include "runtime/cluster/master/log_watch.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/consensus/group/log_alarms.hpp"
#include "runtime/consensus/group/participant.hpp"

namespace cafnode::cluster {

/// What a node's log works with. The functions are quick, and called where the keeper runs.
struct log_inputs {
  consensus::participant_options who;
  bool is_preferred = false;
  std::unique_ptr<store::journal> journal; // with `ends_at_fault`; null: nothing outlives the process
  consensus::kept_state kept;              // what it had
  std::shared_ptr<const cluster_board> nodes;
  std::shared_ptr<master_board> board;

  /// This node's role has changed, or who is master.
  std::function<void(const consensus::log_status& now, consensus::node_role before, bool is_takeover)> on_change;
  std::function<void(const std::string& why)> on_failure;    // once: the node has to end
  std::function<void(base::lease granted)> on_lease;         // may be empty
  std::function<void(const consensus::log_alarm&)> on_alarm; // may be empty
};

/// All that a node knows to be committed, at one moment.
struct log_copy {
  consensus::ownership owner;
  consensus::snapshot committed;
};

/// A node's participant between its links, its detector and its disk. It outlives the keeper, the process that does its
/// work: one that crashes is a pause to it, and no more.
class log_desk final : consensus::participant::carrier {
public:
  static constexpr std::size_t errands_max = 8'192;
  static constexpr std::size_t errand_bytes_max = std::size_t{32} << 20U;
  static constexpr std::size_t watches_max = 256;

  explicit log_desk(log_inputs inputs);
  ~log_desk();

  // -- any thread; none waits -----------------------------------------------------------------------------------------

  /// The link has a second stream, or another one.
  void linked(link_number link, std::string node, side_stream stream, const beat_news& so_far);
  void unlinked(link_number link);
  void carried(link_number link, side_stream::content bytes);
  void heard(const beat_news& news);

  /// `answered` is called on any thread.
  void ask(consensus::wish wanted, consensus::on_answer answered);
  void watch(log_watch wanted);

  /// While set, this node hands mastership over and ranks last for it, as one that is drained.
  void avoid_mastership(bool avoids) noexcept { avoids_mastership_ = avoids; }

  /// Copies no value, only a pointer to each. False: the log does not run, and `copied` is not called.
  [[nodiscard]] bool copy(std::function<void(log_copy)> copied);

  // -- the keeper -----------------------------------------------------------------------------------------------------

  /// `wake` is called from any thread when there is work. `beats` lasts until `close`.
  void open(std::uint64_t keeper, detector& beats, std::function<void()> wake);

  /// Gives how long until there is more.
  [[nodiscard]] base::duration work();

  /// Hands over if it is master, and is not to be made one again.
  void retire();

  [[nodiscard]] bool has_retired() const noexcept { return has_failed_ || !is_handing_over_; }

  /// Nothing where another keeper has opened it since: one that was given up ends late.
  void close(std::uint64_t keeper);

private:
  using errand = std::function<void(base::time_point now)>;

  struct way {
    std::string node;
    side_stream stream;
    beat_news news;
  };

  void send(const std::string& node, consensus::packet what) override;
  std::uint64_t keep(const consensus::record& what) override;
  void hold(base::lease granted) override;
  void committed(consensus::position at, const consensus::entry& what, consensus::effect had) override;
  void tell(const std::string& text) override;

  bool post(errand what, std::size_t bytes = 0);
  void wake();
  [[nodiscard]] base::time_point take_turn();
  void take_ways(std::map<link_number, way> latest);
  void look_around();
  void show(bool is_due);
  void fall_silent();
  [[nodiscard]] bool serve_watches();
  void fail(const std::string& why);

  [[nodiscard]] base::time_point now() const { return inputs_.board->lease.now(); }

  log_inputs inputs_;
  std::atomic<bool> avoids_mastership_{false};

  std::mutex mutex_; // of these
  std::vector<errand> errands_;
  std::size_t errand_bytes_ = 0;
  std::map<link_number, way> links_;
  bool have_links_changed_ = false;
  bool is_woken_ = false;
  std::function<void()> wake_;

  std::uint64_t keeper_ = 0;
  detector* beats_ = nullptr;
  std::map<link_number, way> ways_; // `links_`, as the participant was told
  std::optional<consensus::stance> said_;
  std::uint64_t written_ = 0;
  std::uint64_t awaited_ = 0;
  base::time_point look_due_{};
  std::tuple<consensus::node_role, consensus::member_id, consensus::term_number> shown_{}; // role, master, epoch
  consensus::term_number acted_ = 0;
  std::vector<std::pair<base::time_point, log_watch>> watches_;
  std::string trouble_;
  consensus::log_alarms alarms_;
  bool is_roster_new_ = false;
  bool is_retiring_ = false;
  bool is_handing_over_ = false;
  bool has_failed_ = false;
  consensus::participant part_;
};

} // namespace cafnode::cluster
