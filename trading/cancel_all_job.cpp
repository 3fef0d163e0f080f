#include "trading/cancel_all_job.hpp"

#include "actors/pool/pool_messages.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/ask.hpp"
#include "trading/cancel_all_tally.hpp"
#include "trading/order_dispatcher.hpp"

#include <algorithm>

namespace cafnode::trading {

namespace {

using namespace std::chrono_literals;

constexpr base::duration node_patience = 3s;
constexpr base::duration restart_patience = 1s; // for the dispatcher of another node
constexpr base::duration poll_min = 5ms;
constexpr base::duration poll_max = 100ms;
constexpr base::duration mark_again_after = 500ms;

/// Its timer keeps it alive until it has answered.
class cancel_all_job : public std::enable_shared_from_this<cancel_all_job> {
public:
  cancel_all_job(process::process_base& self, const service_inputs& inputs, const cancel_all_call& call,
                 on_cancelled done)
      : self_{self},
        inputs_{inputs},
        wanted_{call.wanted},
        until_{call.until - std::clamp<base::duration>((call.until - self.now().steady) / 4, {}, 100ms)},
        done_{std::move(done)},
        tally_{call.tally} {}

  void poll() {
    const auto now = self_.now().steady;
    read_log(); // first, so that the orders are counted before any is cancelled
    for (const auto& node : reachable_nodes())
      ask_node(node, now);
    ask_log(now);
    if (now >= until_)
      return finish();
    const auto pause = std::min(pause_, until_ - now);
    pause_ = std::min(2 * pause_, poll_max);
    timer_ = self_.after(pause, [job = shared_from_this()] { job->poll(); });
    finish_if_final();
  }

private:
  struct asked_node {
    bool is_open = false;
    bool has_answered = false;
    base::time_point marks_from{};
  };

  void read_log() {
    if (inputs_.pools)
      inputs_.pools->read([this](const pool::pool_picture& picture) { tally_->read_log(picture, self_.now().steady); });
  }

  std::vector<std::string> reachable_nodes() {
    std::vector<std::string> names{inputs_.node};
    const auto view = inputs_.nodes ? inputs_.nodes->latest() : std::make_shared<const cluster::cluster_view>();
    for (const auto& row : view->rows) {
      if (row.is_self)
        continue;
      if (cluster::is_heard(row.state)) {
        names.push_back(row.about.node);
        continue;
      }
      tally_->missed(row.about.node, row.state == cluster::member_state::left
                                         ? "has stopped (`cafctl node forget` it if that is for good)"
                                         : "cannot be reached");
      nodes_[row.about.node].has_answered = true;
    }
    if (inputs_.pools) // after a restart, only the log knows a member that has been down since
      inputs_.pools->read([&](const pool::pool_picture& picture) {
        for (const auto& [name, row] : picture.tables().nodes)
          if (name != inputs_.node && view->find(name) == nullptr) {
            tally_->missed(name, "cannot be reached");
            nodes_[name].has_answered = true;
          }
      });
    return names;
  }

  void ask_node(const std::string& node, base::time_point now) {
    auto& asked = nodes_[node];
    auto request = wanted_;
    request.only_waits = !tally_->needs_marking(node);
    if (asked.is_open || (asked.has_answered && tally_->has_finished(node)) ||
        (!request.only_waits && now < asked.marks_from))
      return;
    asked.is_open = true;
    asked.marks_from = now + mark_again_after;
    const auto heard = [job = shared_from_this(), node, marks = !request.only_waits](const held_orders& held) {
      job->tally_->heard(node, held, marks);
      job->answered(node);
    };
    const auto missed = [job = shared_from_this(), node](const caf::error& reason) {
      job->on_missed(node, process::code_of(reason));
    };
    if (node == inputs_.node)
      return cancel_held_orders(self_, *inputs_.board, request, heard);
    const auto found = [job = shared_from_this(), request, heard, missed](const cluster::remote_process& other) {
      const auto on_parcel = [heard, missed](const cluster::parcel& said) {
        const auto held = held_orders_in(said);
        held ? heard(*held) : missed({});
      };
      process::ask(job->self_, other.handle, node_patience, parcel_of(request), on_parcel, missed);
    };
    cluster::find_process(self_, {node, 0, std::string{dispatcher_name}}, found, missed);
  }

