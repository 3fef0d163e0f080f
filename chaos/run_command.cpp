#include "chaos/run_command.hpp"

#include "chaos/remote_setup.hpp"
#include "chaos/report/run_teller.hpp"
#include "chaos/run_again.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/play.hpp"
#include "chaos/stage/audit_file.hpp"
#include "chaos/stage/machine_time.hpp"
#include "chaos/stage/own_house.hpp"
#include "chaos/stage/run_folder.hpp"
#include "chaos/stage/virtual_stage.hpp"
#include "chaos/stop_signals.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/observe/timestamp.hpp"
#include "runtime/terminal/screen.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

script_exit refuse(const std::string& why, script_exit how) {
  base::write_error(fmt::format("caf-chaos: {}\n", why));
  return how;
}

/// Those beside this one, unless said.
std::filesystem::path programs_of(const run_options& options) {
  if (!options.programs.empty())
    return options.programs;
  std::error_code bad;
  const auto file = std::filesystem::read_symlink("/proc/self/exe", bad);
  return bad ? std::filesystem::path{"."} : file.parent_path();
}

bool looks_at_metrics(const script& made) {
  return !runs_in(made, "simulation");
}

house_plan launch_plan(const run_options& options, const script& made, const std::filesystem::path& folder) {
  house_plan out{made.stage, made.seed, programs_of(options), folder};
  if (has_fault(made, "lose_names")) // an IP address would need no look-up
    out.adjust = [](conf::node_config& config) {
      for (auto& each : config.exchanges)
        each.url.host = "localhost";
    };
  return out;
}

script_exit refuse(const setup_failure& why) {
  return refuse(why.text, why.exit);
}

script_exit exit_of(const run_record& run) {
  if (times_asked_to_end() > 0)
    return script_exit::interrupted;
  if (run.verdict == run_verdict::passed)
    return script_exit::passed;
  return run.verdict == run_verdict::not_started ? script_exit::not_started : script_exit::expectation;
}

/// Tells a run to whoever sits there, as it goes.
class told_run {
public:
  explicit told_run(bool no_color)
      : size_{terminal::size_of_screen()},
        teller_{terminal::look_of_terminal(terminal::is_terminal(), no_color, size_.columns), size_.rows} {}

  void tell(const run_record& run) {
    if (size_.rows == 0 && times_asked_to_end() == 1 && !std::exchange(has_told_interrupt_, true))
      write("interrupted: healing, then waiting for the steady state; a second signal skips the wait\n");
    write(teller_.tell(run));
  }

  void end(const run_record& run) { write(teller_.end(run)); }

  /// Why not all of it could be written; empty: it was.
  [[nodiscard]] const std::string& trouble() const noexcept { return trouble_; }

private:
  /// A run goes on when nobody hears of it: what is broken has to heal.
  void write(const std::string& text) {
    if (!text.empty() && trouble_.empty())
      trouble_ = base::write_output(text);
  }

  terminal::screen_size size_;
  run_teller teller_;
  std::string trouble_;
  bool has_told_interrupt_ = false;
};

run_record record_for(const run_options& options, const script& made) {
  run_record record;
  record.version = CAFNODE_VERSION;
  record.began = observe::to_rfc3339(machine_wall());
  record.script = made.text;
  record.replay = command_again(options, made.seed);
  return record;
}

/// What must not be lost or missing, said before anything is broken; empty: all is well.
std::string why_not(const run_options& options) {
  if (options.is_remote() && options.world == "simulation")
    return "a running cluster is no simulation: leave out --world";
  if (const auto why = options.audit.empty() ? std::string{} : why_no_audit_of(options.exchange, options.audit);
      !why.empty())
    return fmt::format("--audit {}: {}", options.audit, why);
  return why_not(options.files, options.script);
}

/// A run that passes has shown nothing about the requests that reached no node.
void note_unanswered(run_record& record, std::size_t count) {
  if (count == 0)
    return;
  const auto text = fmt::format("{} request{} of the workload got no answer", count, count == 1 ? "" : "s");
  record.workload.push_back(text);
  for (auto& check : record.checks)
    if (check.phase == run_phase::rest && check.id == "orders" && check.found.empty())
      check.found = text;
}

/// The last line of an aborted run says what may still be broken.
void note_unhealed(run_record& record) {
  for (const auto& fault : record.faults)
    if (record.verdict == run_verdict::aborted && !fault.trouble.empty() && !fault.hits.empty())
      record.why += fmt::format("; {} was not healed: {}", fault.what.type, fault.trouble);
}

