#include "chaos/run/push_load.hpp"

#include "actors/pool/pool_progress.hpp"
#include "actors/venues/registry.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run/node_text.hpp"
#include "conf/venue_profile.hpp"
#include "control/rollout/service.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/exact_json/value.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/spawn.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

namespace rollout = control::rollout;
using control::config_outcome;

std::chrono::milliseconds mark_of(std::size_t push) {
  return conf::node_config{}.drain_timeout + 1ms * (push + 1);
}

conf::exchange_config other_exchange(conf::exchange_config like) {
  like.name = "other";
  like.connections.resize(1);
  auto& connection = like.connections.front();
  connection = {"extra", "extra", connection.auth, true, {}, 1, false, {}};
  connection.auth.client_id.literal = "unknown-key";
  return like;
}

bool was_refused(const push_record& push) {
  return push.answer && push.answer->outcome != config_outcome::done &&
         push.answer->outcome != config_outcome::undone && push.answer->text.find("may still") == std::string::npos;
}

std::string result_of(const push_record& push) {
  const bool is_done = push.answer && push.answer->outcome == config_outcome::done;
  return is_done ? exact_json::parse_or_null(push.answer->json)["result"].string() : "";
}

} // namespace

struct push_load::history {
  bool is_over = false;
  std::vector<push_record> pushes;
  std::map<std::string, rollout::applied_document> saved; // by node, as its disk has it
  std::optional<exact_json::value> status;
};

push_load::push_load(world& in) : world_{in}, history_{std::make_shared<history>()}, starts_(in.computers().size()) {}

push_load::~push_load() {
  history_->is_over = true;
}

void push_load::look() {
  for (std::size_t place = 0; place < starts_.size(); ++place) {
    auto& host = *world_.computers()[place];
    if (host.node() == nullptr || host.node()->member()->log() == nullptr)
      continue;
    if (std::exchange(starts_[place], host.starts()) != host.starts())
      start_service(host, place);
    for (std::size_t push = 0; push < history_->pushes.size(); ++push)
      if (host.node()->drain_timeout() == mark_of(push))
        history_->pushes[push].ran_on.insert(host.name());
  }
}

void push_load::start_service(computer& host, std::size_t place) {
  auto& node = *host.node();
  const auto& member = *node.member();
  conf::loaded file;
  file.config = node_config_of(world_.plan(), world_.plan().nodes[place]);
  rollout::inputs given;
  given.node = host.name();
  given.region = file.config.region;
  given.life_id = member.life_id();
  given.nodes = member.cluster_board();
  given.master = member.master_board();
  given.status = std::make_shared<rollout::status_table>();
  given.status->set_document(history_->saved[host.name()]);
  given.ask_log = std::bind_front(&cluster::cluster_log::ask, member.log());
  given.watch_log = std::bind_front(&cluster::cluster_log::watch, member.log());
  given.local_config = [&node] { return cluster::find_here(node.world().system(), "config_keeper"); };
  given.read_file = [file] { return file; };
  given.save = [kept = history_, &host, alive = &node](const rollout::applied_document& document) {
    if (!kept->is_over && host.node() == alive)
      kept->saved[host.name()] = document;
  };
  given.pool_trouble = [&node, pools = member.pool_board()] {
    return pool::why_unsettled(*pools, node.world().home().timers().now().steady);
  };
  given.changed_pool_trouble = [&node, pools = member.pool_board()] {
    return pool::why_unsettled(*pools, node.world().home().timers().now().steady, pool::which_pools::changed);
  };
  given.publish = [kept = history_, &host, alive = &node](observe::event happened) {
    if (!kept->is_over && host.node() == alive)
      host.told().of_cluster.push_back(std::move(happened));
  };
  static_cast<void>(
      process::spawn_process<rollout::service>(node.world().system(), &node.world().home(), std::move(given)));
}

std::string push_load::text_of(const planned_push& wanted) const {
  const auto& plan = world_.plan();
  const auto number = history_->pushes.size();
  conf::loaded document;
  auto& config = document.config;
  config = node_config_of(plan, plan.nodes.at(wanted.node));
  config.drain_timeout = mark_of(number);
  config.supervisors = {{.name = "all", .period_ms = (50s + mark_of(number)).count()}};
  auto& exchange = config.exchanges.front();
  exchange.orders.in_flight_max += static_cast<std::uint32_t>(number + 1);
  if (wanted.kind == push_kind::count)
    ++exchange.connections.back().count;
  if (wanted.kind == push_kind::channels && conf::profile_of(plan.venue).has_channels_with_login)
    exchange.connections.back().channels = {
        venues::find_venue(exchange.name)
            ->channel_of(venues::market_feed::ticker, market_of(plan).hedge_instrument, false)};
  if (wanted.kind == push_kind::renewal)
    exchange.limits.send_queue_bytes_max *= 2;
  if (wanted.kind == push_kind::unhealthy)
    config.exchanges.push_back(other_exchange(exchange));
  auto text = conf::print_config(document, false);
  if (wanted.kind == push_kind::nack)
    text += fmt::format("nodes:\n  {}:\n    exchanges: [{{name: {}, connections: [{{name: extra, account: extra, auth: "
                        "{{client_id: extra, client_secret: {{from: env, name: CAF_CHAOS_NO_SUCH_SECRET}}}}}}]}}]\n",
                        config.name, conf::word_of(plan.venue));
  return text;
}

