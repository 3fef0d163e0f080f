#include "apps/ctl/cluster_schema.hpp"

#include "conf/cluster_document.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>

namespace cafnode::ctl {

namespace {

void remove_host_keys(boost::json::object& section, const std::string& prefix) {
  auto& keys = section.at("properties").as_object();
  for (auto* each = keys.begin(); each != keys.end();) {
    const auto path = prefix + std::string{each->key()};
    if (conf::is_host_key(path) || conf::is_host_key(path + ".")) {
      each = keys.stable_erase(each);
      continue;
    }
    if (auto& below = each->value().as_object(); below.contains("properties"))
      remove_host_keys(below, path + ".");
    ++each;
  }
}

/// A section names the entries that it changes, and may leave out all else.
void require_only_names(boost::json::object& schema) {
  schema.erase("required");
  if (auto* entries = schema.if_contains("items"); entries != nullptr && entries->as_object().contains("properties")) {
    require_only_names(entries->as_object());
    if (entries->at("properties").as_object().contains("name")) // a proxy needs no id
      entries->as_object()["required"] = boost::json::array{"name"};
  }
  if (auto* keys = schema.if_contains("properties"))
    for (auto& each : keys->as_object())
      require_only_names(each.value().as_object());
}

} // namespace

std::string cluster_schema() {
  auto schema = boost::json::parse(conf::schema_to_json()).as_object();
  schema["title"] = "The configuration of a cluster of caf-node";
  schema["required"] = boost::json::array{"apiVersion", "kind"};
  remove_host_keys(schema, "");
  boost::json::object section{{"type", boost::json::array{"object", "null"}},
                              {"properties", schema.at("properties")},
                              {"additionalProperties", false}};
  section["properties"].as_object().erase("apiVersion");
  section["properties"].as_object().erase("kind");
  require_only_names(section);
  schema["definitions"].as_object()["section"] = std::move(section);
  auto& keys = schema["properties"].as_object();
  keys["kind"] = boost::json::object{{"const", conf::cluster_kind}};
  for (const auto* group : {"regions", "nodes"})
    keys[group] =
        boost::json::parse(R"({"type":["object","null"],"additionalProperties":{"$ref":"#/definitions/section"}})");
  return boost::json::serialize(schema) + "\n";
}

} // namespace cafnode::ctl
