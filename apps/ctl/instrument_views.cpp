#include "apps/ctl/instrument_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <chrono>

namespace cafnode::ctl {

namespace {

/// "0.0001, 0.0005 above 0.005"
std::string ticks_text(received<api::instrument> instrument) {
  std::string out = text_of(instrument.tick());
  for (const auto step : instrument.tick_steps())
    out += fmt::format(", {} above {}", step.tick(), step.above());
  return out;
}

/// "2026-12-25 08:00", in UTC.
std::string expiry_text(received<api::instrument> instrument) {
  constexpr std::int64_t forever_ms = 32'503'680'000'000; // the year 3000: so exchanges write "never"
  const auto at = instrument.expires_ms().get();
  if (at == 0 || at >= forever_ms)
    return "never";
  const std::chrono::sys_time<std::chrono::milliseconds> when{std::chrono::milliseconds{at}};
  const auto day = std::chrono::floor<std::chrono::days>(when);
  const std::chrono::year_month_day date{day};
  const auto minutes = std::chrono::floor<std::chrono::minutes>(when - day).count();
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), minutes / 60,
                     minutes % 60);
}

std::string contract_text(received<api::instrument> instrument) {
  const std::string unit = text_of(instrument.unit_size());
  if (unit == "-")
    return text_of(instrument.contract());
  return unit + (instrument.inverse().get() ? " of the quote currency" : " of the base coin");
}

std::string instrument_rules_text(received<api::instrument> each, const look& how) {
  const std::string state = text_of(each.state());
  std::string out = fmt::format("{}  {}  {}  {}\n", tinted(text_of(each.name()), tint::bold, how), each.exchange(),
                                each.kind(), tinted(state, state_tint(state), how));
  const auto line = [&out](std::string_view title, const std::string& text) {
    out += fmt::format("{:<10}{}\n", title, text);
  };
  // A rule that is not given, or does not fit, is 0.
  line("prices", each.tick() == "0" ? "no tick is known" : "multiples of " + ticks_text(each));
  line("amounts",
       each.amount_min() == "0" && each.amount_step() == "0"
           ? "no step is known"
           : fmt::format("{}{} at least, in steps of {}; a contract is {}", each.amount_min(),
                         !is_given(each.unit_size()) ? "" : " contracts", each.amount_step(), contract_text(each)));
  if (const std::string why = text_of(each.unusable()); why != "-")
    line("unusable", why);
  if (const std::string least = text_of(each.value_min()); least != "-")
    line("value", least + " at least, in the quote currency");
  line("currency", text_of(each.currency()));
  line("expires", expiry_text(each));
  return out;
}

} // namespace

std::string instruments_text(received<api::instrument_page> instruments, const look& how) {
  table rows{{{"NAME"},
              {"EXCHANGE", align::left, 10},
              {"KIND", align::left, 60},
              {"STATE", align::left, 70},
              {"TICK", align::left, 90},
              {"MINIMUM", align::right, 80},
              {"STEP", align::right, 80},
              {"CONTRACT", align::right, 20},
              {"EXPIRES", align::left, 50}}};
  for (const auto each : instruments.instruments()) {
    const std::string state = !is_given(each.unusable()) ? text_of(each.state()) : "unusable";
    rows.add({{text_of(each.name()), tint::bold},
              {text_of(each.exchange())},
              {text_of(each.kind())},
              {state, state_tint(state)},
              {ticks_text(each)},
              {text_of(each.amount_min())},
              {text_of(each.amount_step())},
              {contract_text(each)},
              {expiry_text(each)}});
  }
  std::string out = rows.text(how);
  for (const auto each : instruments.exchanges())
    if (!is_given(each.read_ms_ago()))
      out += tinted(fmt::format("what {} lists is not known yet: none of its connections was live", each.name()),
                    tint::warn, how) +
             "\n";
  return out;
}

std::string instrument_text(received<api::instrument_detail> each, const look& how) {
  std::string out = instrument_rules_text(each, how);
  for (const auto other : each.elsewhere())
    out += "\n" + instrument_rules_text(other, how);
  return out;
}

} // namespace cafnode::ctl
