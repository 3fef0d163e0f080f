#include "apps/ctl/master_commands.hpp"

#include "apps/ctl/master_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

/// Votes and what each disk has are known to the master alone: where it can be asked, it is.
exit_code show_of_master(const options& chosen, bool asks_master,
                         std::string (*text)(received<api::master_status>, const look&)) {
  return show(chosen, [&](const look& how) -> seen {
    response<api::master_status> known = client{chosen.where, chosen.timeout}.get("/api/v1/master");
    if (!known)
      return base::failure{known.fault()};
    auto there = chosen.where;
    there.relay = text_of(known.body().master());
    if (asks_master && chosen.where.relay.empty() && there.relay != "-" && there.relay != text_of(known.body().node()))
      if (auto better = client{there, chosen.timeout}.get("/api/v1/master"))
        known = std::move(better);
    return sight{chosen.as_json ? json_line(known.value()) : text(known.value(), how),
                 !is_given(known.body().master()) ? exit_code::failed : exit_code::ok};
  });
}

/// `form` may name the answer's text, epoch, revision and value.
exit_code tell_answer(const options& chosen, const response<api::log_result>& said, std::string_view form) {
  if (!said)
    return fail(chosen, said.fault());
  const auto all = said.body();
  put(chosen.as_json ? json_line(all.json())
                     : fmt::format(fmt::runtime(form), fmt::arg("text", all.text()), fmt::arg("epoch", all.epoch()),
                                   fmt::arg("revision", all.revision()), fmt::arg("value", all.value())));
  return exit_code::ok;
}

std::string value_target(const value_wish& wanted) {
  return "/api/v1/log/value?key=" + percent_encoded(wanted.key) +
         (wanted.epoch.empty() ? "" : "&epoch=" + wanted.epoch) +
         (wanted.if_revision.empty() ? "" : "&if_revision=" + wanted.if_revision);
}

} // namespace

exit_code show_master(const options& chosen) {
  return show_of_master(chosen, false, master_text);
}

exit_code explain_master(const options& chosen) {
  return show_of_master(chosen, true, explanation_text);
}

exit_code show_log(const options& chosen) {
  return show_of_master(chosen, true, log_text);
}

exit_code transfer_master(const options& chosen, const std::string& to) {
  const auto target = "/api/v1/master/transfer" + (to.empty() ? "" : "?to=" + percent_encoded(to));
  return tell_answer(chosen, client{chosen.where, chosen.timeout}.change("POST", target), "{text}, in epoch {epoch}\n");
}

exit_code recover_log(const options& chosen, bool accepts_loss) {
  const response<api::log_result> said = client{chosen.where, chosen.timeout}.change(
      "POST", "/api/v1/log/recover", fmt::format(R"({{"accept_loss":{}}})", accepts_loss));
  if (said && !accepts_loss)
    return fail(chosen,
                {exit_code::usage, "not_confirmed",
                 "nothing was done. With --accept-loss: " + text_of(said.body().text()),
                 text_of(said.body().text()).find("etcd") != std::string::npos
                     ? "leave the nodes running; `cafctl log status` on each shows how far its copy goes"
                     : "make sure first that they are switched off, and stay so until their folder `log` is removed"});
  return tell_answer(chosen, said, "{text}\n");
}

exit_code get_value(const options& chosen, const value_wish& wanted) {
  const response<api::log_result> said = client{chosen.where, chosen.timeout}.get(value_target(wanted));
  if (said && said.body().revision().get() == 0)
    return fail(chosen, {exit_code::not_found, "not_found", "the log has no value " + wanted.key,
                         "`cafctl log watch` shows all"});
  if (!said || chosen.as_json || chosen.is_terminal)
    return tell_answer(chosen, said, "{value}\n");
  put(std::string{said.body().value().get()} + "\n");
  return exit_code::ok;
}

exit_code change_value(const options& chosen, const value_wish& wanted, bool removes) {
  if (!base::is_utf8(wanted.text))
    return fail(chosen, {exit_code::usage, "bad_value", "a value is text, and this is not UTF-8: nothing was written",
                         "encode it, for example with base64"});
  const auto body = removes ? "" : R"({"value":)" + base::json_string(wanted.text) + "}";
  return tell_answer(
      chosen, client{chosen.where, chosen.timeout}.change(removes ? "DELETE" : "POST", value_target(wanted), body),
      "revision {revision}, in epoch {epoch}\n");
}

exit_code watch_values(const options& chosen, const value_wish& wanted) {
  const std::chrono::milliseconds wait{wanted.follow ? 2'000 : 0};
  const client node{chosen.where, chosen.timeout + wait};
  const auto prefix = wanted.key.empty() ? "" : "&prefix=" + percent_encoded(wanted.key);
  bool is_in_gap = false;
  for (auto after = wanted.after.empty() ? "0" : wanted.after;;) {
    const response<api::log_changes> page =
        node.get(fmt::format("/api/v1/log/changes?after={}&wait_ms={}{}", after, wait.count(), prefix));
    if (!page)
      return fail(chosen, page.fault());
    const bool has_gap = page.body().gap().get();
    if (!std::exchange(is_in_gap, has_gap || after == "0") && has_gap) // who begins at nothing has missed nothing
      base::write_error("cafctl: some changes after revision " + after + " are no longer known\n");
    const auto changes = page.body().changes();
    for (const auto each : changes)
      put(chosen.as_json ? json_line(each.json())
                         : fmt::format("{:>8}  {}  {}\n", each.revision(), each.key(),
                                       each.removed().get() ? "(removed)" : text_of(each.value())));
    if (const auto next = text_of(page.body().resume()); std::exchange(after, next) == next && !wanted.follow)
      return exit_code::ok;
  }
}

} // namespace cafnode::ctl
