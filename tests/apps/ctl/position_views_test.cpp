#include "apps/ctl/position_views.hpp"
#include "control/generated/received.hpp"
#include "tests/apps/ctl/json_of.hpp"

#include <doctest/doctest.h>

using cafnode::test::json_of;
using namespace cafnode::ctl;

SCENARIO("a position shows since when both agree, that they differ, or that nobody has compared them") {
  const auto text = positions_text(json_of(R"({"positions":[
    {"account":"deribit/main","instrument":"A","ours":"24","beside":"100","exchange":"124","agree":true,
     "agree_since_ms":1797832849361,"compared_ms":1797832849999,"compared_ago_ms":42000},
    {"account":"deribit/main","instrument":"B","ours":"1","beside":"0","exchange":"2","agree":false,
     "agree_since_ms":null,"compared_ms":1797832849999},
    {"account":"deribit/main","instrument":"C","ours":"1","beside":null,"exchange":null,"agree":null,
     "agree_since_ms":null,"compared_ms":null}]})"),
                                   {});
  CHECK(text == "INSTRUMENT  ACCOUNT       OURS  BESIDE  EXCHANGE  COMPARED  AGREE SINCE\n"
                "A           deribit/main    24     100       124   42s ago  2026-12-21 06:00:49.361\n"
                "B           deribit/main     1       0         2         -  they differ\n"
                "C           deribit/main     1       -         -         -  not compared\n"
                "spot is never compared: look at the account's balances\n");
}

SCENARIO("an agreement from before a known liquidation is not shown") {
  const auto text = positions_text(json_of(R"({"positions":[
    {"agree":true,"agree_since_ms":1,"compared_ms":2,"outdated_by":"liquidation"}]})"),
                                   {});
  CHECK(text.ends_with("outdated by a liquidation\n"));
}

SCENARIO("a node that has compared no position points to the others") {
  const auto text = positions_text(json_of(R"({"positions":[{"instrument":"A","compared_ms":null}]})"), {});
  CHECK(text.ends_with("ask another with --node\n"));
}
