#include "apps/ctl/app_grammar.hpp"
#include "apps/ctl/completion.hpp"
#include "apps/ctl/last_words.hpp"
#include "apps/ctl/line.hpp"
#include "apps/ctl/output.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/terminal/screen.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <exception>
#include <functional>
#include <sstream>
#include <string_view>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

void add_globals(CLI::App& app, line& said) {
  app.add_option("--addr", said.wish.address,
                 "The node to ask: its unix socket, its name, or HOST:PORT. With a list, the first that answers. "
                 "By default the node on this machine")
      ->envname("CAF_ADDR")
      ->check([](const std::string& text) {
        const auto all = addresses_in(text);
        return all ? std::string{} : all.fault();
      });
  app.add_option("--token-file", said.wish.token_file,
                 "A file of mode 0600 with an API token; the unix socket needs none")
      ->envname("CAF_TOKEN_FILE")
      ->check(check_text);
  app.add_option("--ca-file", said.wish.ca_file, "PEM file with the authorities to trust, for https://HOST:PORT")
      ->envname("CAF_CA_FILE")
      ->check(check_text);
  app.add_option("--node", said.wish.node, "Pass the request on to this node of the cluster")
      ->envname("CAF_NODE")
      ->check(check_text);
  app.add_option("-o,--output", said.output, "table, wide (all columns, nothing cut) or json")
      ->check(CLI::IsMember({"table", "wide", "json"}))
      ->capture_default_str();
  app.add_option("--timeout", said.timeout, "How long to wait for an answer")->check(check_span)->capture_default_str();
  app.add_flag("--no-color", said.no_color, "No colours; NO_COLOR in the environment does the same");
  app.set_version_flag("--version", std::string{"cafctl "} + CAFNODE_VERSION);
}

void add_sup(CLI::App& app, line& said) {
  CLI::App* sup = add_group(app, "sup", "The supervision tree: show, restart or kill actors");
  CLI::App* tree = add(
      *sup, "tree", "Show the tree, or a part of it",
      [](const line& with) { return show_tree(with.chosen, with.tree); }, said);
  tree->add_option("PATH", said.tree.path,
                   "The part to show, such as tokyo/deribit; begin with NODE/ for another node's tree")
      ->check(check_text);
  tree->add_option("--limit", said.tree.limit, "The most rows to show; the last line says how to get more")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  tree->add_option("--after", said.tree.after, "Continue after this path")->check(check_text);
  add_watch(*tree, said);
  CLI::App* show = add(
      *sup, "show", "Show one actor's state, latest restarts and events",
      [](const line& with) { return show_path(with.chosen, with.path); }, said);
  show->add_option("PATH", said.path, "The actor's path, or its last parts, such as quotes-2/order_gate")
      ->required()
      ->check(check_text);
  add_watch(*show, said);
  CLI::App* restart = add(
      *sup, "restart", "Restart an actor; this does not count towards its supervisor's restart limit",
      [](const line& with) {
        return restart_path(with.chosen, with.path, with.renew ? "make_before_break" : "default");
      },
      said);
  restart->add_option("PATH", said.path, "The actor's path, or its last parts, such as quotes-2/order_gate")
      ->required()
      ->check(check_text);
  restart->add_flag("--make-before-break", said.renew,
                    "Start the new actor first, and stop the old actor when the new one is ready");
  CLI::App* kill = add(
      *sup, "kill", "Kill an actor, to test that its supervisor restarts it",
      [](const line& with) { return kill_path(with.chosen, with.path, with.ask, with.sure); }, said);
  kill->add_option("PATH", said.path, "The actor's path, or its last parts, such as quotes-2/order_gate")
      ->required()
      ->check(check_text);
  kill->add_flag("--asked,--ask", said.ask, "Ask the actor to stop, instead of killing it");
  kill->add_flag("-y,--yes", said.sure, "Do not ask before killing the tree's root, which ends the node");
}

void add_views(CLI::App& app, line& said) {
  CLI::App* status = add(
      app, "status", "Show the node's state; exits with 1 unless it is ok",
      [](const line& with) { return show_status(with.chosen); }, said);
  add_watch(*status, said);

  add_sup(app, said);
}

void add_connections(CLI::App& app, line& said) {
  CLI::App* conn = add_group(app, "conn", "Exchange connections");
  CLI::App* list = add(
      *conn, "ls", "List the connections of all nodes", [](const line& with) { return list_connections(with.chosen); },
      said);
  add_watch(*list, said);
  CLI::App* show = add(
      *conn, "show", "Show one connection", [](const line& with) { return show_connection(with.chosen, with.name); },
      said);
  show->add_option("NAME", said.name, "The connection")->required()->check(check_text);
  add_watch(*show, said);
  CLI::App* close = add(
      *conn, "close", "Close a connection; its supervisor then reconnects it",
      [](const line& with) { return close_connection(with.chosen, with.name); }, said);
  close->add_option("NAME", said.name, "The connection")->required()->check(check_text);
}

