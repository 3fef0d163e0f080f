#include "conf/loader.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode::conf;

namespace {

std::vector<fault> faults_with_etcd(const std::string& section, const std::string& backend = "etcd") {
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\ncluster: {log: " + backend + ", etcd: {" + section +
                                 "}}\nexchanges:\n  - {name: deribit, venue: deribit, url: 'ws://127.0.0.1:1', auth: "
                                 "{method: none}, connections: [{name: alpha}]}\n")
      .faults;
}

} // namespace

SCENARIO("good endpoints of etcd pass") {
  CHECK(faults_with_etcd("endpoints: ['https://etcd-1:2379', 'etcd-2:2379', '127.0.0.1:2379']").empty());
}

SCENARIO("a login inside an endpoint of etcd is refused and never repeated") {
  for (const auto* backend : {"etcd", "embedded"})
    for (const std::string endpoints : {"'https://me:hunter2@etcd-1'", "['https://a', 'https://me:hunter2@b']"}) {
      const auto faults = faults_with_etcd("endpoints: " + endpoints, backend);
      REQUIRE(faults.size() == 1);
      CHECK(faults[0].severity == severity::error);
      CHECK((faults[0].message + faults[0].hint + faults[0].excerpt).find("hunter2") == std::string::npos);
    }
}

SCENARIO("wrong settings for etcd are errors, and those that a variable may complete are warnings") {
  struct sample {
    const char* section;
    const char* words;
    severity level;
  };

  for (const auto& each :
       {sample{"endpoints: 'etcd-1:2379/v3'", "more than a host", severity::error},
        sample{"endpoints: 'http://etcd-1', tls: {ca_file: /ca}", "would not be used", severity::error},
        sample{"endpoints: 'http://etcd-1', username: me, password: {from: env, name: P}", "in clear", severity::error},
        sample{"prefix: /ours", "1 to 16 members", severity::warning},
        sample{"endpoints: etcd-1, username: me", "go together", severity::warning},
        sample{"endpoints: etcd-1, tls: {key: /k}", "a certificate and its key", severity::warning}}) {
    CAPTURE(each.section);
    const auto faults = faults_with_etcd(each.section);
    REQUIRE(faults.size() == 1);
    CHECK(faults[0].message.find(each.words) != std::string::npos);
    CHECK(faults[0].severity == each.level);
  }
}

SCENARIO("endpoints of etcd beside an embedded log are a warning") {
  const auto faults = faults_with_etcd("endpoints: etcd-1", "embedded");
  REQUIRE(faults.size() == 1);
  CHECK(faults[0].severity == severity::warning);
  CHECK(faults[0].hint.starts_with("write 'cluster.log: etcd'"));
}
