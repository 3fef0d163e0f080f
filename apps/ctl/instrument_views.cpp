#include "apps/ctl/instrument_views.hpp"

#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <chrono>

namespace cafnode::ctl {

namespace {

/// "0.0001, 0.0005 above 0.005"
std::string ticks_text(const value& instrument) {
  std::string out = text_at(instrument, "/tick");
  for (const value& step : list_at(instrument, "/tick_steps"))
    out += fmt::format(", {} above {}", text_at(step, "/tick"), text_at(step, "/above"));
  return out;
}

/// "2026-12-25 08:00", in UTC.
std::string expiry_text(const value& instrument) {
  constexpr std::int64_t forever_ms = 32'503'680'000'000; // the year 3000: so exchanges write "never"
  const auto at = count_at(instrument, "/expires_ms");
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

std::string contract_text(const value& instrument) {
  const std::string unit = text_at(instrument, "/unit_size");
  if (unit == "-")
    return text_at(instrument, "/contract");
  return unit + (text_at(instrument, "/inverse") == "yes" ? " of the quote currency" : " of the base coin");
}

std::string instrument_rules_text(const value& each, const look& how) {
  const std::string state = text_at(each, "/state");
  std::string out =
      fmt::format("{}  {}  {}  {}\n", tinted(text_at(each, "/name"), tint::bold, how), text_at(each, "/exchange"),
                  text_at(each, "/kind"), tinted(state, state_tint(state), how));
  const auto line = [&out](std::string_view title, const std::string& text) {
    out += fmt::format("{:<10}{}\n", title, text);
  };
  // A rule that is not given, or does not fit, is 0.
  line("prices", text_at(each, "/tick") == "0" ? "no tick is known" : "multiples of " + ticks_text(each));
  line("amounts", text_at(each, "/amount_min") == "0" && text_at(each, "/amount_step") == "0"
                      ? "no step is known"
                      : fmt::format("{}{} at least, in steps of {}; a contract is {}", text_at(each, "/amount_min"),
                                    text_at(each, "/unit_size") == "-" ? "" : " contracts",
                                    text_at(each, "/amount_step"), contract_text(each)));
  if (const std::string why = text_at(each, "/unusable"); why != "-")
    line("unusable", why);
  if (const std::string least = text_at(each, "/value_min"); least != "-")
    line("value", least + " at least, in the quote currency");
  line("currency", text_at(each, "/currency"));
  line("expires", expiry_text(each));
  return out;
}

} // namespace

std::string instruments_text(const value& instruments, const look& how) {
  table rows{{{"NAME"},
              {"EXCHANGE", align::left, 10},
              {"KIND", align::left, 60},
              {"STATE", align::left, 70},
              {"TICK", align::left, 90},
              {"MINIMUM", align::right, 80},
              {"STEP", align::right, 80},
              {"CONTRACT", align::right, 20},
              {"EXPIRES", align::left, 50}}};
  for (const value& each : list_at(instruments, "/instruments")) {
    const std::string state = text_at(each, "/unusable") == "-" ? text_at(each, "/state") : "unusable";
    rows.add({{text_at(each, "/name"), tint::bold},
              {text_at(each, "/exchange")},
              {text_at(each, "/kind")},
              {state, state_tint(state)},
              {ticks_text(each)},
              {text_at(each, "/amount_min")},
              {text_at(each, "/amount_step")},
              {contract_text(each)},
              {expiry_text(each)}});
  }
  std::string out = rows.text(how);
  for (const value& each : list_at(instruments, "/exchanges"))
    if (text_at(each, "/read_ms_ago") == "-")
      out += tinted(fmt::format("what {} lists is not known yet: none of its connections was live",
                                text_at(each, "/name")),
                    tint::warn, how) +
             "\n";
  return out;
}

std::string instrument_text(const value& each, const look& how) {
  std::string out = instrument_rules_text(each, how);
  for (const value& other : list_at(each, "/elsewhere"))
    out += "\n" + instrument_rules_text(other, how);
  return out;
}

} // namespace cafnode::ctl
