#include "apps/ctl/setup/cluster_layout.hpp"
#include "apps/ctl/setup/host_list.hpp"
#include "conf/loader.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::setup;

namespace {

/// The hosts, or the first fault with its place.
std::string outcome_of(host_list list) {
  if (list.faults.empty())
    list.faults = find_conflicts(list.hosts);
  if (!list.faults.empty())
    return conf::format_fault(list.faults.front());
  std::string text;
  for (const auto& host : list.hosts)
    text += host.name + "/" + host.region + "/" + endpoint(host.address, host.port) + " ";
  return text;
}

std::string file_outcome(std::string_view text) {
  return outcome_of(parse_host_file("hosts", text));
}

auto laid_out(std::string_view text, const layout_options& options = {}) {
  return add_hosts({"desk", 3, {}}, parse_host_file("hosts", text).hosts, options);
}

} // namespace

SCENARIO("a list of hosts is read as people and spreadsheets write it") {
  for (const char* text : {"a tokyo 10.0.0.7\nb paris 10.0.0.8:7701\n", "A,Tokyo,10.0.0.7\r\nB, PARIS, 10.0.0.8:7701",
                           "\xef\xbb\xbf# hosts\n\na\ttokyo\t10.0.0.7 # first\rb\xc2\xa0paris 10.0.0.8 7701\n",
                           "sep=;\n\"IP\";\"Name\";\"Region\";Port\n10.0.0.7;a;tokyo;\n;;;\n10.0.0.8;b;paris;7701\n"})
    CHECK(file_outcome(text) == "a/tokyo/10.0.0.7:7700 b/paris/10.0.0.8:7701 ");
  CHECK(file_outcome("a x FD00:0::7\nb x [fd00::8]:7701\nc x Host.Example.COM.") ==
        "a/x/[fd00::7]:7700 b/x/[fd00::8]:7701 c/x/host.example.com:7700 ");
  for (const auto& words : std::vector<std::vector<std::string>>{{"a,x,10.0.0.7", "b x 10.0.0.8"},
                                                                 {"a", "x", "10.0.0.7", "b,", "x,", "10.0.0.8"}})
    CHECK(outcome_of(parse_host_arguments(words)) == "a/x/10.0.0.7:7700 b/x/10.0.0.8:7700 ");
}

SCENARIO("a quoted note may have line breaks, and a stray quote swallows no host") {
  const std::string first = "name,region,address,notes\r\na,x,10.0.0.7,";
  CHECK(file_outcome(first + "\"rack #4,\r\n\r\nsee wiki.example.com\"\r\nb,x,10.0.0.8,\r\n") ==
        "a/x/10.0.0.7:7700 b/x/10.0.0.8:7700 ");
  CHECK(file_outcome(first + "\"two\nlines\"\nb.1,x,10.0.0.8,").starts_with("hosts:4:"));
  for (const char* rest : {"\"open\nb,x,10.0.0.8,closed\"", "\"open\nto the end"})
    CHECK(file_outcome(first + rest).starts_with("hosts:2:1: error: a quote is not closed"));
}