/// `audience` is null, or the stage again: its nodes show the run.
script_exit run_on(stage& on, const script& made, const run_options& options, remote_stage* audience = nullptr) {
  auto record = record_for(options, made);
  told_run told{options.no_color};
  play_options how;
  auto hold = hold_state::held;
  how.is_interrupted = [&hold, audience] {
    hold = audience != nullptr ? audience->hold() : hold;
    return hold != hold_state::held || times_asked_to_end() > 0;
  };
  how.is_hurried = [] { return times_asked_to_end() > 1; };
  how.on_change = [&told, audience](const run_record& run) {
    told.tell(run);
    if (audience != nullptr)
      audience->report(run, false);
  };
  play(made, on, record, how);
  const bool has_lost_hold = hold != hold_state::held && record.why == "interrupted";
  if (has_lost_hold)
    record.why = hold == hold_state::revoked
                     ? "an operator ended it with `cafctl chaos heal`"
                     : "a node did not hear of the runner for 10 s, healed its faults and abandoned the run";
  if (audience != nullptr) {
    note_unhealed(record);
    note_unanswered(record, audience->unanswered());
    audience->report(record, true);
  }
  told.end(record);
  if (const auto trouble = write_reports(record, options.files); !trouble.empty())
    return refuse(trouble.substr(0, trouble.size() - 1), script_exit::failed);
  const auto ended = has_lost_hold ? script_exit::interrupted : exit_of(record);
  if (ended == script_exit::passed && !told.trouble().empty())
    return refuse("standard output: " + told.trouble(), script_exit::failed);
  return ended;
}

script_exit play_on_processes(const script& made, const run_options& options, const std::filesystem::path& folder) {
  const auto opened = remote_stage::launch(launch_plan(options, made, folder),
                                           {std::to_string(::getpid()), made.name, {}}, looks_at_metrics(made));
  if (opened && made.sweep)
    opened.value()->use_market_data();
  return opened ? run_on(*opened.value(), made, options) : refuse(setup_failure_of(opened.fault()));
}

script_exit run_on_cluster(script made, run_options options) {
  auto cluster = find_cluster(options.cluster, options.node);
  if (!cluster)
    return refuse(cluster.fault());
  const auto as_typed = options;
  find_local_simulator(cluster.value(), made, options);
  cluster.value().terms.has_exchange = !options.exchange.empty();
  if (const auto why = options.exchange.empty() ? std::nullopt : keep_to_venue(cluster.value(), made, options.cluster))
    return refuse(*why);
  const auto faults = fit_script(made, options.script, cluster.value());
  base::write_error(conf::format_faults(faults));
  if (conf::has_errors(faults))
    return script_exit::usage;
  auto wanted = remote_options_of(options, made, cluster.value());
  if (!wanted)
    return refuse(wanted.fault());
  const auto opened = remote_stage::open(std::move(wanted).value());
  if (opened && made.sweep && has_workload(made)) // only a workload has proved that the exchange is a simulator
    opened.value()->use_market_data();
  return opened ? run_on(*opened.value(), made, as_typed, opened.value().get())
                : refuse(setup_failure_of(opened.fault()));
}

/// Own processes need a folder, which tells why a run did not pass.
script_exit run_on_own_processes(const script& made, const run_options& options) {
  std::error_code bad;
  const auto where = std::filesystem::temp_directory_path(bad);
  if (bad)
    return refuse(fmt::format("TMPDIR names no folder: {}", bad.message()), script_exit::failed);
  if (const auto why = why_no_house(programs_of(options), std::filesystem::absolute(where)); !why.empty())
    return refuse(why, script_exit::failed);
  auto folder = run_folder::make(std::filesystem::absolute(where));
  if (!folder)
    return refuse(folder.fault() + "; TMPDIR names another place", script_exit::failed);
  const auto how = play_on_processes(made, options, folder.value().path());
  if (!options.keeps_files && (how == script_exit::passed || how == script_exit::interrupted))
    return how;
  folder.value().keep();
  base::write_error(fmt::format("caf-chaos: the logs and state of the processes are kept in {} for {} days\n",
                                folder.value().path().string(), run_folder::kept_days));
  return how;
}

} // namespace

script_exit run_script(const run_options& options) {
  auto made = load_script(options.script, options.world, !options.is_remote(), options.venue);
  if (!made)
    return script_exit::usage;
  if (const auto why = why_not(options); !why.empty())
    return refuse(why, script_exit::usage);
  if (options.omits_workload)
    made->workload = {};
  made->seed = options.seed.value_or(made->seed);
  if (options.lasts.count() > 0 && made->random.faults.empty())
    return refuse("--for is for scripts with random steps", script_exit::usage);
  if (options.lasts.count() > 0) {
    made->timeout += options.lasts;
    made->random.lasts = options.lasts;
  }
  heed_signals();
  if (options.is_remote())
    return run_on_cluster(std::move(*made), options);
  if (options.world != "simulation")
    return run_on_own_processes(*made, options);
  virtual_stage on{made->stage, made->seed};
  return run_on(on, *made, options);
}

} // namespace cafnode::chaos
