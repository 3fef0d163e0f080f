#include "actors/session/recording/recording_file.hpp"
#include "actors/session/recording/redactor.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

namespace cafnode::session::recording {

TEST_CASE("a recording hides secrets wherever an exchange repeats them") {
  redactor one{{"pass\"word", "the-api-key"}};
  CHECK(one.redact(R"({"passphrase" : "a\"b","n":1})") == R"({"passphrase" : "hidden","n":1})");
  CHECK(one.redact(R"({"msg":"Bad: {\"sign\":\"abc=\"}"})") == R"({"msg":"Bad: {\"sign\":\"hidden\"}"})");
  CHECK(one.redact(R"(origin_string[17the-api-key5000] pass\"word)") == "origin_string[17hidden5000] hidden");
  CHECK(one.redact(R"({"op":"auth","args":["k",17,"00ff"]})") == R"({"op":"auth","args":[]})");
  CHECK(one.redact("/order?symbol=A&signature=00ff&b=1") == "/order?symbol=A&signature=hidden&b=1");
  CHECK(one.redact(R"({"listenKey":"pqia91ma19"})") == R"({"listenKey":"hidden"})");
  CHECK(one.redact(R"({"result":["pqia91ma19"]})") == R"({"result":["hidden"]})");
  CHECK(one.redact(R"({"access_token":"cut short)") == R"({"access_token":"hidden)");
}

TEST_CASE("a recording replaces the account's ID, and no request's or price") {
  redactor one{{}};
  CHECK(one.redact(R"({"id":7,"result":{"id":61234,"system_name":"open"}})") ==
        R"({"id":7,"result":{"id":1,"system_name":"1"}})");
  CHECK(one.redact("user 61234, open at 61234.5 or 161234") == "user 1, open at 61234.5 or 161234");
  CHECK(one.redact(R"({"id":"5923240c68-80","creationTime":1})") == R"({"id":"1","creationTime":1})");
}

TEST_CASE("a recording keeps its start, and stays within its size over restarts") {
  const test::scratch_tree folder;
  const auto path = folder.root() + "/frames.jsonl";
  recording_file::open(path, 1000).value()->add(session_start);
  {
    const auto file = recording_file::open(path, 1000).value();
    CHECK(recording_file::open(path, 1000).value() == file);
    for (int line = 0; line < 100; ++line)
      file->add(std::string(90, 'x'));
    CHECK(file->has_ended());
  }
  CHECK(std::filesystem::file_size(path) > 900);
  CHECK(std::filesystem::file_size(path) <= 1000);
  CHECK(recording_file::open(path, 1000).fault().find("full") != std::string::npos);
  CHECK(!recording_file::open(folder.root()));
}

} // namespace cafnode::session::recording
