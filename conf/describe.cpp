#include "conf/egress_keys.hpp"
#include "conf/hedge_keys.hpp"
#include "conf/scalar.hpp"
#include "conf/schema.hpp"
#include "conf/supervisor_keys.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <type_traits>

namespace cafnode::conf {

namespace {

std::string quoted(const std::string& text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\')
      out += '\\';
    out += c;
  }
  return out + '"';
}

/// Words that YAML reads as itself stay bare; anything else is quoted.
std::string write_text(const std::string& text) {
  const bool bare = !text.empty() &&
                    text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._/-") ==
                        std::string::npos &&
                    text.front() != '-' && text != "null" && text != "Null" && text != "NULL";
  return bare ? text : quoted(text);
}

std::string write_reference(const secret_reference& reference) {
  if (reference.from == secret_origin::none)
    return "none";
  const auto* where = reference.from == secret_origin::file ? "path" : "name";
  return fmt::format("{{from: {}, {}: {}}}", word_of(reference.from), where, write_text(reference.name));
}

std::string write_list(const std::vector<std::string>& items) {
  std::vector<std::string> out;
  for (const auto& item : items)
    out.push_back(write_text(item));
  return fmt::format("[{}]", fmt::join(out, ", "));
}

struct value_writer {
  std::string operator()(const bool* value) const { return *value ? "true" : "false"; }

  std::string operator()(const std::string* value) const { return write_text(*value); }

  std::string operator()(const std::chrono::milliseconds* value) const { return write_duration(*value); }

  std::string operator()(size_field value) const { return write_size(*value.bytes); }

  std::string operator()(const std::vector<std::string>* value) const { return write_list(*value); }

  std::string operator()(const std::vector<hedge_rule>* value) const { return write_hedges(*value); }

  std::string operator()(const std::vector<supervisor_rule>* value) const { return write_supervisor_rules(*value); }

  std::string operator()(const secret_reference* value) const { return write_reference(*value); }

  std::string operator()(endpoint_field value) const {
    const auto set = std::ranges::find(*value.hosts, value.name, &host_override::name);
    if (set == value.hosts->end())
      return "none";
    const auto host = set->host.find(':') == std::string::npos ? set->host : "[" + set->host + "]";
    return write_text(set->port == 0 ? host : fmt::format("{}:{}", host, set->port));
  }

  std::string operator()(const text_source* value) const {
    return value->literal.empty() ? write_reference(value->reference) : write_text(value->literal);
  }

  template<class Value>
  std::string operator()(const Value* value) const {
    if constexpr (std::is_enum_v<Value>)
      return std::string{word_of(*value)};
    else
      return std::to_string(*value);
  }
};

/// The words of the choice that `key` holds.
std::vector<std::string_view> words_of_key(const key& key, const scopes& objects) {
  return std::visit(
      [](auto target) -> std::vector<std::string_view> {
        if constexpr (std::is_pointer_v<decltype(target)>)
          if constexpr (std::is_enum_v<std::remove_pointer_t<decltype(target)>>)
            return words_of(*target);
        return {};
      },
      key.at(objects));
}

struct blank_objects {
  node_config node;
  exchange_config exchange;
  connection_config connection;
  proxy_group_config group;
  scopes all{&node, &exchange, &connection, &group.defaults, &group};
};

std::string default_of(const key& key, const scopes& objects) {
  if (!key.default_note.empty())
    return std::string{key.default_note};
  return key.required ? "required" : "`" + write_value(key.at(objects)) + "`";
}

/// What a change takes, and who else than operators it takes.
std::string change_of(const key& key) {
  return fmt::format("{}{}", to_string(key.effect), key.pusher == pushed_by::owner ? ", owner" : "");
}

constexpr std::array<std::string_view, 5> scope_titles{
    "## The node\n", "## Each entry of `exchanges`\n",
    "## Each entry of `connections` of an exchange\n\nAn exchange without any gets `NAME-probe`, which has no login "
    "and "
    "only measures the latency.\n",
    "## Each entry of `egress.proxies`\n\n`url: TYPE://HOST:PORT`, or an entry that is only this URL, stands for three "
    "keys. A password may be written out only\nin a private `egress.file` or list; see "
    "[Proxies](../guides/egress.md).\n",
    "## Each entry of `egress.groups`\n\nA group also takes a proxy's `type`, and its keys from `source_address` on, "
    "as defaults for its list.\n"};

/// Each is a whole configuration, but for its first two lines and perhaps its exchanges.
constexpr std::array<std::string_view, 5> scope_examples{
    R"(node: {name: tokyo-1, region: tokyo}
control:
  health: {port: 7602}    # the key control.health.port
log: {level: info, format: json}
)",
    R"(exchanges:
  - name: deribit
    venue: deribit
    url: wss://test.deribit.com/ws/api/v2
    auth:
      client_id: {from: file, path: /etc/caf-node/deribit.id}
      client_secret: {from: file, path: /etc/caf-node/deribit.secret}
    rate:
      matching: {per_second: 20, burst: 50}
)",
    R"(exchanges:
  - name: deribit
    venue: deribit
    url: wss://test.deribit.com/ws/api/v2
    connections:
      - name: prices
        auth: {method: none}
        channels: [ticker.BTC-PERPETUAL.100ms]
)",
    R"(egress:
  proxies:
    - id: line-1
      url: socks5://10.0.0.5:1080
      username: trader
      password: {from: env, name: PROXY_PASSWORD}
)",
    R"(egress:
  groups:
    - {name: feeds, size: 4, command: /usr/local/bin/list-proxies}
)"};

