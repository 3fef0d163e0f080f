#include "conf/loader.hpp"
#include "conf/variables.hpp"

#include <doctest/doctest.h>

#include <map>

using namespace cafnode::conf;
using namespace std::chrono_literals;

namespace {

loaded node_with(const std::string& lines) {
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n" + lines + "\n");
}

loaded exchange_with(const std::string& lines) {
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n  - name: X\n    venue: Deribit\n"
                             "    auth: {method: NONE}\n    connections: [{name: Alpha}]\n    " +
                                 lines + "\n");
}

/// The one error, with its hint.
std::string only_error(const loaded& read) {
  REQUIRE_MESSAGE(read.faults.size() == 1, format_faults(read.faults));
  CHECK_FALSE(read.usable());
  return read.faults[0].message + "; " + read.faults[0].hint;
}

loaded with_variables(const std::map<std::string, std::string>& variables) {
  auto read = load_built_in();
  apply_overrides(read, overrides_from_environment([&](const char* name) {
                    return variables.contains(name) ? variables.at(name).c_str() : nullptr;
                  }));
  return read;
}

} // namespace

SCENARIO("values are read in quotes and in any case, and stored in one spelling") {
  const auto read = node_with("drain_timeout: \"1m30s\"\nlog: {level: WARN}\nnode: {region: TOKYO, seed: 1_000}\n"
                              "control: {port: \"7602\"}\ncluster: {preferred: True, address: \"[::1]\"}");
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  CHECK(read.config.drain_timeout == 90s);
  CHECK(read.config.log_level == log_level::warn);
  CHECK(read.config.region == "tokyo");
  CHECK(read.config.seed == 1000);
  CHECK(read.config.control.port == 7602);
  CHECK(read.config.cluster.preferred);
  CHECK(read.config.cluster.address == "::1");
}

SCENARIO("a URL stands for host, port, path and TLS") {
  const auto url_of = [](const std::string& text) {
    const auto read = exchange_with("url: " + text);
    REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
    CHECK(read.origins.at("exchanges.x.url.host") == origin::file);
    const auto& url = read.config.exchanges[0].url;
    return url.host + " " + std::to_string(url.port) + " " + url.path + (url.tls ? " tls " : " plain ") + url.ca_file;
  };
  CHECK(url_of("wss://test.example/ws/v5?x=1") == "test.example 443 /ws/v5?x=1 tls ");
  CHECK(url_of("WSS://test.example:8443") == "test.example 8443 /ws/api/v2 tls ");
  CHECK(url_of("ws://localhost/") == "localhost 80 / plain ");
  CHECK(url_of("ws://[::1]:9443/a") == "::1 9443 /a plain ");
  CHECK(url_of("wss://h/a\n    url.ca_file: /ca.pem") == "h 443 /a tls /ca.pem");
}

SCENARIO("a URL that cannot be meant is one error, which names the cause and shows no password") {
  CHECK(only_error(exchange_with("url: https://h/a")).find("does not begin with wss://") != std::string::npos);
  CHECK(only_error(exchange_with("url: wss://h:70000/a")).find("url.port is out of range") != std::string::npos);
  CHECK(only_error(exchange_with("url: wss:///a")).find("url.host is not a host") != std::string::npos);
  CHECK(only_error(exchange_with("url: wss://h/a\n    url.port: 1")).find("also a part of") != std::string::npos);
  const auto with_password = exchange_with("url: wss://me:hunter2@h/a");
  CHECK(only_error(with_password).find("a user or a password") != std::string::npos);
  CHECK(format_faults(with_password.faults).find("hunter2") == std::string::npos);
}

SCENARIO("a port inside a host is rejected, and so is a CA file without TLS") {
  for (const std::string host : {"localhost:9443", "10.0.0.7:443", "[::1]:443"})
    CHECK(only_error(exchange_with("url: {host: '" + host + "', port: 1, tls: true}")) ==
          "exchanges.x.url.host has a port; the port belongs in url.port");
  CHECK(only_error(node_with("control: {address: '127.0.0.1:1'}")).ends_with("belongs in control.port"));
  CHECK(only_error(exchange_with("url: {host: 'wss://h', port: 1, tls: true}")).find("is a URL") != std::string::npos);
  CHECK(only_error(exchange_with("url: {host: localhost, port: 1, tls: false, ca_file: /a}")).find("without TLS") !=
        std::string::npos);
}

SCENARIO("a location is a place, or coordinates as a list or one text") {
  for (const auto* written : {"Sao Paulo", "[-23.55, -46.63]", "'23.55S, 46.63W'"})
    CHECK_MESSAGE(node_with(std::string{"node: {location: "} + written + "}").faults.empty(), written);
  CHECK(only_error(node_with("node: {location: [139.69, 35.68]}")).find("latitude comes first") != std::string::npos);
  CHECK(only_error(node_with("node: {location: {lat: 1}}")).find("[LATITUDE, LONGITUDE]") != std::string::npos);
}