SCENARIO("a bad line and a duplicate are named with their place") {
  for (const auto& [line, said] :
       std::vector<std::pair<std::string, std::string>>{{"b x", "this has 2"},
                                                        {"b x 10.0.0.8 1 2", "this has 5"},
                                                        {"b.1 x 10.0.0.8", "'b.1' cannot be the name of a node"},
                                                        {"b 10.0.0.8 x", "cannot be the name of a region"},
                                                        {"b cluster 10.0.0.8", "cannot be called"},
                                                        {"b x 10.0.0.256", "not an IP address"},
                                                        {"b x 10.0.8", "not an IP address"},
                                                        {"b x 10.0.0.8/24", "not an IP address"},
                                                        {"b x $(reboot)", "not an IP address"},
                                                        {"b x 0.0.0.0", "every address"},
                                                        {"b x 10.0.0.8:65536", "not a port"},
                                                        {"b x 10.0.0.8:0", "not a port"},
                                                        {"A y 10.0.0.8", "the name a is taken, at hosts:1"},
                                                        {"b x 10.0.0.7:7700", "also the address of a (hosts:1)"},
                                                        {"b x fd00::8", "mix IPv4 and IPv6"},
                                                        {"b x localhost", "one is on loopback"}}) {
    const auto outcome = file_outcome("a x 10.0.0.7\r\n\r\n" + line);
    CHECK_MESSAGE(outcome.starts_with("hosts:3"), outcome);
    CHECK_MESSAGE(outcome.find(said) != std::string::npos, outcome);
  }
  CHECK(file_outcome("# none\n").find("lists no host") != std::string::npos);
  CHECK(file_outcome({"\xff\xfe"
                      "a\0",
                      4})
            .find("UTF-16") != std::string::npos);
  CHECK(outcome_of(parse_host_arguments({"a,x,10.0.0.7", "b"})).starts_with("host 2"));
}

SCENARIO("a title row is never a host") {
  const std::string hosts = "a,tokyo,10.0.0.7\nb,paris,10.0.0.8\n";
  for (const std::string titles : {"name,zone,ip", "Node,Location,Address", "host,site,ip", "server,region,ip",
                                   "Node Name,Cloud Region,IP Address", "Our hosts,,\n,,\nname,region,hostname"})
    CHECK_MESSAGE(file_outcome(titles + "\n" + hosts) == "a/tokyo/10.0.0.7:7700 b/paris/10.0.0.8:7700 ", titles);
  for (const auto& [titles, said] : std::vector<std::pair<std::string, std::string>>{
           {"Rechner,Standort,Adresse", "looks like a title row"},
           {"Column1,Column2,Column3", "looks like a title row"},
           {"name,rack,ip", "no column for the region"},
           {"name,region,public ip,private ip", "'public ip' and 'private ip'"}}) {
    const auto outcome = file_outcome(titles + "\n" + hosts);
    CHECK_MESSAGE((outcome.starts_with("hosts:1") && outcome.find(said) != std::string::npos), outcome);
  }
  CHECK(file_outcome("Rechner Standort Adresse\na x db1\nb x db2").starts_with("hosts:1"));
  CHECK(file_outcome("node-a site-a host-a\nnode-b site-b host-b") ==
        "node-a/site-a/host-a:7700 node-b/site-b/host-b:7700 ");
  CHECK(file_outcome("name region address\na x db\nb x 10.0.0.8") == "a/x/db:7700 b/x/10.0.0.8:7700 ");
}

SCENARIO("cells may have blanks and quotes, be empty, or hold notes") {
  for (const char* text :
       {"a,\"New York\",10.0.0.7,main box\nb,paris,10.0.0.8,7701.0,\"rack #2, \"\"old\"\"\"\n",
        "Notes;Name;Region;IP;SSH Port;Port\nfast, new;a;New York;10.0.0.7;22;\n;b;paris;10.0.0.8;22;7701\n",
        "name\tnote\tregion\tip\na\t\tnew york\t10.0.0.7\nb\tx\tparis\t10.0.0.8:7701\n",
        "a\t\tnew-york\t10.0.0.7\nb, paris 10.0.0.8 7701\n", "a \"New York\" 10.0.0.7\n'b' paris 10.0.0.8:7701\n",
        "| name | region | ip |\n|---|---|---|\n| a | New York | 10.0.0.7 |\n| b | paris | 10.0.0.8:7701 |\n"})
    CHECK(file_outcome(text) == "a/new-york/10.0.0.7:7700 b/paris/10.0.0.8:7701 ");
  CHECK(file_outcome(",tokyo,10.0.0.7").find("the name is missing") != std::string::npos);
  CHECK(file_outcome("a,,10.0.0.7").find("the region is missing") != std::string::npos);
  CHECK(file_outcome("name,region,ip\na,x,").find("the address is missing") != std::string::npos);
  CHECK(file_outcome("a,x,10.0.0.7,\"two\nlines\"").find("a quote is not closed") != std::string::npos);
  CHECK(file_outcome("a,x,10.0.0.7,note,7701").find("'note' is not a port") != std::string::npos);
}