void add_events(CLI::App& app, line& said) {
  CLI::App* event = add_group(app, "event", "Events: what has happened on the nodes");
  CLI::App* tail = add(
      *event, "tail", "Show the latest events of all nodes",
      [](const line& with) { return tail_events(with.chosen, with.filter); }, said);
  tail->add_option("-n", said.filter.count, "How many events to show")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  tail->add_option("--since", said.filter.since,
                   "Show only this node's events after this sequence number, oldest first")
      ->check(check_sequence);
  tail->add_option("--kind", said.filter.kind, "Only this kind, for example phase_changed")->check(check_text);
  tail->add_flag("-f,--follow", said.filter.follow, "Keep printing new events");
}

void add_completion(CLI::App& app, line& said) {
  CLI::App* completion = add(
      app, "completion", "Print a shell's script for tab completion",
      [](const line& with) {
        put(completion_script(with.shell));
        return exit_code::ok;
      },
      said);
  completion->add_option("SHELL", said.shell, "For bash, load it with: source <(cafctl completion bash)")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "fish"}));
  add_offline(*completion, said); // the script is the same for all nodes
}

/// Whether JSON was asked for on a command line that could not be read.
bool wants_json(int count, char** words) {
  for (int place = 1; place < count; ++place) {
    const std::string_view word = words[place], next = place + 1 < count ? words[place + 1] : "";
    if (word == "-ojson" || word == "--output=json" || ((word == "-o" || word == "--output") && next == "json"))
      return true;
  }
  return false;
}

void settle(line& said) {
  options& chosen = said.chosen;
  chosen.timeout = parse_span(said.timeout).value_or(chosen.timeout);
  chosen.as_json = said.output == "json";
  chosen.is_terminal = is_terminal();
  chosen.how = look_of_terminal(chosen.is_terminal, said.no_color, size_of_screen().columns);
  chosen.how.wide = said.output == "wide";
  if (!said.watch.empty())
    chosen.watch = parse_span(said.watch);
}

/// What is no request of the node's user, and what only such a one can tell.
std::string wrong_together(const line& said) {
  return said.market && said.order.post_only ? "a market order trades at once: it takes no --post-only" : "";
}

/// Whether the command would change whichever node takes it, so that the next address would mean another thing.
bool changes_asked_node(const CLI::App& app, const line& said) {
  const auto is = [&app](const char* group, const char* command) {
    return app.got_subcommand(group) && app.get_subcommand(group)->got_subcommand(command);
  };
  if (is("config", "plan") || is("config", "apply") || is("config", "set") || is("config", "rollback"))
    return !said.config.cluster;
  return is("log", "recover") || is("backup", "save") ||
         ((is("sup", "kill") || is("sup", "restart")) && said.wish.node.empty());
}

node_choice choice_for(const CLI::App& app, const line& said) {
  node_choice how{said.chosen.timeout, changes_asked_node(app, said), said.chosen.watch.has_value()};
  if (said.wish.address.empty() && app.got_subcommand("sup")) // the node whose tree a bare `sup tree` shows
    how.first_only = false;
  if (!said.chosen.as_json) // then standard error holds one JSON object at most
    how.tell = [](const std::string& why) {
      base::write_error(fmt::format("cafctl: passing over {}\n", printable(why)));
    };
  return how;
}

/// A forgotten trial must not pass for the real node in an emergency. Its launcher puts this file beside each socket.
void warn_of_simulator(const CLI::App& app, const options& chosen) {
  const bool lowers_risk = app.got_subcommand("halt") || app.got_subcommand("flatten") ||
                           app.get_subcommand("order")->got_subcommand("cancel");
  const auto& socket = chosen.where.socket;
  if (lowers_risk && !chosen.as_json && !socket.empty() && ::access((socket + ".exchange").c_str(), F_OK) == 0)
    base::write_error("cafctl: note: this goes to the demo or a local trial, which trades at a simulator\n");
}

/// The value of an option that stands among the words, or in the environment.
std::string wished(const completion_point& here, const char* option, const char* variable) {
  if (const auto given = here.at.values.find(option); given != here.at.values.end())
    return given->second;
  const char* value = std::getenv(variable);
  return value == nullptr ? std::string{} : std::string{value};
}

/// What a shell may offer: never a word on standard error, and soon.
int complete(const CLI::App& app, const std::vector<std::string>& words) {
  constexpr std::chrono::milliseconds patience{400};
  const command_word root = grammar_of(app);
  const completion_point here = point_of(root, words);
  std::vector<offer> offers = asks_for_file(here) ? offers_of_files(here.word) : offers_of_grammar(here);
  if (!asked_of_node(here).empty()) {
    const node_wish wish{wished(here, "--addr", "CAF_ADDR"), wished(here, "--token-file", "CAF_TOKEN_FILE"),
                         wished(here, "--ca-file", "CAF_CA_FILE")};
    if (auto where = find(wish, {patience}))
      offers = offers_of_node(here, client{std::move(where).value(), patience});
  }
  put(offer_lines(here, offers));
  return static_cast<int>(exit_code::ok);
}

int refuse(const ctl_fault& fault, bool as_json) {
  base::write_error(fault_text(fault, as_json));
  return static_cast<int>(fault.code);
}

