#include "conf/cluster_document.hpp"
#include "conf/egress_source.hpp"
#include "conf/fingerprint.hpp"
#include "conf/variables.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode::conf;

namespace {

std::string egress_text(std::string_view egress, std::string_view of_exchange = "", std::string_view of_entry = "",
                        std::string_view kind = "Node") {
  return fmt::format("apiVersion: caf-node/v1\nkind: {}\negress: {}\nexchanges: [{{name: x, venue: deribit, "
                     "url: 'wss://ex.test', auth: {{method: none}}, connections: [{{name: c, {}}}], {}}}]\n",
                     kind, egress, of_entry, of_exchange);
}

loaded with_egress(std::string_view egress, std::string_view of_exchange = "", std::string_view of_entry = "") {
  return load_text("f.yaml", egress_text(egress, of_exchange, of_entry));
}

proxy_config only_proxy(std::string_view entry) {
  const auto read = with_egress(fmt::format("{{proxies: [{}]}}", entry));
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  REQUIRE(read.config.egress.proxies.size() == 1);
  return read.config.egress.proxies[0];
}

std::string only_message(const loaded& read) {
  REQUIRE_MESSAGE(read.faults.size() == 1, format_faults(read.faults));
  return read.faults[0].message;
}

} // namespace

SCENARIO("every key of a proxy and a group is read, and prints as what loads again") {
  const auto read = with_egress(R"({share_percent: 25, rotate_every: 0, proxies: [
    {id: Eu_1.a, group: eu, type: https, host: p.test, port: 8443, address: 192.0.2.1, source_address: '::1',
     ca_file: /ca, username: me, password: {from: env, name: PW}, max_rate_limit_per_second: 3, role: backup,
     residential: true, regions: [TOKYO]}, {type: direct, source_address: 127.0.0.2}],
    groups: [{name: res, size: 2, command: 'cat "a b"', refresh_every: 5s, type: http, user: {from: env, name: U}}]})",
                                "egress: eu, rate: {address: {connections: 40, burst: 50}}", "egress: res");
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  const auto& egress = read.config.egress;
  const auto& proxy = egress.proxies.at(0);
  CHECK(std::tuple{proxy.id, proxy.group, proxy.host, proxy.port, proxy.ca_file, proxy.username.literal} ==
        std::tuple{"Eu_1.a", "eu", "p.test", 8443, "/ca", "me"});
  CHECK(std::tuple{proxy.type, proxy.role, proxy.residential, proxy.max_rate_limit_per_second} ==
        std::tuple{proxy_type::https, proxy_role::backup, true, 3U});
  CHECK(proxy.password == secret_reference{secret_origin::env, "PW"});
  CHECK(proxy.regions == std::vector<std::string>{"tokyo"});
  CHECK(outgoing_address(proxy) == "192.0.2.1");
  CHECK(outgoing_address(egress.proxies.at(1)) == "127.0.0.2");
  CHECK(egress.groups.at(0).defaults.type == proxy_type::http);
  CHECK(egress.groups.at(0).defaults.group == "res");
  CHECK(read.config.exchanges.at(0).rate.address_connections == 40);
  const auto again = load_text("printed.yaml", print_config(read, true));
  REQUIRE_MESSAGE(again.faults.empty(), format_faults(again.faults));
  CHECK(diff(read.config, again.config).empty());
}

SCENARIO("a proxy is taken in the spellings that people use") {
  CHECK(only_proxy("'SOCKS5H://p.test'").port == 1080);
  CHECK(only_proxy("{url: 'https://p.test/'}").port == 443);
  CHECK(only_proxy("{url: 'http://[::1]:3128', type: HTTP}").host == "::1");
  CHECK(only_proxy("{url: 'p.test:1', protocol: http}").type == proxy_type::http);
  CHECK(only_proxy("{url: 'http://a%40b@p.test:1'}").username.literal == "a@b");
  CHECK(only_proxy("{name: one, url: 'http://p.test'}").id == "one");
  CHECK(only_proxy("{id: 7, name: My proxy, url: 'http://p.test'}").id == "7");
  CHECK(only_proxy("{url: 'http://p.test', region: Tokyo}").regions == std::vector<std::string>{"tokyo"});
  CHECK(only_proxy("{url: 'http://p.test', type: residential}").residential);
  for (const auto* backup : {"primary: false", "is_primary: False", "backup: true", "role: BACKUP"})
    CHECK(only_proxy(fmt::format("{{url: 'http://p.test', {}}}", backup)).role == proxy_role::backup);
  CHECK(only_proxy("{url: 'http://p.test', backup: false}").role == proxy_role::primary);
}

SCENARIO("the node's own file takes no password of a proxy, and no fault shows one") {
  for (const auto* entry : {"{url: 'http://u:hunter2@p:1'}", "http://u:hunter2@p:1", "p:1:u:hunter2",
                            "{type: http, host: p, port: 1, user: u, password: hunter2}", "{url: ftp://u:hunter2@p}",
                            "{type: http, host: p:1:u:hunter2}", "{type: http, host: p, port: 1, user: u:hunter2}",
                            "{url: http://u:a,hunter2@p:1}", "{url: http://u:hunter2}", "{id: p:1:u:hunter2}",
                            "{type: http, host: p, port: 1, passwd: hunter2}", "[u:hunter2@p:1]"}) {
    CAPTURE(entry);
    const auto read = with_egress(fmt::format("{{proxies: [{}]}}", entry));
    CHECK_FALSE(read.usable());
    CHECK((format_faults(read.faults) + faults_to_json(read.faults)).find("hunter2") == std::string::npos);
  }
}

