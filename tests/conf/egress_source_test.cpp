#include "conf/egress_check.hpp"
#include "conf/egress_source.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <sys/stat.h>
#include <unistd.h>

using namespace cafnode::conf;

namespace {

class proxy_file {
public:
  explicit proxy_file(const std::string& text, mode_t mode = 0600) {
    section.file = (std::filesystem::temp_directory_path() / "cafnode_proxies_XXXXXX").string();
    const int made = ::mkstemp(section.file.data());
    REQUIRE(made >= 0);
    ::close(made);
    std::ofstream{section.file, std::ios::binary} << text;
    REQUIRE(::chmod(section.file.c_str(), mode) == 0);
  }

  proxy_file(const proxy_file&) = delete;
  proxy_file& operator=(const proxy_file&) = delete;

  ~proxy_file() { std::filesystem::remove(section.file); }

  egress_config section;
};

proxy_group_config list_group() {
  proxy_group_config group;
  group.name = "res";
  return group;
}

proxy_list listed(std::string text, const proxy_group_config& group = list_group()) {
  return parse_proxy_list("list", std::move(text), group);
}

std::string summary(const proxy_config& proxy) {
  return fmt::format("{} {} {} {} {}", word_of(proxy.type), outgoing_address(proxy), proxy.port, proxy.username.literal,
                     proxy.listed_password ? proxy.listed_password->reveal() : "-");
}

std::string summary_of_line(const std::string& line) {
  const auto list = listed(line);
  return list.faults.empty() && list.proxies.size() == 1 ? summary(list.proxies[0]) : format_faults(list.faults);
}

} // namespace

SCENARIO("a line of a list is read in each of the forms that providers use") {
  CHECK(summary_of_line("p.test:1080") == "socks5 p.test 1080  -");
  CHECK(summary_of_line("HTTP://p.test") == "http p.test 80  -");
  CHECK(summary_of_line("[::1]:1080:u:p") == "socks5 ::1 1080 u p");
  CHECK(summary_of_line("https://u:a%40b%3A%25@p.test:1/ 192.0.2.1 # note") == "https 192.0.2.1 1 u a@b:%");
  CHECK(summary_of_line("u:a@b:c%#@p.test:1") == "socks5 p.test 1 u a@b:c%#");
  CHECK(summary_of_line("john.doe:123:x@p.test:1") == "socks5 p.test 1 john.doe 123:x");
  CHECK(summary_of_line("p.test:1:u:a@b:12") == "socks5 p.test 1 u a@b:12");
  CHECK(summary_of_line("p.test:1:me@mail.test:a%40") == "socks5 p.test 1 me@mail.test a%40");
  CHECK(summary_of_line("http://p.test:1:u:p") == "http p.test 1 u p");
  CHECK(summary_of_line("direct://127.0.0.2") == "direct 127.0.0.2 0  -");
  CHECK(summary_of_line(R"([{"host": "p.test", "port": "1", "user": "u", "pass": 123, "role": null}])") ==
        "socks5 p.test 1 u 123");
  CHECK(summary_of_line("# mine\nproxies:\n- http://p.test:1\n") == "http p.test 1  -");
}

SCENARIO("the login may stand on either side of the host, and a list may be a table") {
  for (const auto* text :
       {"u:pw:p.test:1", "p.test:1@u:pw", "p.test 1 u pw", "p.test,1,u,pw", "\"p.test:1:u:pw\"",
        "Proxy list\np.test:1:u:pw", "host,port,username,password\np.test,1,u,pw",
        "sep=;\r\nCountry;Password;Login;Proxy Port;IP Address\r\n\"a;b\";pw;u;1.0;p.test\r\n;;;;\r\n",
        "proxy\tnote\tuser\tpass\np.test:1\t\tu\tpw"})
    CHECK_MESSAGE(summary_of_line(text) == "socks5 p.test 1 u pw", text);
  CHECK(summary_of_line("p.test 1 # note") == "socks5 p.test 1  -");
  CHECK(summary_of_line("ip,port,protocol,user,pass\n::1,1,HTTP,u,\"a,\"\" #\"") == "http ::1 1 u a,\" #");
  CHECK(summary_of_line("u:a:b@c:[::1]:1") == "socks5 ::1 1 u a:b@c");
  CHECK(summary_of_line("u:1234:192.0.2.1:1") == "socks5 192.0.2.1 1 u 1234");
  CHECK(summary_of_line("proxy:1:john.doe:1234") == "socks5 proxy 1 john.doe 1234");
  CHECK(summary_of_line("direct://2001:db8::1") == "direct 2001:db8::1 0  -");
  CHECK(summary_of_line("host,port,user,pass\np.test,1,u,a,b").find("do not match the title") != std::string::npos);
  CHECK(summary_of_line("u:pw:p.test").find("not a proxy in a known form") != std::string::npos);
}

