#include "actors/venues/binance/errors.hpp"

namespace cafnode::binance {

const venues::error_table& known_errors() {
  using how = venues::disposition;
  using why = venues::refusal_reason;
  // clang-format off
  static const venues::error_table table{
      // Timeouts and errors of a server: it may have happened.
      {{how::unknown}, {-1000, -1001, -1006, -1007, -1010, -2012, -4083}},
      {{how::duplicate}, {-4116}},
      {{how::gone}, {-1125, -2011, -2013}},
      {{how::retry, why::over_budget}, {-1003, -1015, -5041}},
      {{how::retry, why::expired}, {-1021, -5028}},
      {{how::retry}, {-1008, -1016, -4117, -5043}},
      {{how::fatal, why::not_permitted}, {-1002, -1011, -1022, -1099, -2014, -2015, -2017, -4109}},
      {{how::our_bug, why::bad_request}, {-1014, -1020, -1023, {-1100, -1106}, {-1114, -1119}, -1127, -1128, -1130,
          -1131, -1136, -4015, -4120, -5000}},
      // These also stand for a price off its tick, or an amount off its step.
      {{how::reject, why::exchange_refused, true}, {-1013, -1111}},
      {{how::reprice, why::price_out_of_range}, {-4001, -4002, -4013, -4016, -4024, -4131}},
      {{how::reprice, why::trigger_passed}, {-2021, -4142}},
      {{how::reprice, why::would_cross}, {-5022}},
      {{how::reprice, why::off_tick, true}, {-4014}},
      {{how::reject, why::bad_amount, true}, {{-4003, -4005}, -4023, -4164, -5029}},
      {{how::reject, why::no_funds}, {-2018, -2019, -2027, -2028, -4050, -4051}},
      {{how::reject, why::not_reducing}, {-2022, -2024, -4118}},
      {{how::reject, why::too_many_orders}, {-2025, -4045}},
      {{how::reject, why::unknown_instrument, true}, {-1121}},
      {{how::pause, why::instrument_closed, true}, {-4108, -5024}},
      {{how::reject, why::instrument_closed, true}, {-1122, -4140, -4141}},
      {{how::reject, why::not_permitted}, {-1109, -4056, -4411}},
      // Other rules of the exchange. Most are of order types and settings that the node does not use.
      {{how::reject, why::exchange_refused}, {-1004, -1005, -1108, -1110, -1112, -1113, -1120, -1126, -2010, -2016,
          -2020, -2023, -2026, -4000, {-4006, -4012}, {-4017, -4022}, {-4025, -4033}, -4044, {-4046, -4049},
          {-4052, -4055}, {-4057, -4082}, {-4084, -4088}, {-4104, -4107}, -4114, -4115, -4135, {-4137, -4139},
          -4144, -4161, -4165, {-4167, -4172}, -4183, -4184, -4189, -4192, -4202, -4203, -4205, -4206, {-4208, -4211},
          {-4400, -4403}, -5021, {-5025, -5027}, {-5037, -5040}, -5047}},
  };
  // clang-format on
  return table;
}

} // namespace cafnode::binance