SCENARIO("an id is unique, in whichever way the list is written") {
  const auto text =
      egress_text("{proxies: [{id: a, url: 'http://a'}]}") + "egress.proxies: [{id: a, url: 'http://b'}]\n";
  CHECK(only_message(load_text("f.yaml", text)) == "a second proxy has the id 'a'");
}

SCENARIO("a connection uses its own group, else its exchange's, else the default one if there can be one") {
  egress_config section;
  CHECK(egress_group(section, "") == "");
  CHECK(egress_group(section, "eu") == "eu");
  CHECK(egress_group(section, "eu", "none") == "");
  CHECK(egress_group(section, "none", "us") == "us");
  section.file = "/missing";
  CHECK(egress_group(section, "") == "default");
  CHECK(egress_group(section, "none") == "");
}

SCENARIO("a group that is named must exist, unless a file of proxies may hold it") {
  auto read = with_egress("{}", "egress: eu");
  CHECK(only_message(read) == "exchanges.x.egress: the group 'eu' has no proxy and no list");
  CHECK_FALSE(read.usable());
  apply_overrides(read, short_variables([](std::string_view name) { return name == "PROXY_CONFIG_FILE" ? "/p" : ""; }));
  CHECK(read.config.egress.file == "/p");
  CHECK(read.faults.empty());
  CHECK(with_egress("{file: /p}", "egress: eu").faults.empty());
}

SCENARIO("the share must leave a socket, and a group that is too small or not used is warned of") {
  const auto* two = "{proxies: ['http://a', 'http://b', 'socks5://b']}";
  CHECK(with_egress(two, "", "count: 12").faults.empty());
  CHECK(only_message(with_egress(two, "", "count: 13")).find("13 connections do not fit the 12 sockets") !=
        std::string::npos);
  CHECK(with_egress(two, "", "count: 13").usable());
  CHECK(only_message(with_egress(two, "rate: {address: {connections: 4}}")).ends_with("less than one socket"));
  CHECK(
      only_message(with_egress("{proxies: [{url: 'http://a', group: eu}]}")).starts_with("exchanges.x dials directly"));
  const auto* listed = "{groups: [{name: default, file: f}]}";
  CHECK(with_egress(listed, "", "count: 40").faults.empty());
  CHECK(only_message(with_egress(listed, "egress: none", "count: 40")).find("HTTP 429") != std::string::npos);
}

SCENARIO("changes of proxies are live changes of the node, and only its owner may push them") {
  const auto before = with_egress("{proxies: [{id: a, url: 'http://a'}, {id: b, url: 'http://b'}]}").config;
  const auto after = with_egress("{proxies: [{id: a, url: 'http://a:81'}], groups: [{name: g, file: f}]}").config;
  std::vector<std::string> lines;
  for (const auto& each : diff(before, after)) {
    CHECK(each.exchange.empty());
    CHECK(each.pusher == pushed_by::owner);
    lines.push_back(format_change(each));
  }
  CHECK(lines == std::vector<std::string>{"~ egress.proxies.a.port: 80 -> 81 (live)", "- egress.proxies.b (live)",
                                          "+ egress.groups.g (live)"});
  auto more = before;
  more.exchanges[0].connections.emplace_back().name = "d";
  CHECK_FALSE(first_for_owner(before, more));
  more.exchanges[0].connections.back().egress = no_egress;
  CHECK(first_for_owner(before, more));
}

SCENARIO("the sections of a cluster merge proxies by id, and a document without any leaves the host's") {
  const auto host = with_egress("{proxies: [{id: own, group: eu, url: 'http://own'}]}", "egress: eu");
  const cluster_document without{"c.yaml", egress_text("{share_percent: 10}", "egress: eu", "", "Cluster")};
  CHECK(without.check().empty());
  CHECK(without.compose(host, {}).config.egress.proxies.at(0).id == "own");
  CHECK(without.compose(host, {}).config.egress.share_percent == 10);
  const cluster_document with{
      "c.yaml", egress_text("{proxies: [{id: a, url: 'http://a'}]}", "", "", "Cluster") +
                    "regions: {tokyo: {egress: {proxies: [{id: a, role: backup}, {id: b, url: 'http://b'}]}}}\n"};
  REQUIRE_MESSAGE(with.check().empty(), format_faults(with.check()));
  CHECK(with.compose(host, {"n", "paris"}).config.egress.proxies.size() == 1);
  const auto in_tokyo = with.compose(host, {"n", "tokyo"}).config.egress.proxies;
  REQUIRE(in_tokyo.size() == 2);
  CHECK(std::tuple{in_tokyo[0].host, in_tokyo[0].role, in_tokyo[1].id} == std::tuple{"a", proxy_role::backup, "b"});
  CHECK(first_for_owner(without, with));
}

SCENARIO("a connection's group of proxies is a part of its fingerprint") {
  auto connection = built_in_config().exchanges[0].connections[0];
  const auto without_egress = fingerprint(connection, apply_effect::live);
  connection.egress = "eu";
  CHECK(fingerprint(connection, apply_effect::live) != without_egress);
}