constexpr std::string_view preamble =
    R"(# Configuration

`caf-node --config FILE` reads one YAML or JSON file in UTF-8. It begins with `apiVersion: caf-node/v1` and
`kind: Node`; [conf/node.yaml](../../conf/node.yaml) is a complete example. Flags override variables, variables override
the file, and the file overrides the defaults. All errors are reported at once, each with its line.

| command | what it does |
|---|---|
| `caf-node --check-config` | checks the file, with this node's flags and variables |
| `caf-node --print-config --show-origin` | prints the configuration in force, and where each value came from |
| `cafctl config validate FILE` | checks a file alone; needs no node |
| `cafctl config apply FILE` | applies a file to a running node; SIGHUP reloads the node's own |
| `cafctl config schema` | prints this page as JSON Schema (draft-07) |

For completion in an editor, begin the file with `# yaml-language-server: $schema=PATH`. The schema has `x-effect` and
`x-pushed-by` for the column "change". It wants choices in lower case and numbers without quotes, and does not check
the ranges of durations and sizes or conflicts between keys.

## Values

Any value may be in quotes. Flags and variables take the same forms.

| kind | accepted | rejected |
|---|---|---|
| duration | `250ms`, `500MS`, `1.5s`, `10 s`, `1m30s`, `2h`, `5 minutes`, `0` | `10` (no unit), `0.5ms` |
| size | `64KiB`, `1.5 MiB`, `4Mi`, `100B` | `4MB`, `64K` (1000 or 1024?) |
| whole number | `1000`, `1_000`, `10.` | `1,000`, `1.000`, `010` (octal?) |
| true or false | `true`, `False`, `TRUE` | `yes`, `on`, `1` |
| one word | any case: `info`, `INFO` | |
| name | letters, digits and `-`; `TOKYO` is stored as `tokyo` | `_`, `.`, more than 32 characters |
| host | `test.deribit.com`, `10.0.0.7`, `::1` | `host:443` (the port has its own key) |

An exchange's `url` is either a section or one text: `url: wss://test.deribit.com/ws/api/v2`. The port defaults to 443,
or 80 with `ws://`. Beside that form, write the other keys as in `url.ca_file: FILE`.

Anchors, aliases, tags, tabs in the indentation, control characters, and duplicate or unknown keys are rejected.

## Secrets

Secrets are never written in the file. `{from: env, name: VARIABLE}` or `{from: file, path: FILE}` says where one is.
Such a file must not be writable by its group or accessible to others (mode 0600 or 0640). A byte order mark and blanks
around a secret or token are ignored. At Binance, `client_secret` may be an Ed25519 private key in PEM.

## Variables

Each key of the node but `supervisors` has a variable: `CAF_NODE_` and its path in upper case with `_` for `.`, without
a leading `node.`
(`CAF_NODE_REGION`, `CAF_NODE_LOG_LEVEL`). An empty variable counts as unset. An unknown `CAF_NODE_*` gives a warning
with the nearest name. These are read too; a key's own variable overrides them:

