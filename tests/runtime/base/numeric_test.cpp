#include "runtime/base/numeric.hpp"
#include "runtime/base/record_codec.hpp"
#include "runtime/base/rng.hpp"

#include <boost/multiprecision/cpp_int.hpp>
#include <doctest/doctest.h>

namespace {

using cafnode::base::decimal;
using cafnode::base::decimal_fault;
using cafnode::base::int128;
using cafnode::base::numeric;
using cafnode::base::rounding;
using unbounded = boost::multiprecision::cpp_int;

numeric numeric_of(std::string_view text) {
  const auto parsed = numeric::parse(text);
  REQUIRE_MESSAGE(parsed.has_value(), text);
  return parsed.value();
}

/// Of any length, with long runs of equal bits: those are where long division has to correct its guesses.
numeric any_numeric(cafnode::base::rng& chance) {
  const auto half = [&chance] {
    const auto kind = chance.between(0, 3);
    return kind == 0 ? ~std::uint64_t{0} << chance.between(0, 63) : kind == 1 ? std::uint64_t{0} : chance.next();
  };
  const int128 units = (int128{half() >> 1U} << 64U | half()) >> (chance.chance(1, 2) ? 0 : chance.between(0, 126));
  return numeric::from_units(chance.chance(1, 2) ? units : -units);
}

unbounded expected_result(numeric value, numeric factor, numeric divisor, rounding how) {
  const unbounded top = unbounded{value.units()} * unbounded{factor.units()};
  const unbounded bottom{divisor.magnitude().units()};
  unbounded size = top < 0 ? unbounded{-top} : top;
  const unbounded rest = size % bottom;
  size /= bottom;
  size += (how == rounding::nearest && rest * 2 >= bottom) || (how == rounding::away_from_zero && rest != 0) ? 1 : 0;
  size = std::min(size, unbounded{numeric::most().units()});
  return (top < 0) == (divisor < numeric{}) ? size : unbounded{-size};
}

std::string outcome_of(const cafnode::base::result<numeric, decimal_fault>& parsed) {
  return parsed ? parsed.value().to_string() : std::string{why_not_numeric(parsed.fault())};
}

/// Zeros behind the last place change no value, but make a number too long to be read in 64 bits.
void require_same_when_padded(const std::string& digits, int exponent, int behind_point) {
  const auto tail = exponent == 0 ? "" : "e" + std::to_string(exponent);
  const auto text = digits + tail;
  const auto padded = digits + (digits.find('.') == std::string::npos ? "." : "") + std::string(19, '0') + tail;
  CAPTURE(text);
  CAPTURE(behind_point);
  REQUIRE(outcome_of(numeric::parse(text)) == outcome_of(numeric::parse(padded)));
  REQUIRE(outcome_of(numeric::parse_rounded(text, behind_point)) ==
          outcome_of(numeric::parse_rounded(padded, behind_point)));
}

template<class Value>
std::string bytes_of(const Value& value) {
  std::string bytes;
  cafnode::base::record_writer{bytes}(value);
  return bytes;
}

} // namespace

