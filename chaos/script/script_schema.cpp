#include "chaos/script/script_schema.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/words.hpp"
#include "chaos/ways/distances.hpp"
#include "conf/node_config.hpp"

#include <boost/json.hpp>

#include <utility>

namespace cafnode::chaos {

namespace {

using boost::json::array;
using boost::json::object;

/// Numbers and times have many spellings: 5s, 1_000, 0.
object scalar(std::string_view what) {
  return {{"type", array{"string", "number", "boolean"}}, {"description", what}};
}

template<class Words>
object one_of(const Words& words) {
  array all;
  for (const std::string_view each : words)
    all.emplace_back(each);
  return {{"enum", std::move(all)}};
}

object map_of(object properties, array required = {}) {
  object out{{"type", "object"}, {"additionalProperties", false}};
  out["properties"] = std::move(properties);
  if (!required.empty())
    out["required"] = std::move(required);
  return out;
}

object list_of(object item) {
  return {{"type", "array"}, {"items", std::move(item)}};
}

object reference(const std::string& name) {
  return {{"$ref", "#/definitions/" + name}};
}

object fault_schema() {
  array types, cases;
  for (const auto& kind : fault_kinds()) {
    object keys{{"type", object{{"description", kind.what}}},
                {"target", scalar("what it strikes; default: all")},
                {"for", scalar("how long it lasts")},
                {"weight", scalar("in random steps: how often it is drawn")}};
    if (kind.at == aim::actor)
      keys["pick"] = one_of(std::array{"all", "one"});
    array required;
    for (const auto& param : kind.params) {
      keys[param.name] = param.words.empty() ? scalar(param.what) : one_of(param.words);
      if (param.fallback.empty())
        required.emplace_back(param.name);
    }
    types.emplace_back(kind.type);
    const object condition{{"properties", object{{"type", object{{"const", kind.type}}}}}};
    cases.push_back(object{{"if", condition}, {"then", map_of(std::move(keys), std::move(required))}});
  }
  return {{"type", "object"},
          {"required", array{"type"}},
          {"properties", object{{"type", object{{"enum", types}}}}},
          {"allOf", cases}};
}

object check_schema() {
  return map_of({{"id", scalar("its name in reports")},
                 {"connection", scalar("a name, a pattern or all")},
                 {"actor", scalar("the end of a path, or all")},
                 {"node", scalar("a name, or all")},
                 {"event", one_of(event_words())},
                 {"count", one_of(count_words())},
                 {"metric", one_of(metric_words())},
                 {"is", scalar("a phase, a state or a role")},
                 {"of", scalar("whose event")},
                 {"seen_by", scalar("the node that sees it so")},
                 {"at_least", scalar("a number")},
                 {"at_most", scalar("a number")},
                 {"rises_at_most", scalar("a number; in invariants and guards")},
                 {"within", scalar("a time")},
                 {"never_within", scalar("a time")},
                 {"throughout", scalar("a time")}});
}

object stage_schema() {
  const conf::pool_config pool;
  return map_of({{"connections", scalar("how many")},
                 {"accounts", scalar("how many")},
                 {"nodes", scalar("how many")},
                 {"proxies", scalar("how many")},
                 {"program", object{{"type", "boolean"}}},
                 {"exchange", object{{"type", "object"}}},
                 {"distances", one_of(distance_words)},
                 {"placement", one_of(std::array{"spread", "metro"})},
                 {"pool", map_of({{"durability", one_of(conf::words_of(pool.durability))},
                                  {"strategy", one_of(conf::words_of(pool.strategy))},
                                  {"predict", one_of(conf::words_of(pool.predict))},
                                  {"spares", scalar("how many on each node, at most")},
                                  {"cover", one_of(conf::words_of(pool.cover))}})}});
}

object workload_schema() {
  object operation{{"at", scalar("since the steps began")},
                   {"do", one_of(std::array{"place", "edit", "cancel"})},
                   {"side", one_of(std::array{"buy", "sell"})}};
  for (const auto* key : {"connection", "order", "amount", "ticks_away"})
    operation[key] = scalar("a number");
  for (const auto* key : {"post_only", "reduce_only", "immediate", "at_market", "keeps_price", "keeps_amount"})
    operation[key] = scalar("true or false");
  return map_of(
      {{"rate", scalar("5/s, or 30/m")},
       {"mix", map_of({{"place", scalar("a weight")}, {"edit", scalar("a weight")}, {"cancel", scalar("a weight")}})},
       {"operations", list_of(map_of(std::move(operation)))}});
}

} // namespace

std::string script_schema() {
  const auto checks = list_of(reference("check")), faults = list_of(reference("fault"));
  const auto step = map_of({{"id", scalar("its name in reports")},
                            {"at", scalar("since the steps began")},
                            {"wait", scalar("a time")},
                            {"fault", reference("fault")},
                            {"parallel", faults},
                            {"expect", checks}});
  auto schema =
      map_of({{"apiVersion", object{{"const", "caf-node/v1"}}},
              {"kind", object{{"const", "Chaos"}}},
              {"name", scalar("of the script")},
              {"description", scalar("what it shows")},
              {"seed", scalar("of all that is drawn")},
              {"timeout", scalar("for the steps")},
              {"venue", one_of(conf::words_of(conf::venue{}))},
              {"stage", stage_schema()},
              {"guard", checks},
              {"invariants", checks},
              {"steady_state", map_of({{"within", scalar("a time")}, {"hold", scalar("a time")}, {"checks", checks}})},
              {"workload", workload_schema()},
              {"steps", list_of(step)},
              {"random", map_of({{"for", scalar("a time")},
                                 {"every", scalar("3s to 15s")},
                                 {"at_once", scalar("how many")},
                                 {"faults", faults}})},
              {"each_actor", map_of({{"type", one_of(std::array{"kill_actor", "crash_actor", "freeze_actor"})},
                                     {"target", scalar("only these actors, and what is below them")},
                                     {"within", scalar("a time for each recovery")}})},
              {"heal", map_of(object{{"within", scalar("a time")}})}},
             {"apiVersion", "kind", "name"});
  schema["$schema"] = "http://json-schema.org/draft-07/schema#";
  schema["title"] = "caf-chaos script";
  schema["definitions"] = object{{"check", check_schema()}, {"fault", fault_schema()}};
  return boost::json::serialize(schema) + "\n";
}

} // namespace cafnode::chaos
