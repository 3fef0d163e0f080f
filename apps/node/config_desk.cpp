#include "apps/node/config_desk.hpp"

#include "apps/node/actions.hpp"
#include "apps/node/alert_sink.hpp"
#include "apps/node/cluster_settings.hpp"
#include "apps/node/housekeeping.hpp"
#include "apps/node/own_machine.hpp"
#include "apps/node/rehearsal.hpp"
#include "apps/node/rollout_part.hpp"
#include "control/config/sqlite_config_store.hpp"
#include "control/dashboard/dashboard_inputs.hpp"
#include "control/rollout/document_file.hpp"
#include "control/telemetry/board_metrics.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/observe/metric_names.hpp"
#include "runtime/process/tell.hpp"

#include <cstdio>
#include <cstdlib>
#include <filesystem>

namespace cafnode::node {

namespace {

std::string file_name(const node_options& options) {
  return options.config_file.empty() ? "the built-in configuration" : options.config_file;
}

std::shared_ptr<control::config_store> open_store(const node_options& options, std::string& place,
                                                  std::vector<std::string>& notes) {
  auto opened = control::open_sqlite_config_store(options.state_folder);
  if (opened) {
    place = options.state_folder;
    return std::move(opened).value();
  }
  notes.push_back(opened.fault().message + (opened.fault().hint.empty() ? "" : ": " + opened.fault().hint) +
                  "; versions of the configuration are kept in memory only");
  return control::make_memory_config_store();
}

/// A push reads the same text for its plan, its change and each check for drift. This parses it once.
class parse_cache {
public:
  conf::loaded load(std::string name, std::string text) {
    if (text_ != text || (name_ != name && !loaded_.faults.empty())) { // only faults contain the name
      loaded_ = conf::load_text(name, text);
      name_ = std::move(name);
      text_ = std::move(text);
    }
    return loaded_;
  }

private:
  std::string name_;
  std::optional<std::string> text_;
  conf::loaded loaded_;
};

conf::loaded parse_host_file(const node_options& options, std::string text) {
  thread_local parse_cache cache;
  return options.config_file.empty() ? conf::load_built_in() : cache.load(options.config_file, std::move(text));
}

/// The node's file with the cluster's document over it, where the node has one. The file is read each time.
std::optional<std::string> composed_text(const node_options& options,
                                         const control::rollout::applied_document& document, std::string& why) {
  thread_local std::vector<std::string> last_inputs;
  thread_local std::string last_text;
  auto file = config_text(options, why);
  if (!file || document.hash.empty())
    return file;
  std::vector<std::string> inputs{*file, document.text, document.node, document.region};
  if (inputs == last_inputs)
    return last_text;
  auto text = control::rollout::compose_text(parse_host_file(options, *file), "the cluster's configuration", document);
  if (!text) {
    why = text.fault();
    return std::nullopt;
  }
  last_inputs = std::move(inputs);
  last_text = std::move(text).value();
  return last_text;
}

/// What the node begins with in place of its file; none: it has no document of a cluster that it can use.
std::optional<std::string> resume_document(const node_options& options, opened_config& opened,
                                           std::vector<std::string>& notes) {
  std::string note;
  auto document = control::rollout::load_document(opened.place, note);
  auto text = document.hash.empty() ? std::nullopt : composed_text(options, document, note);
  // A later version may have dropped what this one lacks, such as the file of an old key.
  const auto read = text ? read_config(options, {}, *text) : conf::loaded{};
  if (const auto lacks = !text ? std::nullopt : read.usable() ? what_lacks(read.config) : conf::sum_up(read.faults)) {
    note = "version " + std::to_string(document.number) + " of the cluster's configuration cannot run: " + *lacks +
           "; the node's own file runs until the cluster gives it one that can";
    text.reset();
  }
  if (text)
    opened.of_cluster->set_document(std::move(document));
  if (!note.empty())
    notes.push_back(std::move(note));
  return text;
}

} // namespace

std::optional<std::string> config_text(const node_options& options, std::string& why) {
  if (options.config_file.empty())
    return conf::print_config(conf::load_built_in(), false);
  auto text = conf::read_text_file(options.config_file);
  if (text)
    return std::move(text).value();
  why = options.config_file + " " + text.fault().message;
  return std::nullopt;
}

conf::loaded host_file(const node_options& options) {
  if (options.config_file.empty())
    return conf::load_built_in();
  auto text = conf::read_text_file(options.config_file);
  if (text)
    return parse_host_file(options, std::move(text).value());
  conf::loaded unreadable;
  unreadable.faults.push_back(text.fault());
  return unreadable;
}

conf::loaded read_config(const node_options& options, std::string name, std::string text) {
  thread_local parse_cache cache;
  auto read = cache.load(std::move(name), std::move(text));
  add_overrides(read, options);
  return read;
}

opened_config open_config(const node_options& options, const conf::loaded& file, const base::clock_source& clock) {
  opened_config opened;
  std::vector<std::string> notes;
  opened.store = open_store(options, opened.place, notes);
  std::string why;
  const bool is_clustered = options.insecure_dev || !file.config.cluster.identity.empty();
  if (std::error_code ignored; !is_clustered && std::filesystem::exists(options.state_folder + "/log", ignored))
    notes.push_back(
        options.state_folder +
        " holds a cluster's log, but this node is in no cluster: the cluster's halts, limits and keys do not apply");
  const auto shared = is_clustered ? resume_document(options, opened, notes) : std::nullopt;
  const auto text = shared ? *shared : config_text(options, why).value_or(conf::print_config(file, false));
  const auto begins = shared ? read_config(options, file_name(options), text) : file;
  const auto read = [&options](std::string name, std::string content) {
    return read_config(options, std::move(name), std::move(content));
  };
  const auto now = base::to_unix_ms(clock.now().wall);
  auto chosen = control::choose_start(*opened.store, begins, text, file_name(options), read, now);
  if (!chosen) {
    notes.push_back(chosen.fault() + "; versions of the configuration are kept in memory only");
    opened.store = control::make_memory_config_store();
    opened.place.clear();
    chosen = control::choose_start(*opened.store, begins, text, file_name(options), read, now);
  }
  opened.chosen = std::move(chosen).value();
  opened.for_backups->store(std::make_shared<const std::string>(control::saved_config(*opened.store)));
  opened.chosen.notes.insert(opened.chosen.notes.begin(), notes.begin(), notes.end());
  return opened;
}

control::config_outside config_outside_of(const keeper_inputs& inputs) {
  auto* host = inputs.host;
  auto* sight = inputs.sight;
  const auto* options = inputs.options;
  auto start = inputs.opened->chosen.start;
  start.read.config.name = inputs.node; // the host's, where none is configured
  control::config_outside outside;
  outside.store = inputs.opened->store;
  outside.store_place = inputs.opened->place;
  // The cluster's configuration is in the log.
  outside.forgets_pushes =
      outside.store_place.empty() && !options->insecure_dev && start.read.config.cluster.identity.empty();
  outside.find = [host, sight](const std::string& path) { return find_process(*sight->tree, host->services(), path); };
  outside.read = [options](std::string name, std::string text) {
    return read_config(*options, std::move(name), std::move(text));
  };
  const auto of_cluster = inputs.opened->of_cluster;
  outside.read_file = [options, of_cluster](std::string& why) {
    return composed_text(*options, of_cluster->document(), why);
  };
  outside.file = options->config_file;
  outside.why_not = [begun = start.read.config, options, records = inputs.records](const conf::node_config& wanted) {
    if (auto mixed = why_positions_would_mix(*records, wanted))
      return mixed;
    auto lacks = what_lacks(wanted);

    // A certificate that is being replaced just now stands in the way of no change that has nothing to do with it.
    if (auto wrong = why_no_cluster(wanted, options->insecure_dev);
        wrong && wrong != why_no_cluster(begun, options->insecure_dev))
      return wrong;
    return lacks ? lacks : why_no_start(begun, wanted);
  };
  outside.last_market = [records = inputs.records](const std::string& pool) { return noted_market_of(*records, pool); };
  outside.use = [use = inputs.use, sight, records = inputs.records,
                 alerts = std::weak_ptr{sight->alerts}](const conf::node_config& wanted) {
    note_markets(*records, wanted);
    control::renew_board_metrics(sight->metrics, sight->board, *sight->views.clock, wanted);
    observe::set_log_level(static_cast<observe::level>(wanted.log_level));
    sight->views.dashboard->sites.use(wanted);
    use(wanted);
    if (const auto sink = alerts.lock())
      sink->use(wanted.alerts);
  };
  outside.show = [host, sight, of_cluster, store = outside.store, for_backups = inputs.opened->for_backups,
                  shown = std::pair<std::uint64_t, bool>{}](std::uint64_t version, bool drifts) mutable {
    if (std::exchange(shown, {version, drifts}) != std::pair{version, drifts})
      for_backups->store(std::make_shared<const std::string>(control::saved_config(*store)));
    if (of_cluster->differs.exchange(drifts) != drifts)
      report_drift(host->system());
    sight->metrics.gauge_of(observe::metric::config_version).set(static_cast<double>(version));
    sight->metrics.gauge_of(observe::metric::config_drift).set(drifts ? 1 : 0);
  };
  if (inputs.housekeeping) {
    outside.plan_deletion = std::bind_front(&housekeeping::plan, inputs.housekeeping);
    outside.keep_history = std::bind_front(&housekeeping::use, inputs.housekeeping);
  }
  outside.is_ending = [sight] { return sight->stage->load() == control::node_stage::draining; };
  outside.tell = [sight](const control::config_news& happened) { sight->told->publish(happened); };
  return outside;
}

void reread(const caf::actor& keeper) {
  control::config_wish wish;
  wish.what = control::config_question::reread;
  wish.who = "SIGHUP";
  process::tell_anonymous(keeper, std::move(wish));
}

} // namespace cafnode::node