SCENARIO("a numeric holds 18 digits on each side of the point") {
  for (const std::string_view text : {"0", "0.000000000001", "-0.000004321", "1000000000000000", "60000.5", "10",
                                      "999999999999999999.999999999999999999", "-0.000000000000000001"})
    CHECK(numeric_of(text).to_string() == text);
  CHECK(numeric_of("4.321e-6") == numeric::scaled(4321, 9));
  CHECK(numeric_of("1e15") == numeric::whole(1'000'000'000'000'000));
  CHECK(numeric_of("100000000.0000000000000000000000") == numeric::whole(100'000'000));
  CHECK(numeric_of("0e999").is_zero());
  CHECK(numeric::most().to_string() == "170141183460469231731.687303715884105727");
}

SCENARIO("the text of any numeric has the digits of its units") {
  const auto require_exact = [](numeric value) {
    auto digits = unbounded{value.magnitude().units()}.str();
    digits.insert(0, std::max<std::size_t>(digits.size(), numeric::places + 1) - digits.size(), '0');
    digits.insert(digits.size() - numeric::places, ".");
    digits.erase(digits.find_last_not_of('0') + 1);
    digits.erase(digits.find_last_not_of('.') + 1);
    REQUIRE(value.to_string() == (value < numeric{} ? "-" : "") + digits);
  };
  for (int bits = 0; bits < 127; ++bits)
    for (const int beside : {-1, 0, 1})
      require_exact(numeric::from_units((int128{1} << bits) + beside));
  require_exact(-numeric::most());
  cafnode::base::rng chance{9};
  for (int round = 0; round < 5'000; ++round)
    require_exact(any_numeric(chance));
}

SCENARIO("a numeric refuses what it cannot hold exactly") {
  CHECK(numeric::parse("1e18").fault() == decimal_fault::out_of_range);
  CHECK(numeric::parse("-1e999").fault() == decimal_fault::out_of_range);
  CHECK(numeric::parse(std::string(300, '9')).fault() == decimal_fault::out_of_range);
  CHECK(numeric::parse("1e-19").fault() == decimal_fault::too_precise);
  CHECK(numeric::parse("1,5").fault() == decimal_fault::malformed);
  CHECK(numeric::parse_rounded("5e-19").value() == numeric::from_units(1));
  CHECK(numeric::parse_rounded("-2.345", 2).value() == numeric_of("-2.35"));
  CHECK(numeric::parse_rounded("999999999999999999.5", 0).fault() == decimal_fault::out_of_range);
}

SCENARIO("a short number is read as a long one is, at each length and exponent") {
  for (std::size_t whole = 0; whole <= 20; ++whole)
    for (std::size_t fraction = 0; fraction <= 20; ++fraction) {
      const auto nines = (whole == 0 ? "0" : std::string(whole, '9')) +
                         (fraction == 0 ? std::string{} : "." + std::string(fraction, '9'));
      for (int exponent = -21; exponent <= 21; ++exponent)
        for (const int behind_point : {0, decimal::places, numeric::places})
          require_same_when_padded(nines, exponent, behind_point);
    }
}

SCENARIO("a short number is read as a long one is, with any digits") {
  cafnode::base::rng chance{11};
  const auto digits_of = [&chance](std::int64_t count) {
    std::string digits;
    while (std::ssize(digits) < count)
      digits += static_cast<char>('0' + (chance.chance(1, 4) ? 0 : chance.between(0, 9)));
    return digits;
  };
  for (int round = 0; round < 100'000; ++round) {
    std::string digits = chance.chance(1, 2) ? "-" : "";
    digits += std::to_string(std::stoll(digits_of(chance.between(1, 12))));
    if (chance.chance(3, 4))
      digits += "." + digits_of(chance.between(1, 12));
    const auto exponent = static_cast<int>(chance.chance(1, 3) ? 0 : chance.between(-20, 20));
    require_same_when_padded(digits, exponent, static_cast<int>(chance.between(0, numeric::places)));
  }
}

SCENARIO("sums stop at the ends of the range") {
  const auto most = numeric::most();
  CHECK(most + numeric::from_units(1) == most);
  CHECK(-most - numeric::from_units(1) == -most);
  CHECK(-most - most == -most);
  CHECK((most - most).is_zero());
  CHECK(most.rounded(0, rounding::away_from_zero) == most);
}

SCENARIO("a numeric is rounded alike on both sides of zero") {
  const auto step = numeric_of("0.5");
  for (const std::string sign : {"", "-"}) {
    CHECK(numeric_of(sign + "1.25").rounded_to(step, rounding::toward_zero) == numeric_of(sign + "1"));
    CHECK(numeric_of(sign + "1.25").rounded_to(step, rounding::nearest) == numeric_of(sign + "1.5"));
    CHECK(numeric_of(sign + "1.24").rounded_to(step, rounding::nearest) == numeric_of(sign + "1"));
    CHECK(numeric_of(sign + "1.01").rounded_to(step, rounding::away_from_zero) == numeric_of(sign + "1.5"));
    CHECK(numeric_of(sign + "1.5").rounded_to(step, rounding::away_from_zero) == numeric_of(sign + "1.5"));
  }
}

SCENARIO("products and quotients are those of unbounded integers") {
  cafnode::base::rng chance{7};
  for (int i = 0; i < 30'000; ++i) {
    const auto value = any_numeric(chance);
    const auto factor = any_numeric(chance);
    const auto divisor = any_numeric(chance);
    const auto how = static_cast<rounding>(i % 3);
    const unbounded found{multiply_divide(value, factor, divisor, how).units()};
    const bool is_right = found == (divisor.is_zero() ? unbounded{0} : expected_result(value, factor, divisor, how));
    REQUIRE_MESSAGE(is_right, value.to_string(), " * ", factor.to_string(), " / ", divisor.to_string());
  }
}

SCENARIO("a record has a numeric in the bytes of a decimal where one holds it") {
  for (const std::string_view text : {"0", "-0.00000001", "92233720368.54775807", "-92233720368.54775807"})
    CHECK(bytes_of(numeric_of(text)) == bytes_of(decimal::parse(text).value()));
  CHECK_FALSE(numeric_of("92233720368.54775808").fits_decimal());
  CHECK_FALSE(numeric_of("0.000000001").fits_decimal());

  cafnode::base::rng chance{8};
  for (int i = 0; i < 2'000; ++i) {
    const auto written = any_numeric(chance);
    const auto bytes = bytes_of(written);
    cafnode::base::record_reader from{bytes};
    numeric read;
    from(read);
    REQUIRE((from.at_end() && read == written));
  }
}
