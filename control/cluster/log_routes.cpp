#include "control/api_call.hpp"
#include "control/generated/cluster.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "control/request_reader.hpp"
#include "runtime/consensus/log/queue_key.hpp"

namespace cafnode::control {

namespace {

using consensus::act;
using consensus::fate;

constexpr std::string_view users_prefix = "user/"; // the rest is the program's
constexpr std::uint64_t revision_max = std::uint64_t{1} << 62U;

void pass_on(api_call& call, consensus::wish wanted) {
  if (!call.actions.ask_master)
    return call.fail(in_no_cluster());
  call.actions.ask_master(std::move(wanted), [reply = call.reply](const consensus::wish_answer& answer) {
    if (answer.was != fate::done)
      return reply->send(to_response(answer.was == fate::refused       ? api_fault{409, "conflict", answer.text, {}}
                                     : answer.was == fate::unavailable ? api_fault{503, "unavailable", answer.text, {}}
                                                                       : api_fault{504, "timed_out", answer.text, {}}));
    const api::log_result result{
        .epoch = answer.epoch, .revision = answer.revision, .value = answer.bytes, .text = answer.text};
    reply->send({200, "application/json", api::to_json(result)});
  });
}

/// None: the call is answered.
std::optional<consensus::command> read_command(api_call& call) {
  const auto key = read_text(call.request, api::get_log_value::key, text_kind::path);
  const auto epoch = read_count(call.request, api::post_log_value::epoch, 0, 1, revision_max);
  const auto revision = read_count(call.request, api::post_log_value::if_revision, revision_max, 0, revision_max - 1);
  if (!key || !epoch || !revision)
    call.fail(!key ? key.fault() : !epoch ? epoch.fault() : revision.fault());
  else if (!key.value().starts_with(users_prefix))
    call.fail(
        {400, "bad_request", "key does not begin with user/", "all other values of the log are the program's own"});
  else
    return consensus::command{epoch.value(),
                              key.value(),
                              {},
                              revision.value() == revision_max ? std::nullopt : std::optional{revision.value()}};
  return std::nullopt;
}

/// What the pools say to each other, many times a second, is only for who asks for it by its prefix.
std::string changes_json(const consensus::changes& page, bool with_queues) {
  api::list<api::log_change> changes;
  for (const auto& each : page.values)
    if (with_queues || !each.key.starts_with(consensus::queues))
      changes.add(api::log_change{.revision = each.revision,
                                  .key = each.key,
                                  .removed = !each.bytes,
                                  .value = each.key.starts_with(users_prefix) ? each.bytes : std::nullopt});
  return api::to_json(api::log_changes{.changes = std::move(changes), .resume = page.resume, .gap = page.has_gap});
}

} // namespace

void post_master_transfer(api_call& call) {
  const auto to = read_text(call.request, api::post_master_transfer::to, text_kind::path);
  to ? pass_on(call, {act::transfer, to.value()}) : call.fail(to.fault());
}

void post_node_promote(api_call& call) {
  pass_on(call, {act::promote, call.name});
}

void post_node_demote(api_call& call) {
  pass_on(call, {act::demote, call.name});
}

void post_log_recover(api_call& call) {
  api::log_recovery_request body{call.request.body};
  const bool is_meant = body.accept_loss.flag();
  const auto wrong = body.finish();
  wrong ? call.fail(*wrong) : pass_on(call, {is_meant ? act::recover : act::weigh_recovery});
}

void get_log_value(api_call& call) {
  if (auto what = read_command(call))
    pass_on(call, {act::read, {}, std::move(*what)});
}

void post_log_value(api_call& call) {
  api::log_value_request body{call.request.body};
  auto bytes = body.value.any_text();
  if (const auto wrong = body.finish())
    return call.fail(*wrong);
  if (auto what = read_command(call)) {
    what->bytes = std::move(bytes);
    pass_on(call, {act::write, {}, std::move(*what)});
  }
}

void delete_log_value(api_call& call) {
  if (auto what = read_command(call))
    pass_on(call, {act::write, {}, std::move(*what)});
}

void get_log_changes(api_call& call) {
  const auto prefix = read_text(call.request, api::get_log_changes::prefix, text_kind::path);
  const auto after = read_count(call.request, api::get_log_changes::after, 0, 0, revision_max);
  const auto wait = read_count(call.request, api::get_log_changes::wait_ms, 0, 0, 30'000);
  if (!prefix || !after || !wait)
    return call.fail(!prefix ? prefix.fault() : !after ? after.fault() : wait.fault());
  if (!call.actions.watch_log)
    return call.fail(in_no_cluster());
  call.actions.watch_log(
      {after.value(), prefix.value(), std::chrono::milliseconds{wait.value()},
       [reply = call.reply, post = call.views.post,
        with_queues = prefix.value().starts_with(consensus::queues)](std::optional<consensus::changes> page) {
         if (page) // not on the thread of the lease
           return post([reply, with_queues, page = std::move(*page)] {
             reply->send({200, "application/json", changes_json(page, with_queues)});
           });
         reply->send(
             to_response(api_fault{503, "busy", "this node's log does not run, or is behind with its work", {}}));
       }});
}

} // namespace cafnode::control