  void on_missed(const std::string& node, process::reason_code why) {
    if (why != process::reason_code::peer_unavailable && self_.now().steady < retries_until_) {
      nodes_[node].is_open = false; // the next poll asks it again
      nodes_[node].marks_from = {};
      return;
    }
    tally_->missed(node, why == process::reason_code::refused ? "has no order dispatcher now" : "does not answer");
    answered(node);
  }

  void answered(const std::string& node) {
    nodes_[node].is_open = false;
    nodes_[node].has_answered = true;
    if (timer_.armed())
      finish_if_final();
  }

  /// Once, unless the log turns out to have orders that this node had not read yet.
  void ask_log(base::time_point now) {
    const bool has_heard_all = std::ranges::all_of(nodes_, [](const auto& each) { return each.second.has_answered; });
    auto connections = tally_->uncovered();
    if (is_log_asked_ || connections.empty() || now < log_from_ || (log_asks_ > 0 && !has_heard_all))
      return;
    const auto keeper = cluster::find_here(self_.system(), pool::keeper_name);
    if (!keeper)
      return;
    is_log_asked_ = true;
    ++log_asks_;
    const auto over = [job = shared_from_this()](bool is_committed) {
      job->is_log_asked_ = false;
      if (is_committed)
        job->tally_->committed();
      else // it stays in the outbox until a master takes it
        job->log_from_ = job->self_.now().steady + node_patience;
      job->finish_if_final();
    };
    process::ask(
        self_, keeper, std::max<base::duration>(until_ - now, 1ms),
        pool::bulk_cancel_request{std::move(connections), wanted_.filter, until_},
        [over](const session::order_outcome& said) { over(said.is_answered()); },
        [over](const caf::error&) { over(false); });
  }

  void finish_if_final() {
    if (!done_ || !std::ranges::all_of(nodes_, [](const auto& each) { return each.second.has_answered; }))
      return;
    // Each reading walks the key's orders, so it waits for a poll's last answer, unless all seems over.
    if (std::ranges::none_of(nodes_, [](const auto& each) { return each.second.is_open; }) || tally_->is_final())
      read_log();
    if (tally_->is_final())
      finish();
  }

  void finish() {
    const auto alive = shared_from_this();
    timer_.cancel();
    for (const auto& [node, asked] : nodes_)
      if (!asked.has_answered)
        tally_->missed(node, "has not answered in time");
    const auto done = std::exchange(done_, nullptr);
    if (tally_->names_nothing())
      done(base::failure{
          session::failure_of(session::request_end::not_found, session::refusal_reason::not_found,
                              (wanted_.pool.empty() ? "no connection" : "no connection of " + wanted_.pool) +
                                  " has the name " + wanted_.connection,
                              "nothing was cancelled; `cafctl conn ls` and `cafctl pool show` list the names")});
    else
      done(tally_->report());
  }

  process::process_base& self_;
  const service_inputs& inputs_;
  cancel_all_request wanted_;
  base::time_point until_;
  base::time_point retries_until_ = self_.now().steady + restart_patience;
  on_cancelled done_; // empty: it has answered
  std::shared_ptr<cancel_all_tally> tally_;
  std::map<std::string, asked_node> nodes_;
  bool is_log_asked_ = false;
  std::size_t log_asks_ = 0;
  base::time_point log_from_{};
  base::duration pause_ = poll_min;
  process::timer timer_;
};

} // namespace

void run_cancel_all(process::process_base& self, const service_inputs& inputs, cancel_all_call& call,
                    on_cancelled done) {
  auto& wanted = call.wanted;
  const auto* picked = inputs.pools && wanted.pool.empty() ? &wanted.connection : nullptr;
  // As everywhere, the name of a pool stands for its connections.
  if (picked != nullptr && inputs.pools->read([picked](const pool::pool_picture& picture) {
        return picture.tables().pools.contains(*picked);
      }))
    wanted.pool = std::exchange(wanted.connection, {});
  if (!call.tally)
    call.tally = std::make_shared<cancel_all_tally>(wanted);
  std::make_shared<cancel_all_job>(self, inputs, call, std::move(done))->poll();
}

} // namespace cafnode::trading
