#include "sim/host/order_audit.hpp"

#include "sim/engine/order_entry.hpp"

#include <array>

namespace cafnode::sim {

namespace {

void write(audit_sink& audit, std::string_view kind, boost::json::object fields, const instrument& on) {
  if (!on.category.empty())
    fields["category"] = on.category;
  audit.record(kind, fields);
}

boost::json::object audit_fields(const order& of, const instrument& on) {
  boost::json::object fields{{"order_id", of.id},
                             {"label", of.label},
                             {"account", of.account},
                             {"connection", of.connection},
                             {"instrument", on.shown_name()},
                             {"side", name_of(of.direction)},
                             {"type", name_of(of.type)},
                             {"price", of.price.to_string()},
                             {"amount", of.amount.to_string()},
                             {"filled", of.filled.to_string()},
                             {"state", name_of(of.state)}};
  if (of.post_only)
    fields["post_only"] = true;
  if (of.reduce_only)
    fields["reduce_only"] = true;
  if (of.tif == time_in_force::immediate_or_cancel || of.tif == time_in_force::fill_or_kill)
    fields["immediate"] = true;
  if (is_trigger(of.type)) {
    fields["trigger_price"] = of.trigger_price.to_string();
    fields["trigger_by"] = name_of(of.trigger);
  }
  if (!of.stop_id.empty())
    fields["stop_id"] = of.stop_id;
  return fields;
}

} // namespace

void order_audit::on_change(order_event event, const order& changed, const instrument& on,
                            std::optional<std::uint64_t> by) {
  constexpr std::array<std::string_view, 5> verbs{"placed", "fired", "edited", "cancelled", "failed"};
  auto fields = audit_fields(changed, on);
  if (event == order_event::cancelled && !reason_text(changed).empty())
    fields["reason"] = reason_text(changed);
  if (by && (event == order_event::cancelled || event == order_event::edited))
    fields["by"] = *by;
  if (event == order_event::triggered) {
    fields["fired_order_id"] = changed.fired_id;
    write(audit_, "order_triggered", fields, on); // its released name
  }
  if (changed.failure) {
    fields["code"] = words_(*changed.failure).code;
    fields["reason"] = name_of(changed.failure->kind);
  }
  const std::string verb{verbs.at(static_cast<std::size_t>(event))};
  const bool is_stop = is_trigger(changed.type);
  if (is_stop && event != order_event::triggered) { // for readers that know only the order_ lines
    auto as_order = fields;
    as_order["waiting"] = true;
    write(audit_, event == order_event::failed ? "order_cancelled" : "order_" + verb, std::move(as_order), on);
  }
  write(audit_, (is_stop ? "stop_" : "order_") + verb, std::move(fields), on);
}

void order_audit::on_fill(const user_trade& made, const order& of, const instrument& on) {
  auto fields = audit_fields(of, on);
  fields["trade_id"] = made.what.id;
  fields["trade_seq"] = made.what.seq;
  fields["fill_price"] = made.what.price.to_string();
  fields["fill_amount"] = made.what.amount.to_string();
  fields["liquidity"] = made.maker ? "M" : "T";
  write(audit_, "order_filled", std::move(fields), on);
}

void order_audit::on_leg(const user_trade& made, const instrument& on) {
  write(audit_, "leg_traded",
        {{"trade_id", made.what.id},
         {"combo_trade_id", made.combo_trade_id},
         {"label", made.label},
         {"account", made.account},
         {"instrument", on.shown_name()},
         {"side", name_of(made.direction)},
         {"fill_price", made.what.price.to_string()},
         {"fill_amount", made.what.amount.to_string()}},
        on);
}

void order_audit::on_liquidation(const user_trade& made, const instrument& on) {
  write(audit_, "liquidated",
        {{"account", made.account},
         {"instrument", on.shown_name()},
         {"trade_id", made.what.id},
         {"position", (made.direction == side::sell ? made.what.amount : -made.what.amount).to_string()},
         {"fee", made.fee.to_string()}},
        on);
}

void order_audit::on_refusal(const order_request& asked, const refusal& why) {
  const refusal_words said = words_(why);
  boost::json::object fields{{"label", asked.label},
                             {"account", asked.account},
                             {"connection", asked.connection},
                             {"instrument", asked.at->what.shown_name()},
                             {"side", name_of(asked.direction)},
                             {"type", name_of(asked.type)},
                             {"price", asked.price.to_string()},
                             {"amount", asked.amount.to_string()},
                             {"code", said.code},
                             {"reason", said.reason}};
  if (is_trigger(asked.type))
    fields["trigger_price"] = asked.trigger_price.to_string();
  write(audit_, "order_rejected", std::move(fields), asked.at->what);
}

void order_audit::on_funding(const std::string& account, numeric size, numeric received, const instrument& on) {
  write(audit_, "funding_paid",
        {{"account", account},
         {"instrument", on.shown_name()},
         {"position", size.to_string()},
         {"fee", (-received).to_string()}},
        on);
}

} // namespace cafnode::sim
