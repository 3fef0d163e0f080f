#include "runtime/cluster/etcd/gateway_json.hpp"

#include <doctest/doctest.h>

using namespace cafnode::cluster::etcd_gateway;
using kind = cafnode::consensus::etcd::failure::kind;

TEST_CASE("what is not an answer of etcd is a failure, never a success") {
  for (const auto* body : {"", "<html>", "[]", "{}", R"({"succeeded":true})", R"({"header":{"revision":7}})",
                           R"({"header":{"revision":"x"}})", R"({"header":{},"succeeded":"yes"})",
                           R"({"header":{},"responses":[{"response_range":{"kvs":[{"key":"*"}]}}]})"}) {
    CHECK_FALSE(read_transaction(200, body));
    CHECK_FALSE(read_watch_line(body));
    CHECK_FALSE(read_token(200, body));
  }
  CHECK_FALSE(read_transaction(200, R"({"header":{"revision":"7"}})").value().has_succeeded);
}

TEST_CASE("etcd's errors are told apart, and reach the operator as short plain text") {
  CHECK(read_error(429, R"({"message":"etcdserver: mvcc: database space exceeded"})").is == kind::full);
  CHECK(read_error(401, R"({"error":"etcdserver: invalid auth token"})").is == kind::denied);
  CHECK(read_watch_line(R"({"error":{"message":"etcdserver: no leader"}})").fault().is == kind::unreachable);
  CHECK(read_watch_line(R"({"result":{"canceled":true,"cancel_reason":"permission denied"}})").fault().is ==
        kind::denied);
  CHECK(read_error(404, "Not Found").text.find("enable-grpc-gateway") != std::string::npos);
  const auto text = read_error(502, "\x1b[2J" + std::string(1'000, 'x')).text;
  CHECK((text.size() <= 200 && text.find('\x1b') == std::string::npos));
}
