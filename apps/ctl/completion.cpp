#include "apps/ctl/completion.hpp"

#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::ctl {

namespace {

constexpr std::size_t offers_max = 1'000;

/// The argument that is being typed; null when it is a command or an option.
const argument_word* argument_at(const completion_point& here) {
  if (here.at.pending != nullptr)
    return here.at.pending;
  const command_word& last = *here.at.path.back();
  const bool is_option = !here.at.options_ended && here.word.starts_with('-');
  if (is_option || !last.commands.empty() || here.at.positionals >= last.positionals.size())
    return nullptr;
  return &last.positionals[here.at.positionals];
}

std::vector<offer> options_of(const completion_point& here) {
  std::vector<offer> out;
  for (auto command = here.at.path.rbegin(); command != here.at.path.rend(); ++command)
    for (const argument_word& option : (*command)->options)
      for (const std::string& name : option.names)
        if (name.starts_with("--"))
          out.push_back({name, option.about});
  return out;
}

/// An offer of each row: `describe` gives its word, and what that is.
std::vector<offer> offers_in(auto rows, auto describe) {
  std::vector<offer> out;
  for (const auto row : rows)
    if (offer one = describe(row); one.word != "-" && out.size() < offers_max)
      out.push_back(std::move(one));
  return out;
}

offer offer_of(api::received_scalar word, api::received_scalar about) {
  return {text_of(word), text_of(about)};
}

std::vector<offer> connection_offers(const response<api::connection_page>& page) {
  return offers_in(page.body().connections(), [](auto each) { return offer_of(each.name(), each.phase()); });
}

std::vector<offer> node_offers(const response<api::node_list>& list) {
  return offers_in(list.body().nodes(), [](auto each) { return offer_of(each.name(), each.state()); });
}

std::vector<offer> pool_offers(const response<api::pool_list>& list) {
  return offers_in(list.body().pools(), [](auto each) { return offer_of(each.name(), each.state()); });
}

std::vector<offer> kind_offers(const response<api::event_kind_list>& list) {
  return offers_in(list.body().kinds(), [](auto each) { return offer{text_of(each), {}}; });
}

std::vector<offer> instrument_offers(const response<api::instrument_page>& page) {
  return offers_in(page.body().instruments(), [](auto each) { return offer_of(each.name(), each.kind()); });
}

std::vector<offer> paths_below(const completion_point& here, const client& node) {
  const std::string above = here.word.substr(0, here.word.rfind('/') == std::string::npos ? 0 : here.word.rfind('/'));
  const std::string part = above.empty() ? above : "&path=" + percent_encoded(above);
  const response<api::tree_page> tree = node.get(fmt::format("/api/v1/tree?limit={}{}", offers_max, part));
  return offers_in(tree.body().rows(), [](auto row) { return offer_of(row.path(), row.state()); });
}

std::vector<offer> proxies_and_groups(const completion_point& here, const client& node) {
  const response<api::egress_status> egress = node.get(fmt::format("/api/v1/egress?limit={}", offers_max));
  auto names = offers_in(egress.body().proxies(), [](auto each) { return offer_of(each.id(), each.state()); });
  if (!here.at.path.back()->name.ends_with("drain"))
    std::ranges::move(offers_in(egress.body().groups(),
                                [](auto each) {
                                  return offer{text_of(each.name()), "group"};
                                }),
                      std::back_inserter(names));
  return names;
}

} // namespace

completion_point point_of(const command_word& root, std::span<const std::string> words) {
  const std::string typed = words.empty() ? std::string{} : words.back();
  completion_point here{walk(root, words.first(words.empty() ? 0 : words.size() - 1)), typed, {}};
  const auto equals = typed.find('=');
  if (here.at.pending != nullptr || !typed.starts_with("--") || equals == std::string::npos)
    return here;
  here.head = typed.substr(0, equals + 1);
  here.word = typed.substr(equals + 1);
  here.at.pending = find_option(here.at, typed.substr(0, equals));
  return here;
}

std::vector<offer> offers_of_grammar(const completion_point& here) {
  std::vector<offer> out;
  if (!here.at.unknown_command.empty())
    return out;
  if (const argument_word* typed = argument_at(here)) {
    for (const std::string& choice : typed->choices)
      out.push_back({choice, {}});
    return out;
  }
  if (here.word.starts_with('-') && !here.at.options_ended)
    return options_of(here);
  for (const command_word& each : here.at.path.back()->commands)
    out.push_back({each.name, each.about});
  return out;
}