void push_load::ask(computer& host, control::config_wish wanted,
                    std::function<void(const control::config_answer&)> done) {
  if (host.node() == nullptr)
    return;
  const auto answered = [kept = history_, &host, alive = host.node(),
                         done = std::move(done)](const control::config_answer& answer) {
    if (!kept->is_over && host.node() == alive)
      done(answer);
  };
  static_cast<void>(host.node()->world().spawn_function(
      "operator", [wanted = std::move(wanted), answered](process::process_base& self) -> caf::behavior {
        process::ask(
            self, cluster::find_here(self.system(), "cluster/config"), 2min, rollout::config_request{wanted, 1min},
            [&self, answered](const control::config_answer& answer) {
              answered(answer);
              self.stop({});
            },
            [&self](const caf::error&) { self.stop({}); });
        return {[](caf::unit_t) {}};
      }));
}

void push_load::push(const planned_push& wanted) {
  look();
  control::config_wish request;
  request.what = control::config_question::apply;
  request.text = text_of(wanted);
  request.by_owner = true;
  request.limits.healthy_within = wanted.kind == push_kind::unhealthy ? 2s : 20s;
  const auto number = history_->pushes.size();
  history_->pushes.push_back({wanted.kind, request.text});
  ask(*world_.computers().at(wanted.node), std::move(request),
      [kept = history_.get(), number](const control::config_answer& answer) { kept->pushes[number].answer = answer; });
}

std::string push_load::why_unsettled() {
  const auto status = std::exchange(history_->status, std::nullopt);
  ask(*world_.computers().front(), {}, [kept = history_.get()](const control::config_answer& answer) {
    if (answer.outcome == config_outcome::done)
      kept->status = exact_json::parse_or_null(answer.json);
  });
  if (!status || (*status)["state"].string() == "rolling")
    return status ? "the rollout has not ended" : "the first node does not answer";
  auto mark = conf::node_config{}.drain_timeout;
  for (std::size_t push = 0; push < history_->pushes.size(); ++push)
    if (control::config_hash(history_->pushes[push].text) == (*status)["hash"].string())
      mark = mark_of(push);
  for (const auto& node : (*status)["nodes"].list()) {
    const auto& name = node["node"].string();
    const auto& state = node["state"].string();
    auto* host = world_.find_node(name);
    // Orders come first: a node does not go back where that would cancel some, and says so.
    if (state == "nack" && node["reason"].string().find("cancels the orders") != std::string::npos)
      continue;
    if (state != "synced" || host->node() == nullptr || host->node()->drain_timeout() != mark)
      return fmt::format("{} does not run version {}, and is {}: {}", name, (*status)["version"].integer(), state,
                         node["reason"].string());
  }
  return (*status)["nodes"].list().size() == starts_.size() ? "" : "the status lacks a node";
}

const std::vector<push_record>& push_load::pushes() const noexcept {
  return history_->pushes;
}

std::vector<std::pair<std::string, std::string>> push_load::broken_rules() const {
  std::vector<std::pair<std::string, std::string>> broken;
  std::set<std::int64_t> numbers;
  for (std::size_t number = 1; const auto& push : history_->pushes) {
    const auto blame = [&](const char* rule, std::string_view why) {
      broken.emplace_back(rule, fmt::format("push {} {}", number, why));
    };
    if (was_refused(push) && !push.ran_on.empty())
      blame("config_refused_ran", "was refused, and ran on " + *push.ran_on.begin());
    if (push.kind == push_kind::nack && (!push.ran_on.empty() || (push.answer && !was_refused(push))))
      blame("config_nack_passed", "was rolled out, though a node cannot run it");
    if (push.kind == push_kind::unhealthy && (push.ran_on.size() > 1 || result_of(push) == "applied"))
      blame("config_spread", "failed its health gate, and went on to other nodes");
    if (result_of(push) == "applied" &&
        !numbers.insert(exact_json::parse_or_null(push.answer->json)["version"].integer()).second)
      blame("config_version_twice", "got the version of another");
    ++number;
  }
  return broken;
}

std::map<std::string_view, std::size_t> push_load::teeth() const {
  std::map<std::string_view, std::size_t> counts;
  for (const auto& push : history_->pushes) {
    counts["push_applied"] += static_cast<std::size_t>(result_of(push) == "applied");
    counts["push_undone"] += static_cast<std::size_t>(push.answer && push.answer->outcome == config_outcome::undone);
    counts["push_refused"] += static_cast<std::size_t>(was_refused(push));
    counts["push_unanswered"] += static_cast<std::size_t>(!push.answer);
  }
  return counts;
}

} // namespace cafnode::chaos
