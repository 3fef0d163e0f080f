#include "apps/node/history_part.hpp"

#include "actors/orders/rollback_mark.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/cluster/relay.hpp"
#include "control/history/history_routes.hpp"
#include "history/service.hpp"
#include "migrate/history/old_history.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/consensus/log/queue_key.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/observe/metric_names.hpp"

#include <filesystem>

namespace cafnode::node {

namespace {

const observe::channel history_log{"history"};

constexpr std::chrono::seconds history_page_patience{4};
constexpr std::size_t own_fills_kept = 100'000; // by an orders::fill_feed

/// The mark of a lost journal counts for the pools too: if every node has lost its state, their log begins anew.
std::string lineage_of(const orders::order_records& own, std::uint64_t rollback_mark, std::uint64_t recoveries = 0) {
  const bool follows_loss = orders::follows_lost_journal(own);
  if (!follows_loss && rollback_mark == 0 && recoveries == 0)
    return {};
  return std::to_string(rollback_mark) + ' ' + std::to_string(recoveries) + (follows_loss ? " after a loss" : "");
}

history::source_view view_of_journal(const std::shared_ptr<const orders::order_records>& records) {
  history::source_view view{records, {}, own_fills_kept};
  view.lineage = lineage_of(*records, static_cast<std::uint64_t>(orders::rolled_back_ms(*records)));
  for (auto& ledger : records->opened())
    view.ledgers.push_back({std::move(ledger), orders::ledger_limits{}.ended_max});
  return view;
}

history::source_view view_of_pools(const pool::pool_picture& picture, const orders::order_records& own,
                                   base::time_point now) {
  if (picture.offered.empty() && picture.tables().pools.empty())
    return {};
  // Until then the state may be empty or old, which would look as if the numbering had begun anew.
  if (!picture.has_caught_up)
    return {.is_current = false};
  history::source_view view{picture.state.records(), {}, pool::pool_state::fills_kept, now < picture.lease_until};
  std::uint64_t given_up = 0;
  for (const auto& [name, connection] : picture.tables().connections) {
    view.ledgers.push_back({picture.state.ledger(name), connection.remembered});
    given_up += connection.given_up;
  }
  view.lineage = lineage_of(own, given_up, picture.tables().revision / consensus::revision_leap);
  return view;
}

history::peer_access history_peers(std::shared_ptr<const cluster::cluster_board> nodes,
                                   decltype(control::control_actions::ask_node) ask_node) {
  history::peer_access peers;
  peers.heard = [nodes = std::move(nodes)] {
    std::vector<std::string> heard;
    const auto view = nodes->latest();
    for (const auto& member : view->rows)
      if (!member.is_self && cluster::is_heard(member.state))
        heard.push_back(member.about.node);
    return heard;
  };
  peers.ask = [ask_node = std::move(ask_node)](const history::gap_filler::request& request, const auto& done) {
    ask_node(request.node, control::question_text(control::history_copy_request(request.wanted)), history_page_patience,
             [done](const base::result<std::string, control::action_failure>& outcome) {
               const auto answer = outcome ? control::read_answer(outcome.value()) : std::nullopt;
               done(answer && answer->status == 200 ? history::decode(answer->body) : std::nullopt);
             });
  };
  return peers;
}

void log_history_trouble(const std::string& trouble) {
  if (trouble.empty())
    history_log.info("the history is written again");
  else
    history_log.error("the history cannot be written; trading goes on", {observe::kv("err", trouble)});
}

void log_open_reader(const std::string& notice) {
  if (notice.empty())
    history_log.info("the history's reader has gone, and its log is emptied");
  else
    history_log.warn(notice);
}

} // namespace

history_part::history_part(node_sight& sight, housekeeping_inputs inputs)
    : sight_{sight},
      state_folder_{inputs.state_folder},
      housekeeping_{std::make_shared<node::housekeeping>(sight, std::move(inputs))} {
  const auto service =
      std::make_shared<history::service>(*housekeeping_, std::bind_front(&node::housekeeping::look, housekeeping_));
  sight.views.history = service;
  sight.metrics.add_reading(observe::metric::history_failing, {},
                            [service] { return service->summarized()->trouble.empty() ? 0.0 : 1.0; });
  sight.metrics.add_reading(observe::metric::history_gaps, {},
                            [service] { return static_cast<double>(service->summarized()->missed_gaps); });
}

history_part::~history_part() {
  sight_.views.history->stop();
}

void history_part::start(std::shared_ptr<const orders::order_records> records, std::uint64_t seed) {
  history::recorder_inputs inputs{.folder = state_folder_ + "/" + std::string{history::folder_name},
                                  .own = std::bind_front(view_of_journal, records),
                                  .accounts = &sight_.risk->accounts(),
                                  .on_trouble = log_history_trouble,
                                  .seed = seed,
                                  .on_open_reader = log_open_reader,
                                  .convert = migrate::convert_history};
  inputs.free_bytes = [folder = inputs.folder] {
    std::error_code unknown; // then all figures are the largest number, and the write tells
    return std::filesystem::space(folder, unknown).available;
  };
  if (sight_.pools)
    inputs.pools = [pools = sight_.pools, clock = sight_.views.clock, own = std::move(records)] {
      return pools->read(
          [&](const pool::pool_picture& picture) { return view_of_pools(picture, *own, clock->now().steady); });
    };
  sight_.views.history->start(std::move(inputs),
                              ask_node_ ? history_peers(sight_.views.cluster, ask_node_) : history::peer_access{});
}

} // namespace cafnode::node