std::string asked_of_node(const completion_point& here) {
  constexpr std::array<std::string_view, 7> known{"PROXY", "PATH", "NAME", "CONNECTION", "ORDER", "KIND", "INSTRUMENT"};
  const argument_word* typed = argument_at(here);
  if (typed == nullptr || !typed->choices.empty() || !here.at.unknown_command.empty())
    return {};
  const std::string& name = typed->names.back();
  if (name == "--after")
    return here.at.path.back()->name == "tree" ? "PATH" : "";
  if (name == "--connection")
    return "CONNECTION";
  if (name == "--kind")
    return "KIND";
  if (name == "--instrument")
    return "INSTRUMENT";
  const std::string group = here.at.path.size() > 1 ? here.at.path[1]->name : "";
  if (name == "NODE" || name == "--node" || (name == "NAME" && group == "node"))
    return "NODE";
  if (name == "--pool" || (name == "NAME" && group == "pool"))
    return "POOL";
  return std::find(known.begin(), known.end(), name) == known.end() ? std::string{} : name;
}

bool asks_for_file(const completion_point& here) {
  const argument_word* typed = argument_at(here);
  return typed != nullptr && here.at.unknown_command.empty() &&
         (typed->names.back() == "FILE" || typed->names.back().ends_with("-file"));
}

std::vector<offer> offers_of_node(const completion_point& here, const client& node) {
  const std::string what = asked_of_node(here);
  const std::string limit = fmt::format("limit={}", offers_max);
  if (what == "PATH")
    return paths_below(here, node);
  if (what == "NAME" || what == "CONNECTION")
    return connection_offers(node.get("/api/v1/connections?" + limit));
  if (what == "NODE")
    return node_offers(node.get("/api/v1/nodes"));
  if (what == "POOL")
    return pool_offers(node.get("/api/v1/pools"));
  if (what == "PROXY")
    return proxies_and_groups(here, node);
  if (what == "KIND")
    return kind_offers(node.get("/api/v1/events/kinds"));
  if (what != "ORDER" && what != "INSTRUMENT")
    return {};
  // Orders are made for what is listed, and looked up by what there are orders for.
  if (what == "INSTRUMENT" && here.at.path.back()->name != "ls" && here.at.path.back()->name != "export")
    return instrument_offers(node.get(fmt::format("/api/v1/instruments?{}{}", limit,
                                                  here.word.empty() ? "" : "&name=" + percent_encoded(here.word))));
  const bool any = here.at.path.back()->name == "show"; // the others are about what is not over
  const response<api::order_page> page = node.get(fmt::format("/api/v1/orders?{}{}", any ? "" : "state=live&", limit));
  const auto orders = page.body().orders();
  if (what == "INSTRUMENT")
    return offers_in(orders, [](auto each) { return offer{text_of(each.instrument()), {}}; });
  auto names = offers_in(orders, [](auto each) { return offer_of(each.id(), each.instrument()); });
  for (auto& label : offers_in(orders, [](auto each) { return offer_of(each.label(), each.instrument()); }))
    names.push_back(std::move(label));
  return names;
}

std::string offer_lines(const completion_point& here, const std::vector<offer>& offers) {
  std::string out;
  std::vector<std::string_view> said;
  for (const offer& each : offers) {
    const bool is_new = std::find(said.begin(), said.end(), each.word) == said.end();
    if (!each.word.starts_with(here.word) || !is_new)
      continue;
    said.push_back(each.word);
    out += here.head + each.word + (each.about.empty() ? "" : "\t" + each.about) + "\n";
  }
  return out;
}

std::string completion_script(std::string_view shell) {
  if (shell == "bash")
    return R"(# Completion of cafctl for bash: source <(cafctl completion bash)
_cafctl() {
  local line=${COMP_LINE:0:COMP_POINT} word cut
  local -a words
  read -r -a words <<< "$line"
  [[ $line == *[[:space:]] ]] && words+=("")
  word=${words[${#words[@]}-1]}
  mapfile -t COMPREPLY < <("${words[0]}" __complete "${words[@]:1}" 2> /dev/null | cut -f 1)
  # bash itself ends words at these, and wants only what comes behind the last one.
  cut=${word%"${word##*[=:]}"}
  COMPREPLY=("${COMPREPLY[@]#"$cut"}")
}
complete -F _cafctl cafctl
)";
  if (shell == "zsh")
    return R"(#compdef cafctl
# Completion of cafctl for zsh: source <(cafctl completion zsh)
_cafctl() {
  local -a offers
  local line word
  for line in "${(@f)$("${words[1]}" __complete "${(@)words[2,CURRENT]}" 2> /dev/null)}"; do
    word=${line%%$'\t'*}
    [[ -n $word ]] || continue
    word=${word//:/\\:}
    [[ $line == *$'\t'* ]] && word+=":${line#*$'\t'}"
    offers+=("$word")
  done
  _describe -t values cafctl offers
}
# From a folder of $fpath this file is the function's body, and must complete at once.
if [[ ${funcstack[1]} == _cafctl ]]; then _cafctl "$@"; else compdef _cafctl cafctl; fi
)";
  if (shell == "fish")
    return R"(# Completion of cafctl for fish: cafctl completion fish | source
function __cafctl_offers
  set -l words (commandline -opc) (commandline -ct)
  $words[1] __complete $words[2..-1] 2> /dev/null
end
complete -c cafctl -f -a '(__cafctl_offers)'
)";
  return {};
}

} // namespace cafnode::ctl