SCENARIO("columns and fields that are not known are ignored") {
  for (const auto* text : {"socks5://p.test:1,JP,Tokyo", "JP;socks5://p.test:1", "p.test:1\tNew York\t120",
                           "p.test:1 JP-H +", "Export of May\nhost,port,score\np.test,1,9", "```\np.test:1\n```",
                           R"([{"host": "p.test", "port": 1, "username": null, "asn": {"number": 64500}}])",
                           R"([{"proxy": "socks5://p.test:1", "ip": "192.0.2.1", "port": 1, "https": false}])",
                           R"({"count": 1, "errors": [], "results": [{"proxy_address": "p.test", "port": 1}]})"})
    CHECK_MESSAGE(summary_of_line(text) == "socks5 p.test 1  -", text);
  CHECK(summary_of_line("u:pw@p.test:1,192.0.2.1,JP") == "socks5 192.0.2.1 1 u pw");
  CHECK(has_errors(listed(R"({"error": "quota", "results": []})").faults));
}

SCENARIO("neither the rest of a password, a second proxy nor a mistyped address is taken for a note") {
  CHECK(summary_of_line("p.test:1:u:12,ab") == "socks5 p.test 1 u 12,ab");
  CHECK(summary_of_line("john.doe:12,ab@p.test:1") == "socks5 p.test 1 john.doe 12,ab");
  for (const auto* text :
       {"p.test:1 q.test:2", "p.test:1 192.0.2.256", "host,port,user,pass,city\np.test,1,u,a,b,Rome"})
    CHECK_MESSAGE(listed(text).proxies.empty(), text);
}