| variable | sets |
|---|---|
| `CAF_NODE_CONFIG` | `--config` |
| `CAF_NODE_STATE` | `--state`; overrides systemd's `STATE_DIRECTORY` |
| `NODE_REGION` | `node.region` |
| `NODE_ADDRESS` | `cluster.address`; as `ADDRESS:PORT` also `cluster.port` |
| `PROXY_CONFIG_FILE` | `egress.file` |
| `HEARTBEAT_INTERVAL_MS` | `cluster.heartbeat.interval`, in milliseconds |
| `HEARTBEAT_TIMEOUT_MS` | `cluster.heartbeat.timeout`, in milliseconds |

## Changing a running node

| change | effect |
|---|---|
| `live` | applies at once; no socket is touched |
| `restart_child` | restarts the affected connections |
| `restart_node` | applies at the node's next start |
| `owner` | is accepted only over the unix socket (from the node's user or root) or on SIGHUP, never over TCP |

`owner` marks the keys that decide where secrets are read, where they are sent, and who may do what. Adding an exchange,
a proxy, or a connection with its own `auth` or `egress`, is restricted in the same way.
)";

} // namespace

std::string write_value(const field& value) {
  return std::visit([](auto target) { return value_writer{}(target); }, value);
}

std::string_view describe_form(value_form form) noexcept {
  constexpr std::array<std::string_view, 16> names{"true or false",
                                                   "a whole number",
                                                   "a duration",
                                                   "a size",
                                                   "a text",
                                                   "a name",
                                                   "a host",
                                                   "one word",
                                                   "a list",
                                                   "a reference",
                                                   "a text or a reference",
                                                   "a place",
                                                   "an id",
                                                   "a host",
                                                   "a list",
                                                   "a map"};
  return names[static_cast<std::size_t>(form)];
}

std::string describe_range(const key& key) {
  blank_objects blank;
  switch (key.form) {
  case value_form::boolean:
    return "true or false";
  case value_form::integer:
    return key.high == INT64_MAX ? fmt::format("{} or more", key.low) : fmt::format("{} to {}", key.low, key.high);
  case value_form::duration:
    return fmt::format("{} to {}", write_duration(std::chrono::milliseconds{key.low}),
                       write_duration(std::chrono::milliseconds{key.high}));
  case value_form::size:
    return fmt::format("{} to {}", write_size(static_cast<std::uint64_t>(key.low)),
                       write_size(static_cast<std::uint64_t>(key.high)));
  case value_form::name:
    return "1 to 32 of a-z, 0-9 and -";
  case value_form::id:
    return "1 to 64 letters, digits and . _ -";
  case value_form::host:
    return key.path == "cluster.address" ? "an IP address" : "a host name or an address";
  case value_form::endpoint:
    return "HOST or HOST:PORT";
  case value_form::location:
    return "a city, a cloud region, or latitude and longitude";
  case value_form::choice:
    return fmt::format("one of {}", fmt::join(words_of_key(key, blank.all), ", "));
  case value_form::text_list:
  case value_form::hedge_list:
  case value_form::supervisor_map:
    return fmt::format("up to {} entries", key.high);
  case value_form::secret:
    return "{from: env, name: VARIABLE} or {from: file, path: FILE}";
  default:
    return fmt::format("{} to {} bytes on one line", key.low, key.high);
  }
}

std::string schema_to_markdown() {
  blank_objects blank;
  std::string out{preamble};
  auto last = scope::node;
  for (const auto& key : schema()) {
    if (is_proxy_default(key))
      continue;
    if (&key == schema().data() || key.in != last) {
      const auto section = static_cast<std::size_t>(key.in);
      out += fmt::format("\n{}\n```yaml\n{}```\n\n", scope_titles[section], scope_examples[section]);
      out += "| key | is | range | default | change | meaning |\n|---|---|---|---|---|---|\n";
      last = key.in;
    }
    out += fmt::format("| `{}` | {} | {} | {} | {} | {} |\n", key.path, describe_form(key.form), describe_range(key),
                       default_of(key, blank.all), change_of(key), key.doc);
  }
  return out;
}

} // namespace cafnode::conf
