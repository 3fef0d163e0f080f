// The hosts file and the search list, as glibc has them.
#include "runtime/net/name_lookup.hpp"
#include "runtime/net/resolver_config.hpp"
#include "tests/support/name_stub.hpp"
#include "tests/support/net_probe.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

#include <map>
#include <sstream>

using namespace cafnode;
using namespace cafnode::test;
using namespace std::chrono_literals;

namespace {

using text_list = std::vector<std::string>;

net::resolver_config config_from(const std::string& text, const net::resolver_environment& environment = {}) {
  std::istringstream file{text};
  return net::read_resolver_config(file, environment);
}

/// The addresses between spaces, or the fault.
std::string resolved(const std::string& host, const std::string& servers, const std::string& resolv_conf,
                     const std::string& hosts = {}) {
  const scratch_tree files;
  files.put("/hosts", hosts);
  files.put("/resolv.conf", resolv_conf);
  boost::asio::io_context io;
  std::optional<net::name_lookup::outcome> answer;
  const auto lookup =
      net::name_lookup::start(io, {host, servers, files.root() + "/hosts", files.root() + "/resolv.conf"},
                              [&answer](const auto& outcome) { answer = outcome; });
  REQUIRE(run_until(io, [&answer] { return answer.has_value(); }));
  if (!*answer)
    return answer->fault();
  std::string text;
  for (const auto& each : answer->value())
    text.append(text.empty() ? "" : " ").append(each.to_string());
  return text;
}

/// Keys are "A name" and "AAAA name"; what is not there does not exist.
name_stub::script zone(std::map<std::string, std::optional<name_reply>> records) {
  return [records = std::move(records)](const std::string& name, bool six) -> std::optional<name_reply> {
    if (const auto found = records.find((six ? "AAAA " : "A ") + name); found != records.end())
      return found->second;
    return name_reply{{}, 0ms, records.contains((six ? "A " : "AAAA ") + name) ? 0 : 3};
  };
}

name_reply record_of(const std::string& address, std::chrono::milliseconds after = 0ms) {
  return {{address}, after, 0};
}

} // namespace

TEST_CASE("resolv.conf is read with glibc's rules") {
  const auto config =
      config_from("nameserver 192.0.2.1\nnameserver ::1 # local\nnameserver nonsense\n; search no\n"
                  "domain old.test\nsearch a.test b.test\noptions ndots:99 timeout:0 attempts:3 edns0\n");
  CHECK(config.servers == text_list{"192.0.2.1:53", "[::1]:53"});
  CHECK(config.search == text_list{"a.test", "b.test"});
  CHECK(config.ndots == 15);
  CHECK(config.timeout == 1s);
  CHECK(config.attempts == 3);
  CHECK(config_from("search a.test\n", {"c.test d.test", "", ""}).search == text_list{"c.test", "d.test"});
  CHECK(config_from("options ndots:5\n", {"", "ndots:2", ""}).ndots == 2);
  CHECK(config_from("", {"", "", "box.own.test"}).search == text_list{"own.test"});
}

TEST_CASE("ndots says whether a name is asked for as it stands first or last") {
  const auto config = config_from("search a.test b.test. a.test\noptions ndots:2\n");
  CHECK(net::search_names(config, "x.y") == text_list{"x.y.a.test.", "x.y.b.test.", "x.y."});
  CHECK(net::search_names(config, "x.y.z") == text_list{"x.y.z.", "x.y.z.a.test.", "x.y.z.b.test."});
  CHECK(net::search_names(config, "x.") == text_list{"x."});
  CHECK(net::search_names(config_from("search .\n"), "x") == text_list{"x."});
}

TEST_CASE("a name in the hosts file has the addresses of that file alone") {
  const name_stub stub{zone({{"A ex.test", record_of("192.0.2.9")}, {"AAAA ex.test", record_of("2001:db8::9")}})};
  CHECK(resolved("ex.test", stub.servers(), "", "192.0.2.1 other EX.test\n192.0.2.2 ex.test # ours\n") ==
        "192.0.2.1 192.0.2.2");
  CHECK(resolved("ex.test", stub.servers(), "", "2001:db8::1 ex.test\n") == "2001:db8::1");
  CHECK(stub.questions() == 0);
  CHECK(resolved("ex.test", stub.servers(), "", "192.0.2.1 ex.test.org # ex.test\n").ends_with("192.0.2.9"));
}

TEST_CASE("both families come from the first name of the search list that has an address") {
  const name_stub stub{zone({{"A four.a.test", record_of("192.0.2.1")},
                             {"AAAA four.b.test", record_of("2001:db8::2")},
                             {"AAAA six.a.test", record_of("2001:db8::1", 150ms)},
                             {"A six.b.test", record_of("192.0.2.2")}})};
  CHECK(resolved("four", stub.servers(), "search a.test b.test\n") == "192.0.2.1");
  CHECK(stub.questions() == 2);
  CHECK(resolved("six", stub.servers(), "search a.test b.test\n") == "2001:db8::1");
}

TEST_CASE("the search goes on past a domain that fails") {
  std::optional<name_reply> four = name_reply{{}, 0ms, 2};
  auto six = four;
  SUBCASE("with SERVFAIL") {}
  SUBCASE("by denying the name, and saying nothing of IPv6") {
    four->code = 3;
    six.reset();
  }
  SUBCASE("by silence") {
    four = six = std::nullopt;
  }
  const name_stub stub{zone({{"A x.y.a.test", four}, {"AAAA x.y.a.test", six}, {"A x.y", record_of("192.0.2.1")}})};
  CHECK(resolved("x.y", stub.servers(), "search a.test b.test\noptions ndots:5 timeout:1 attempts:1\n") == "192.0.2.1");
}

TEST_CASE("a silent first server is waited for once, and not with each domain") {
  const name_stub silent{[](const std::string&, bool) { return std::optional<name_reply>{}; }};
  const name_stub well{zone({{"A x.c.test", record_of("192.0.2.1")}})};
  const auto servers = silent.servers() + "," + well.servers();
  const auto begun = std::chrono::steady_clock::now();
  CHECK(resolved("x", servers, "search a.test b.test d.test e.test c.test\noptions timeout:1\n") == "192.0.2.1");
  CHECK(std::chrono::steady_clock::now() - begun < 4s);
}