SCENARIO("a provider's entry of another protocol is left out, but a slip in one's own file is an error") {
  const std::string provided = R"([{"protocol": "socks4", "host": "a", "port": 1, "timeout": 2},
                                   {"protocol": "http", "host": "b", "port": 1, "timeout": 2}])";
  CHECK(listed(provided).proxies.size() == 1);
  const auto read = load_egress(proxy_file{provided}.section);
  CHECK(read.config.proxies.size() == 1);
  CHECK(read.faults.at(0).severity == severity::warning);
  CHECK(has_errors(load_egress(proxy_file{R"([{"url": "http://a:1", "regoins": ["tokyo"]}])"}.section).faults));
}

SCENARIO("bad and repeated lines are left out with a warning that shows nothing of them") {
  const auto list = listed("\xef\xbb\xbf# list\r\na:1\r\n\r\nA:1\r\nb:99999:u:hunter2\r\nu:hunter2:c:1\r\n"
                           "socks4://u:hunter2@d:1\r\ne:1:u:pass hunter2\r\nhunter2\r\nf:2");
  CHECK(list.proxies.size() == 2);
  CHECK_FALSE(has_errors(list.faults));
  REQUIRE(list.faults.size() == 6);
  CHECK(format_fault(list.faults[0]) == "list:4:1: warning: this line is left out: it repeats line 2");
  CHECK(list.faults[1].message == "this line is left out: proxy.port is out of range");
  CHECK(faults_to_json(list.faults).find("hunter2") == std::string::npos);
}

SCENARIO("a line with its host before the @ is left out, so that its login is not shown as a host") {
  const auto list = listed("192.0.2.1:1080@user:9876\np.test:1080@user:9876\nhttp://john.doe:123@proxy:1\n");
  REQUIRE(list.proxies.size() == 1);
  CHECK(list.proxies[0].host == "proxy");
  CHECK(list.faults.size() == 2);
  CHECK(faults_to_json(list.faults).find("9876") == std::string::npos);
}

SCENARIO("a list without a usable proxy cannot be used, unless it says that it is empty") {
  for (const auto* text : {"", "# nothing\n", "<html>Too many requests</html>\n", "{\"error\": \"quota\"}", "[{"})
    CHECK_MESSAGE(has_errors(listed(text).faults), text);
  CHECK(listed("[]").faults.empty());
}

SCENARIO("a list has bounds on its proxies and on its warnings, and its ids are unique") {
  std::string text;
  for (std::size_t i = 1; i <= listed_proxies_max; ++i)
    text += fmt::format("p.test:{}\n", i);
  const auto twice = listed(text + text);
  CHECK_FALSE(has_errors(twice.faults));
  CHECK(twice.faults.size() == 21);
  std::set<std::string> ids;
  for (const auto& each : twice.proxies)
    ids.insert(each.id);
  CHECK(ids.size() == listed_proxies_max);
  CHECK(has_errors(listed(text + "q.test:1\n").faults));
}

SCENARIO("the id of a listed proxy depends neither on its place nor on its password") {
  const auto one = listed("a:1:u:first\nb:1\n").proxies;
  const auto other = listed("b:1\nsocks5://u:second@a:1\n").proxies;
  CHECK(one.at(0).id == other.at(1).id);
  CHECK(one.at(1).id == other.at(0).id);
  CHECK(one.at(0).id.size() == std::string_view{"res-3fa2c1"}.size());
  CHECK(one.at(0).id != listed("a:1:v:first").proxies.at(0).id);
  CHECK(listed("[{id: a, url: 'a:1', group: other}]").proxies.at(0).id == "res-a");
}

SCENARIO("a group's defaults fill what a line does not say, and a list cannot refer to a secret") {
  auto group = list_group();
  group.defaults.type = proxy_type::https;
  group.defaults.ca_file = "/ca";
  group.defaults.username.literal = "shared";
  group.defaults.password = {secret_origin::env, "PW"};
  const auto list = listed("a:1\nhttp://u:p@b:1\ndirect://127.0.0.2\n", group);
  REQUIRE_MESSAGE(list.faults.empty(), format_faults(list.faults));
  CHECK(std::tuple{list.proxies[0].ca_file, list.proxies[0].password.name, list.proxies[0].group} ==
        std::tuple{"/ca", "PW", "res"});
  CHECK(summary(list.proxies[1]) == "http b 1 u p");
  CHECK(list.proxies[1].password.from == secret_origin::none);
  CHECK(listed("[{url: 'a:1', user: u, password: {from: env, name: SECRET}}]").faults.at(0).code ==
        fault_code::insecure);
}

SCENARIO("the file holds the section with or without its name, or only the proxies") {
  for (const auto* text :
       {"egress:\r\n  proxies:\r\n    - {id: a, url: 'http://a:1'}\r\n", "\xef\xbb\xbfproxies: ['http://a:1']",
        R"([{"id": "a", "type": "http", "host": "a", "port": 1, "username": ""}])", "http://a:1\n",
        "// mine\n[\n\t{\n\t\t\"url\": \"http://a:1\"\n\t}\n]\n"}) {
    const auto read = load_egress(proxy_file{text, 0644}.section);
    REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
    CHECK(summary(read.config.proxies.at(0)) == "http a 1  -");
    CHECK(read.config.proxies.at(0).group == default_egress);
  }
}

SCENARIO("the file's settings win, its lists are joined, and a name stands in one place only") {
  proxy_file file{"share_percent: 10\nproxies: [{id: b, url: 'http://b'}]\n"};
  file.section.share_percent = 30;
  file.section.cool_down = std::chrono::seconds{1};
  file.section.proxies.emplace_back().id = "a";
  const auto read = load_egress(file.section);
  CHECK(read.faults.empty());
  CHECK(read.config.share_percent == 10);
  CHECK(read.config.cool_down == std::chrono::seconds{1});
  CHECK(read.config.proxies.size() == 2);
  file.section.proxies[0].id = "b";
  CHECK(load_egress(file.section).faults.at(0).message == "egress.proxies.b is also in the node's configuration");
  CHECK(load_egress(proxy_file{"file: /other\n"}.section).faults.at(0).message == "this file cannot name another");
}

SCENARIO("only a private file may hold passwords, and none may be writable by everybody") {
  for (const auto* text : {"- {url: 'http://a:1', user: u, password: hunter2}\n", "http://u:hunter2@a:1\n"}) {
    CHECK(summary(load_egress(proxy_file{text, 0640}.section).config.proxies.at(0)) == "http a 1 u hunter2");
    const proxy_file open{text, 0644};
    auto group = list_group();
    group.file = open.section.file;
    for (const auto& faults : {load_egress(open.section).faults, read_proxy_list(group).faults}) {
      REQUIRE(has_errors(faults));
      CHECK(faults[0].hint.find("chmod 0600") != std::string::npos);
      CHECK(faults_to_json(faults).find("hunter2") == std::string::npos);
    }
  }
  CHECK(load_egress(proxy_file{"http://a:1\n", 0666}.section).faults.at(0).code == fault_code::insecure);
}

SCENARIO("a quoted note may span lines, but a quote that is never closed costs only its own row") {
  const auto noted = listed("host,port,note\na.test,1,\"paid\r\n\r\nuntil May\"\nb.test,2,\n");
  CHECK(noted.faults.empty());
  CHECK(noted.proxies.size() == 2);
  const auto unclosed = listed("host,port,note\na.test,1,\"paid\nb.test,2,\"x\"\nc.test,3,\n");
  CHECK(unclosed.faults.size() == 1);
  REQUIRE(unclosed.proxies.size() == 2);
  CHECK(unclosed.proxies[0].port == 2);
  std::string endless = "host,port,note\na.test,1,\"paid";
  endless.append(20, '\n').append("until May\"\nb.test,2,\n");
  CHECK(listed(endless).proxies.size() == 1);
}

SCENARIO("a file that is missing, or lacks a group that is used, is an error and never a direct dial") {
  const auto errors_with = [](const egress_config& section) {
    auto read = load_built_in();
    read.config.egress = section;
    check_egress_files(read, true);
    return read.usable() ? "" : read.faults.front().message;
  };
  CHECK(errors_with(proxy_file{"http://a:1\n"}.section) == "");
  CHECK(errors_with(proxy_file{"[{url: 'http://a:1', group: eu}]"}.section) ==
        "exchanges.deribit.egress: the group 'default' has no proxy and no list");
  egress_config gone;
  gone.file = "/nonexistent/proxies.json";
  CHECK(errors_with(gone) == "cannot be opened: No such file or directory");
  CHECK(has_default_group(load_egress(gone).config));
}
