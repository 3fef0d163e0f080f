#include "bench/report.hpp"

#include <doctest/doctest.h>

using namespace cafnode::bench;

namespace {

report one_case() {
  report out{"supervise", {}, {"otp skipped: no erl"}};
  out.cases.push_back({"restart",
                       {{"p50_us", 4}, {"bytes", 1600}},
                       {{"caf", {{"p50_us", 1.5}}}},
                       {{"p50_us", "p50"}},
                       {{"caf", "p50", 2}, {"", "bytes", 1500}}});
  return out;
}

} // namespace

SCENARIO("an aim stands beside its figure, and a miss is said") {
  const auto table = to_table(one_case());
  CHECK(table.find("p50 2.67 (aim 2, missed)") != std::string::npos);
  CHECK(table.find("bytes 1600.00 (aim 1.5e+03, missed)") != std::string::npos);
  CHECK(table.find("p50_us 4.00  ") != std::string::npos);
  CHECK(table.find("supervise: otp skipped: no erl\n") != std::string::npos);
}

SCENARIO("JSON has figures, ratios, aims and notes") {
  CHECK(to_json(one_case()) ==
        R"({"bench":"supervise","cases":[{"case":"restart","ours":{"p50_us":4.000,"bytes":1600.000},)"
        R"("peers":{"caf":{"p50_us":1.500}},"ratio":{"caf":{"p50":2.667}},)"
        R"("aim":{"ours":{"bytes":1500.000},"caf":{"p50":2.000}}}],"notes":["otp skipped: no erl"]})");
}

SCENARIO("a control within its tolerance is a case of its own, and the run is trusted") {
  auto measured = one_case();
  measured.cases[0].control = {"caf", {{"p50_us", 2.08}}, {{"p50_us", 2}}, 0.05};
  CHECK(to_json(measured).ends_with(
      R"(,{"case":"control","ours":{"p50_us":2.080},"peers":{"caf":{"p50_us":2.000}},"ratio":{"caf":{"p50":1.040}},)"
      R"("aim":{"ours":{},"caf":{}},"of":"restart","tolerance":0.05,"trusted":true}],)"
      R"("notes":["otp skipped: no erl"],"trusted":true})"));
  CHECK(to_table(measured).find("caf in both seats: p50 1.040, within 1 +/- 0.05\n") != std::string::npos);
  CHECK(to_table(measured).find("trusted") == std::string::npos);
}

SCENARIO("one control outside its tolerance, or without its figure, and the run is not to be trusted") {
  for (const auto& in_our_seat : {figures{{"p50_us", 1.8}}, figures{{"p50_us", 2.2}}, figures{}}) {
    auto measured = one_case();
    measured.cases[0].control = {"caf", {{"p50_us", 2}}, {{"p50_us", 2}}, 0.05};
    measured.cases.push_back(measured.cases[0]);
    measured.cases[1].name = "spawn";
    measured.cases[1].control = {"caf", in_our_seat, {{"p50_us", 2}}, 0.05};
    CHECK(to_json(measured).find(R"({"case":"control_spawn",)") != std::string::npos);
    CHECK(to_json(measured).ends_with(R"(],"trusted":false})"));
    CHECK(to_table(measured).find("supervise: this run is not to be trusted: in 'spawn'") != std::string::npos);
  }
}
