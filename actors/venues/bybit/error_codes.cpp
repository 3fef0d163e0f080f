#include "actors/venues/bybit/errors.hpp"

namespace cafnode::bybit {

const venues::error_table& known_errors() {
  using how = venues::disposition;
  using why = venues::refusal_reason;
  // clang-format off
  static const venues::error_table table{
      // Timeouts and errors of a server: it may have happened.
      {{how::unknown}, {10000, 10014, 10016, 170001, 170007, 170032, 170035, 170146, 170147, 170149, 170150, 170234,
          170310, 3400214}},
      {{how::duplicate}, {110072, 170141}},
      {{how::gone}, {110001, 110008, 110010, 170139, 170142, 170143, 170190, 170213}},
      {{how::retry, why::over_budget}, {10006, 10018, 10403, 20003, 170005, 170222}},
      {{how::retry, why::expired}, {-1, 10002}},
      {{how::retry}, {429, 10019, 10429, 30035, 40004, 110079, 110114, 170144, 170191, 170212}},
      {{how::fatal, why::not_permitted}, {-2015, {10003, 10005}, {10007, 10010}, 10024, 10027, 10028, 33004}},
      {{how::our_bug, why::bad_request}, {10017, 10404, 20006, 170105, 170201, 3100181, 3100326}},
      // These also stand for a price off its tick, or an amount off its step.
      {{how::reject, why::exchange_refused, true}, {10001, 170130}},
      {{how::reprice, why::price_out_of_range}, {30208, 30209, 110003, 110120, 110121, 170132, 170133,
          {170192, 170196}, 170203, 170204, 170371, 170372}},
      {{how::reprice, why::trigger_passed}, {110092, 110093}},
      {{how::reprice, why::would_cross}, {170218}},
      {{how::reprice, why::off_tick, true}, {170134}},
      {{how::reject, why::bad_amount, true}, {110094, 170124, 170136, 170137, 170140, 170148, {170197, 170200},
          170341, 170381, 170382}},
      {{how::reject, why::no_funds}, {30256, 110004, 110006, 110007, 110011, 110012, 110014, 110021, 110039,
          {110044, 110046}, {110051, 110053}, 110085, 110086, 110089, 110090, 110131, 170010, 170011, 170019, 170033,
          170034, 170131, 170207, 170228, 170229, 3400139}},
      {{how::reject, why::not_reducing}, {110017, 110034}},
      {{how::reject, why::too_many_orders}, {110009, 110020, 110061, 170810}},
      {{how::reject, why::filled}, {110064, 170313}},
      {{how::reject, why::unknown_instrument, true}, {10029, 170121}},
      {{how::pause, why::instrument_closed, true}, {110063, 110066}},
      {{how::reject, why::instrument_closed, true}, {110074, 170151, 170157}},
      {{how::pause}, {170031, 3100197}},
      {{how::reject, why::not_permitted}, {30133, 30134, 100028, 110069, 110080, 110088, 110097, 110100, 110102,
          {110104, 110106}, 110119, 170215, 170220, 170224, 170348, 170355, 170709, 3200316, 3200317, 3200320}},
      // Other rules of the exchange. Most are of order types and settings that the node does not use.
      {{how::reject, why::exchange_refused}, {0, 30135, 30136, 30228, 34040, 110005, 110013, 110015, 110018, 110019,
          {110022, 110029}, {110031, 110033}, {110035, 110038}, {110040, 110043}, {110047, 110050}, {110054, 110060},
          110062, 110065, 110067, 110068, 110070, 110071, 110073, {110076, 110078}, 110082, 110083, 110087, 110095,
          110096, 110098, 110099, 110101, 110103, {110107, 110113}, {110115, 110118}, {110123, 110125}, 110132,
          {110135, 110137}, 170036, 170037, {170115, 170117}, 170145, 170159, 170202, 170206, 170209, 170210, 170216,
          170217, 170219, 170221, 170223, 170226, 170227, 170230, 170241, 170311, 170312, 170344, 170346,
          {170358, 170360}, 181017, 182011, {182100, 182103}, 182108, {182110, 182112}, 500010, 500011, 3200403,
          3200419, 3200425, 3200641, {3400052, 3400054}, 3400071, {3400208, 3400213}, 3401010}},
  };
  // clang-format on
  return table;
}

} // namespace cafnode::bybit