/// CLI11 words common slips as "--id: At Most 1 required but received 2", "--id: 1 required TEXT missing" and
/// "Exactly 1 option from [--key,--all] is required".
std::string plain_usage_error(const std::string& said) {
  if (constexpr std::string_view choice = "Exactly 1 option from ["; said.starts_with(choice)) {
    std::string text = "give exactly one of ";
    for (const char letter : said.substr(choice.size(), said.find(']') - choice.size()))
      text.append(1, letter).append(letter == ',' ? " " : "");
    return text;
  }
  const auto colon = std::min(said.find(": "), said.size());
  const auto option = said.substr(0, colon), rest = said.substr(colon);
  if (rest.starts_with(": At Most 1 required"))
    return option + " is given more than once";
  return rest.starts_with(": 1 required") && rest.ends_with(" missing") ? option + " needs a value" : said;
}

/// CLI11 takes "-0.5" for a number, and "-.5" for an option. The size of a position is the one argument with a sign.
void spell_sizes_out(std::vector<std::string>& words) {
  const auto is_command = [](const std::string& group, const std::string& command) {
    return group.starts_with("position") && command == "set";
  };
  for (auto each = std::adjacent_find(words.begin(), words.end(), is_command); each != words.end(); ++each)
    if (each->starts_with("-.") && each->size() > 2 && each->find_first_not_of("0123456789", 2) == std::string::npos)
      each->insert(1, "0");
}

int parse_and_run(CLI::App& app, line& said, int count, char** words) {
  std::vector<std::string> behind(words + 1, words + count);
  spell_sizes_out(behind);
  const bool as_json = wants_json(count, words);
  // What follows `--` is a program's own command line.
  if (const std::string empty = empty_option({behind.begin(), std::ranges::find(behind, "--")}); !empty.empty())
    return refuse({exit_code::usage, "usage", empty + " is empty", "give it a value, or leave it out"}, as_json);
  try {
    app.parse(std::vector<std::string>(behind.rbegin(), behind.rend()));
  } catch (const CLI::Success& help) {
    std::ostringstream text, unused;
    const int code = app.exit(help, text, unused);
    put(text.str());
    return code == 0 ? 0 : static_cast<int>(exit_code::failed);
  } catch (const CLI::ParseError& wrong) {
    mistake found = find_mistake(grammar_of(app), behind);
    if (found.message.empty())
      found = {plain_usage_error(wrong.what()), "cafctl --help shows what there is"};
    return refuse({exit_code::usage, "usage", found.message, found.hint}, as_json);
  }
  if (const std::string why = wrong_together(said); !why.empty())
    return refuse({exit_code::usage, "usage", why, "leave it out, or give a --price"}, as_json);
  settle(said);
  if (said.needs_node) {
    auto where = find(said.wish, choice_for(app, said));
    if (!where)
      return refuse(where.fault(), as_json);
    said.chosen.where = std::move(where).value();
    said.chosen.where.relay = said.wish.node;
    warn_of_simulator(app, said.chosen);
  }
  return static_cast<int>(said.command(said));
}

int run(int count, char** words) {
  line said;
  CLI::App app{"Talks to a running caf-node.\n\nExit codes: 0 ok, 1 failed, 2 usage, 3 unreachable, 4 not allowed, "
               "5 not found, 6 conflict, 7 timed out, 8 order left open, 78 bad configuration, 130 interrupted.",
               "cafctl"};
  app.require_subcommand(1);
  add_globals(app, said);
  add_views(app, said);
  add_ui(app, said);
  add_connections(app, said);
  add_events(app, said);
  add_orders(app, said);
  add_fills(app, said);
  add_history(app, said);
  add_positions(app, said);
  add_alarms(app, said);
  add_strategies(app, said);
  add_programs(app, said);
  add_nodes(app, said);
  add_pools(app, said);
  add_topology(app, said);
  add_egress(app, said);
  add_master(app, said);
  add_failovers(app, said);
  add_log(app, said);
  add_backup(app, said);
  add_instruments(app, said);
  add_config(app, said);
  add_tls(app, said);
  add_setup(app, said);
  add_exchange(app, said);
  add_chaos(app, said);
  add_completion(app, said);
  accept_spellings(app);
  if (count > 1 && std::string_view{words[1]} == "__complete")
    return complete(app, {words + 2, words + count});
  if (count > 1)
    return parse_and_run(app, said, count, words);
  put(app.help());
  return static_cast<int>(exit_code::ok);
}

} // namespace

} // namespace cafnode::ctl

int main(int count, char** words) {
  using namespace cafnode::ctl;
  hold_standard_descriptors();
  std::signal(SIGINT, end_interrupted);
  try {
    return run(count, words);
  } catch (const output_failed& broken) {
    return refuse({exit_code::failed, "output_failed", broken.what(), {}}, wants_json(count, words));
  } catch (const std::exception& broken) {
    cafnode::base::write_error(fmt::format("cafctl: {}\n", broken.what()));
    return static_cast<int>(exit_code::failed);
  }
}