SCENARIO("a provider's JSON is read by the titles of a table, and its other fields are ignored") {
  CHECK(file_outcome(R"({"total": 2, "instances": [
      {"id": "7f", "label": "A", "region": "eu_central", "main_ip": "10.0.0.7", "tags": ["x"], "os": {"name": "b"}},
      {"id": "80", "label": "b", "region": "New York", "main_ip": "10.0.0.8"}]})") ==
        "a/eu-central/10.0.0.7:7700 b/new-york/10.0.0.8:7700 ");
  CHECK(file_outcome("[\n{\"name\": \"a\", \"ip\": \"10.0.0.7\"}]").starts_with("hosts:2:1: error: the region is"));
}

SCENARIO("hosts and reported faults are bounded") {
  std::string hosts, junk;
  for (std::size_t number = 1; number <= hosts_max + 1; ++number)
    hosts += "n" + std::to_string(number) + " x 10.0.0." + std::to_string(number) + "\n";
  for (int line = 0; line < 1'000; ++line)
    junk += "junk\n";
  CHECK(file_outcome(hosts).find("15 nodes at most") != std::string::npos);
  CHECK(parse_host_file("hosts", junk).faults.size() == 20);
}

SCENARIO("a host's file is a valid configuration that gives the host back") {
  for (const char* text : {"true 007 10.0.0.7\nnull x b.example.com:7701", "a x fd00::7\nb x b.example.com:7701"}) {
    const auto cluster = laid_out(text).value();
    CHECK(cluster.hosts[0].listen_address == cluster.hosts[0].entry.address);
    CHECK(cluster.hosts[1].listen_address == (is_ipv6(cluster.hosts[0].entry.address) ? "::" : "0.0.0.0"));
    for (const auto& host : cluster.hosts) {
      const auto read = conf::load_text("node.yaml", node_file_text(cluster, host));
      REQUIRE_MESSAGE(read.faults.empty(), conf::format_faults(read.faults));
      CHECK(read.config.exchanges.empty());
      CHECK(read.config.cluster.seeds.find("b.example.com:7701") != std::string::npos);
      CHECK(node_file_text(cluster, layout_of(read.config, "node.yaml")) == node_file_text(cluster, host));
    }
  }
  CHECK(laid_out("a x 192.0.2.7", {"/srv/caf", true}).value().hosts[0].listen_address == "0.0.0.0");
}

SCENARIO("nodes on one machine get their own ports and need their own folders") {
  const char* shared = "a x 10.0.0.7\nb x 10.0.0.7:7602\nc x 10.0.0.8";
  CHECK(laid_out(shared).fault().find("put {node} into --install-dir") != std::string::npos);
  const auto hosts = laid_out(shared, {"/srv/{node}/"}).value().hosts;
  CHECK(hosts[1].folder == "/srv/b");
  CHECK(hosts[1].control_port == 7603);
  CHECK(hosts[1].gateway_port == 7611);
  CHECK(hosts[2].control_port == 7601);
}

SCENARIO("what a user typed stays one word in the printed commands") {
  for (const char* folder : {"relative", "/a b", "/a;b", "/a:b", "/"})
    CHECK(!laid_out("a x 10.0.0.7", {folder}));
  const auto host = laid_out("a x fd00::7").value().hosts[0];
  CHECK(deploy_commands(host, "it's $HOME") ==
        std::vector<std::string>{R"(scp 'it'\''s $HOME/archives/a.run' '[fd00::7]:')", "ssh -t fd00::7 sudo sh a.run"});
  CHECK(deploy_commands(host, "-x").front().starts_with("scp ./-x/"));
}
