#include "runtime/cluster/etcd/gateway_json.hpp"

#include "runtime/exact_json/value.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <openssl/evp.h>

#include <algorithm>
#include <charconv>
#include <span>
#include <stdexcept>

namespace cafnode::cluster::etcd_gateway {

namespace {

namespace json = boost::json;
namespace etcd = consensus::etcd;

constexpr std::size_t error_bytes_max = 200;

std::string to_base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');
  text.resize(static_cast<std::size_t>(EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                                                       reinterpret_cast<const unsigned char*>(bytes.data()),
                                                       static_cast<int>(bytes.size()))));
  return text;
}

std::string from_base64(std::string_view text) {
  std::string bytes(text.size() / 4 * 3 + 3, '\0');
  const auto size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                    reinterpret_cast<const unsigned char*>(text.data()), static_cast<int>(text.size()));
  const auto padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
  if (size < padding)
    throw std::invalid_argument{"no base64"};
  bytes.resize(static_cast<std::size_t>(size - padding));
  return bytes;
}

json::object json_of(const etcd::condition& one) {
  json::object made{{"key", to_base64(one.key)}, {"result", "EQUAL"}, {"target", one.value ? "VALUE" : "MOD"}};
  if (one.value)
    made["value"] = to_base64(*one.value);
  else
    made["mod_revision"] = std::to_string(one.revision);
  return made;
}

json::object json_of(const etcd::operation& one) {
  using enum etcd::operation::kind;
  json::object made{{"key", to_base64(one.key)}};
  if (!one.end.empty())
    made["range_end"] = to_base64(one.end);
  if (one.does == put)
    made["value"] = to_base64(one.value);
  if (one.revision != 0)
    made["revision"] = std::to_string(one.revision);
  if (one.limit != 0)
    made["limit"] = std::to_string(one.limit);
  json::object request;
  request[one.does == get   ? "request_range"
          : one.does == put ? "request_put"
                            : "request_delete_range"] = std::move(made);
  return request;
}

template<class Item>
json::array json_of(const std::vector<Item>& items) {
  json::array all;
  for (const auto& each : items)
    all.emplace_back(json_of(each));
  return all;
}

using exact_json::value;

/// Null if it is absent: etcd leaves out what is zero or empty. Throws if it has another type.
const value& field_in(const value& from, std::string_view key, value::kind type) {
  const auto* found = from.find(key);
  if (!from.is_object() || (found != nullptr && !found->is(type)))
    throw std::invalid_argument{"another type"};
  return from[key];
}

std::string_view text_in(const value& from, std::string_view key) {
  return field_in(from, key, value::kind::string).text;
}

std::int64_t number_in(const value& from, std::string_view key) {
  const auto text = text_in(from, key);
  std::int64_t number = 0;
  if (!text.empty() && std::from_chars(text.data(), text.data() + text.size(), number).ec != std::errc{})
    throw std::invalid_argument{"no number"};
  return number;
}

bool is_set(const value& from, std::string_view key) {
  return field_in(from, key, value::kind::boolean).is_true();
}

std::span<const value> list_in(const value& from, std::string_view key) {
  return field_in(from, key, value::kind::array).items;
}

etcd::key_value key_value_of(const value& fields) {
  return {from_base64(text_in(fields, "key")), from_base64(text_in(fields, "value")),
          number_in(fields, "mod_revision")};
}

etcd::failure failure_of(std::string_view message) {
  using enum etcd::failure::kind;
  const auto has = [message](std::string_view part) { return message.find(part) != std::string_view::npos; };
  std::string text{message.substr(0, error_bytes_max)};
  std::erase_if(text, [](unsigned char each) { return each < ' ' || each > '~'; });
  const bool is_denied = has("auth") || has("permission denied") || has("user name") || has("CommonName");
  return {has("space exceeded") ? full
          : has("compacted")    ? compacted
          : is_denied           ? denied
                                : unreachable,
          std::move(text)};
}

template<class Value, class Read>
base::result<Value, etcd::failure> parsed(int status, std::string_view body, Read read) {
  if (status != 200)
    return base::failure{read_error(status, body)};
  try {
    return read(exact_json::parse_or_null(body));
  } catch (const std::exception&) {
    return base::failure{
        etcd::failure{etcd::failure::kind::unreachable, "its answer is not that of etcd's JSON gateway"}};
  }
}

} // namespace

std::string transaction_json(const etcd::transaction& wanted) {
  json::object made;
  made["compare"] = json_of(wanted.conditions);
  made["success"] = json_of(wanted.on_success);
  made["failure"] = json_of(wanted.on_failure);
  return json::serialize(made);
}

std::string watch_json(const etcd::watch_request& wanted) {
  return fmt::format(R"({{"create_request":{{"key":"{}","range_end":"{}","start_revision":"{}"}}}})",
                     to_base64(wanted.key), to_base64(wanted.end), wanted.from);
}

std::string login_json(std::string_view name, std::string_view password) {
  return json::serialize(json::object{{"name", name}, {"password", password}});
}

etcd::failure read_error(int status, std::string_view body) {
  if (status == 404)
    return {etcd::failure::kind::unreachable,
            "it has no JSON gateway (404): this is no client port, or etcd 3.4 lacks enable-grpc-gateway"};
  const auto said = exact_json::parse_or_null(body);
  for (const auto* message : {&said["message"], &said["error"]["message"], &said["error"]})
    if (message->is_string())
      return failure_of(message->text);
  return failure_of(fmt::format("status {}: {}", status, body.substr(0, error_bytes_max)));
}

etcd::outcome read_transaction(int status, std::string_view body) {
  return parsed<etcd::reply>(status, body, [](const value& said) -> etcd::outcome {
    etcd::reply made{number_in(said["header"], "revision"), is_set(said, "succeeded")};
    for (const auto& each : list_in(said, "responses"))
      if (const auto& range = field_in(each, "response_range", value::kind::object); range.is_object())
        std::ranges::transform(list_in(range, "kvs"), std::back_inserter(made.values), key_value_of);
    return made;
  });
}

base::result<std::string, etcd::failure> read_token(int status, std::string_view body) {
  return parsed<std::string>(status, body, [](const value& said) {
    if (!said["token"].is_string())
      throw std::invalid_argument{"no token"};
    return said["token"].text;
  });
}

base::result<std::vector<etcd::key_value>, etcd::failure> read_watch_line(std::string_view line) {
  using events = std::vector<etcd::key_value>;
  return parsed<events>(200, line, [line](const value& said) -> base::result<events, etcd::failure> {
    if (said.find("error") != nullptr)
      return base::failure{read_error(200, line)};
    const auto& result = said["result"];
    if (number_in(result, "compact_revision") != 0)
      return base::failure{failure_of("the revision was compacted")};
    if (is_set(result, "canceled"))
      return base::failure{failure_of(text_in(result, "cancel_reason"))};
    events all;
    for (const auto& each : list_in(result, "events"))
      all.emplace_back(key_value_of(each["kv"])).is_deleted = text_in(each, "type") == "DELETE";
    return all;
  });
}

} // namespace cafnode::cluster::etcd_gateway
