#pragma once

#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/log_member.hpp"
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

/// What the backends share: the queue of requests from other threads, the links, the watches, and showing the state.
/// It outlives the keeper, the process that does its work: one that crashes is a pause to it, and no more.
class log_host : public cluster_log, protected log_member {
public:
  static constexpr std::size_t errands_max = 8'192;
  static constexpr std::size_t errand_bytes_max = std::size_t{32} << 20U;
  static constexpr std::size_t watches_max = 256;

  void ask(consensus::wish wanted, consensus::on_answer answered) final;
  void watch(log_watch wanted) final;
  [[nodiscard]] bool copy(std::function<void(log_copy)> copied) final;

  void avoid_mastership(bool avoids) noexcept final { avoids_mastership_ = avoids; }

  void linked(link_number link, std::string node, side_stream stream, const beat_news& so_far) final;
  void unlinked(link_number link) final;
  void carried(link_number link, side_stream::content bytes) final;
  void heard(const beat_news& news) final;

  void open(std::uint64_t keeper, detector& beats, std::function<void()> wake) final;
  [[nodiscard]] base::duration work() final;
  void retire() final;

  [[nodiscard]] bool has_retired() const noexcept final { return has_failed_ || !is_handing_over_; }

  void close(std::uint64_t keeper) final;

protected:
  explicit log_host(log_inputs inputs) : inputs_{std::move(inputs)} {}

  // For the backend.
  [[nodiscard]] log_inputs& inputs() noexcept { return inputs_; }

  [[nodiscard]] base::time_point now() const { return inputs_.board->lease.now(); }

  /// Any thread.
  void wake();
  void send_packet(const std::string& node, const consensus::packet& what);
  void hold_lease(base::lease granted);

  void show_soon() noexcept { is_show_due_ = true; }

private:
  using errand = std::function<void(base::time_point now)>;

  struct way {
    std::string node;
    side_stream stream;
    beat_news news;
  };

  /// If the log is not beyond `idle_until`, the work waits for a turn that has another cause.
  bool post(errand what, std::size_t bytes = 0, std::optional<consensus::log_index> idle_until = {});
  [[nodiscard]] base::time_point take_turn();
  void take_ways(std::map<link_number, way> latest);
  void look_around();
  void show(bool is_due);
  void fall_silent();
  [[nodiscard]] bool serve_watches();
  void note_revision();
  void fail(const std::string& why);

  log_inputs inputs_;
  std::atomic<bool> avoids_mastership_{false};

  std::mutex mutex_; // of these
  std::vector<errand> errands_;
  std::size_t errand_bytes_ = 0;
  std::map<link_number, way> links_;
  bool have_links_changed_ = false;
  bool is_woken_ = false;
  consensus::log_index revision_ = 0; // as of the last turn
  std::function<void()> wake_;

  std::uint64_t keeper_ = 0;
  detector* beats_ = nullptr;
  std::map<link_number, way> ways_; // `links_`, as the backend was told
  std::optional<consensus::stance> said_;
  base::time_point look_due_{};
  role_summary shown_{};
  consensus::term_number acted_ = 0;
  std::vector<std::pair<base::time_point, log_watch>> watches_;
  std::string trouble_;
  consensus::log_alarms alarms_;
  bool is_show_due_ = false;
  bool is_retiring_ = false;
  bool is_handing_over_ = false;
  bool has_failed_ = false;
};

} // namespace cafnode::cluster
