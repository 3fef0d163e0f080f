#include "conf/hedge_size.hpp"

#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <set>

namespace cafnode::conf {

base::result<base::numeric, std::string> parse_positive_decimal(std::string_view text) {
  const auto plain = base::normalize_number(text);
  const auto number = base::numeric::parse(plain ? plain.value() : std::string{text});
  if (number && number.value() > base::numeric{})
    return number.value();
  const auto* why = number                                                ? "is not above zero"
                    : number.fault() == base::decimal_fault::too_precise  ? "has more than 18 places"
                    : number.fault() == base::decimal_fault::out_of_range ? "is too large"
                                                                          : "is no number";
  return base::failure{fmt::format("has '{}', which {}", printable(text), why)};
}

namespace {

/// Gives which of the parts of a size the term is.
base::result<std::string_view, std::string> take_size_term(std::string_view term, bool divides, hedge_size& size) {
  if (term.empty())
    return base::failure{std::string{"lacks a term"}};
  if (base::equal_ignoring_case(term, "amount")) {
    if (divides)
      return base::failure{std::string{"divides by the amount"}};
    return std::string_view{"amount"};
  }
  if (base::equal_ignoring_case(term, "price")) {
    size.price = divides ? price_use::per : price_use::times;
    return std::string_view{"price"};
  }
  const auto number = parse_positive_decimal(term);
  if (!number)
    return base::failure{number.fault()};
  (divides ? size.per : size.times) = number.value();
  return std::string_view{divides ? "divisor" : "factor"};
}

} // namespace

base::result<hedge_size, std::string> parse_hedge_size(std::string_view text) {
  hedge_size size;
  std::set<std::string_view> parts;
  for (bool divides = false;;) {
    const auto sign = text.find_first_of("*/");
    const auto part = take_size_term(base::trim_blanks(text.substr(0, sign)), divides, size);
    if (!part)
      return base::failure{part.fault()};
    if (!parts.insert(part.value()).second)
      return base::failure{fmt::format("has more than one {}", part.value())};
    if (sign == std::string_view::npos)
      break;
    divides = text[sign] == '/';
    text.remove_prefix(sign + 1);
  }
  if (!parts.contains("amount"))
    return base::failure{std::string{"lacks `amount`, which stands for the fill's amount"}};
  return size;
}

std::string write_hedge_size(const hedge_size& size) {
  std::string text = "amount";
  if (size.times != hedge_size{}.times)
    text += " * " + size.times.to_string();
  if (size.price != price_use::none)
    text += size.price == price_use::times ? " * price" : " / price";
  if (size.per != hedge_size{}.per)
    text += " / " + size.per.to_string();
  return text;
}

} // namespace cafnode::conf