SCENARIO("seeds are a list or one text") {
  CHECK(node_with("cluster: {seeds: [a:1, '[::1]:2']}").config.cluster.seeds == "a:1,[::1]:2");
  CHECK(node_with("cluster: {seeds: 'a:1,b:2'}").config.cluster.seeds == "a:1,b:2");
  CHECK(node_with("cluster: {seeds: []}").faults.empty());
  CHECK(only_error(node_with("cluster: {seeds: [{a: 1}]}")).find("a list of HOST:PORT") != std::string::npos);
}

SCENARIO("what is printed of a text with escapes loads as the same text") {
  for (const auto& [written, meant] : std::map<std::string, std::string>{
           {R"("a\_b")", "a\u00a0b"}, {R"("a\Nb")", "a\xc2\x85\x62"}, {R"("\xe9\t")", "é\t"}, {"'null'", "null"}}) {
    const auto read = node_with("alerts: {command: " + written + "}");
    CHECK(read.config.alerts.command == meant);
    CHECK(load_text("printed", print_config(read, false)).config.alerts.command == meant);
  }
  for (const std::string escape : {R"(\0)", R"(\r)", R"(\e)", R"(\x7f)"})
    CHECK(only_error(node_with("alerts: {command: \"a" + escape + "\"}")).find("control") != std::string::npos);
}

SCENARIO("old line ends are read, and what a paste leaves behind is named") {
  CHECK(
      load_text("f", "apiVersion: caf-node/v1\rkind: NODE\rexchanges: []\rdrain_timeout: 3s\r").config.drain_timeout ==
      3s);
  CHECK(only_error(load_text("f", "```yaml\nkind: Node\n```\n")).find("code fence") != std::string::npos);
  CHECK(only_error(node_with("log:\u00a0{}\nnode: {}")).find("no-break space") != std::string::npos);
}

SCENARIO("the excerpt shows a code fence or the line with a no-break space, and no secret") {
  const auto fenced = load_text("f", "```yaml\nkind: Node\n```\n");
  CHECK(fenced.faults.at(0).excerpt == "```yaml");
  CHECK(load_text("f", "```SEKRET\nkind: Node\n```\n").faults.at(0).excerpt == "```");
  const auto spaced = node_with("drain_timeout:\u00a03s\nnode: {}");
  CHECK(spaced.faults.at(0).line == 4);
  CHECK(spaced.faults.at(0).excerpt == "drain_timeout: 3s");
  CHECK(spaced.faults.at(0).caret == 15);
  CHECK(node_with("client_secret:\u00a0SEKRET\nnode: {}").faults.at(0).excerpt == "client_secret: ********");
}

SCENARIO("the short variables set region, address and the failure detector") {
  const auto read = with_variables({{"NODE_REGION", "TOKYO\r"},
                                    {"NODE_ADDRESS", "10.0.0.7:7701"},
                                    {"HEARTBEAT_INTERVAL_MS", "50"},
                                    {"HEARTBEAT_TIMEOUT_MS", "1_000"}});
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  CHECK(read.config.region == "tokyo");
  CHECK(read.config.cluster.address == "10.0.0.7");
  CHECK(read.config.cluster.port == 7701);
  CHECK(read.config.cluster.heartbeat_interval == 50ms);
  CHECK(read.config.cluster.heartbeat_timeout == 1s);
  CHECK(with_variables({{"NODE_ADDRESS", "fd00::7"}}).config.cluster.address == "fd00::7");
  const auto wrong = with_variables({{"HEARTBEAT_INTERVAL_MS", "5000"}});
  CHECK(only_error(wrong) == "cluster.heartbeat.interval is out of range; expected 0s to 100ms");
  CHECK(wrong.faults[0].file == "HEARTBEAT_INTERVAL_MS");
}

SCENARIO("a key's own variable overrides the short one, which is then not even checked") {
  const auto read = with_variables({{"NODE_REGION", "us_east"}, {"CAF_NODE_REGION", "osaka"}});
  CHECK(read.faults.empty());
  CHECK(read.config.region == "osaka");
}

SCENARIO("a variable that nothing reads is a warning with the nearest name, and without its value") {
  auto config = built_in_config();
  config.exchanges[0].auth.client_secret.name = "CAF_NODE_SECRET";
  const auto warnings =
      unknown_variables({"CAF_NODE_REGOIN=hunter2", "CAF_NODE_STATE_DIR=/a", "CAF_NODE_ZEBRA=1", "CAF_NODE_REGION=a",
                         "CAF_NODE_CONFIG=a", "CAF_NODE_SECRET=a", "CAF_NODE=a", "CAF_NODE_SERVICE_HOST=a",
                         "CAF_NODE_PORT=tcp://a:1", "CAF_NODE_PORT_7601_TCP_ADDR=a", "PATH=/bin"},
                        config);
  REQUIRE(warnings.size() == 3);
  CHECK_FALSE(has_errors(warnings));
  CHECK(warnings[0].file == "CAF_NODE_REGOIN");
  CHECK(warnings[0].hint == "did you mean CAF_NODE_REGION?");
  CHECK(warnings[1].hint == "did you mean CAF_NODE_STATE?");
  CHECK(warnings[2].hint == "docs/reference/configuration.md lists the variables");
  CHECK(format_faults(warnings).find("hunter2") == std::string::npos);
  CHECK(unknown_variables(std::vector<std::string_view>(100, "CAF_NODE_X=1"), config).size() == 20);
}
