#include "conf/places.hpp"

#include "runtime/base/spelling.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace cafnode::conf {

namespace {

struct known_place {
  std::string_view name;
  std::int32_t latitude_millideg;
  std::int32_t longitude_millideg;
  std::string_view aliases; // regions of AWS, Google Cloud and Azure, and data centres, between spaces
};

constexpr std::array known_places{
    known_place{"amsterdam", 52370, 4900, "europe-west4 westeurope"},
    known_place{"ashburn", 39040, -77490, "us-east-1 us-east4 eastus eastus2 virginia"},
    known_place{"aurora", 41800, -88240, ""},
    known_place{"bahrain", 26070, 50560, "me-south-1"},
    known_place{"bangkok", 13760, 100500, "ap-southeast-7"},
    known_place{"beijing", 39900, 116410, ""},
    known_place{"berlin", 52520, 13400, "europe-west10"},
    known_place{"calgary", 51050, -114070, "ca-west-1"},
    known_place{"cape-town", -33920, 18420, "af-south-1"},
    known_place{"chicago", 41880, -87630, "northcentralus"},
    known_place{"dallas", 32780, -96800, "us-south1"},
    known_place{"delhi", 28610, 77210, "asia-south2"},
    known_place{"dubai", 25200, 55270, "me-central-1 uaenorth"},
    known_place{"dublin", 53350, -6260, "eu-west-1 northeurope ireland"},
    known_place{"frankfurt", 50110, 8680, "eu-central-1 europe-west3 germanywestcentral fr2"},
    known_place{"helsinki", 60170, 24940, "europe-north1"},
    known_place{"hong-kong", 22320, 114170, "ap-east-1 asia-east2 eastasia cn-hongkong hongkong hk1"},
    known_place{"hyderabad", 17390, 78490, "ap-south-2"},
    known_place{"iowa", 41260, -95860, "us-central1 centralus"},
    known_place{"istanbul", 41010, 28980, ""},
    known_place{"jakarta", -6210, 106850, "ap-southeast-3 asia-southeast2"},
    known_place{"johannesburg", -26200, 28050, "africa-south1 southafricanorth"},
    known_place{"kuala-lumpur", 3140, 101690, "ap-southeast-5"},
    known_place{"london", 51510, -130, "eu-west-2 europe-west2 uksouth ld4 slough"},
    known_place{"los-angeles", 34050, -118240, "us-west2"},
    known_place{"madrid", 40420, -3700, "europe-southwest1 spaincentral"},
    known_place{"melbourne", -37810, 144960, "ap-southeast-4 australia-southeast2"},
    known_place{"miami", 25760, -80190, ""},
    known_place{"milan", 45460, 9190, "eu-south-1 europe-west8 italynorth"},
    known_place{"montreal", 45500, -73570, "montr\u00e9al ca-central-1 northamerica-northeast1"},
    known_place{"mumbai", 19080, 72880, "ap-south-1 asia-south1 westindia"},
    known_place{"new-york", 40710, -74010, "newyork nyc ny4 ny5 secaucus"},
    known_place{"ohio", 39960, -83000, "us-east-2 us-east5"},
    known_place{"oregon", 45840, -119700, "us-west-2 us-west1"},
    known_place{"osaka", 34690, 135500, "ap-northeast-3 asia-northeast2 japanwest"},
    known_place{"oslo", 59910, 10750, "norwayeast"},
    known_place{"paris", 48860, 2350, "eu-west-3 europe-west9 francecentral"},
    known_place{"phoenix", 33450, -112070, "westus3"},
    known_place{"san-francisco", 37770, -122420, "us-west-1 westus"},
    known_place{"santiago", -33450, -70670, "southamerica-west1"},
    known_place{"sao-paulo", -23550, -46630, "s\u00e3o-paulo sa-east-1 southamerica-east1 brazilsouth"},
    known_place{"seattle", 47610, -122330, "westus2"},
    known_place{"seoul", 37570, 126980, "ap-northeast-2 asia-northeast3 koreacentral"},
    known_place{"shanghai", 31230, 121470, ""},
    known_place{"singapore", 1350, 103820, "ap-southeast-1 asia-southeast1 southeastasia sg1"},
    known_place{"south-carolina", 33200, -80010, "us-east1"},
    known_place{"st-ghislain", 50450, 3820, "europe-west1"},
    known_place{"stockholm", 59330, 18070, "eu-north-1"},
    known_place{"sydney", -33870, 151210, "ap-southeast-2 australia-southeast1 australiaeast"},
    known_place{"taipei", 25030, 121570, "ap-east-2 asia-east1"},
    known_place{"tel-aviv", 32090, 34780, "il-central-1 me-west1"},
    known_place{"tokyo", 35680, 139690, "ap-northeast-1 asia-northeast1 japaneast ty3"},
    known_place{"toronto", 43650, -79380, "northamerica-northeast2 canadacentral"},
    known_place{"warsaw", 52230, 21010, "europe-central2 polandcentral"},
    known_place{"zurich", 47380, 8540, "z\u00fcrich eu-central-2 europe-west6 switzerlandnorth"},
};

/// In the order of `venue`. Deribit is in Equinix LD4, Bybit in AWS Singapore, OKX in Alibaba Cloud Hong Kong, Binance
/// in AWS Tokyo.
constexpr std::array<std::string_view, 4> venue_sites{"london", "singapore", "hong-kong", "tokyo"};

/// The length of `name` if it stands in `text` as whole words, perhaps with a zone's letter after its number; else 0.
std::size_t match_length(std::string_view text, std::string_view name) {
  const auto at = text.find(name);
  if (at == std::string_view::npos || (at > 0 && text[at - 1] != '-'))
    return 0;
  auto rest = text.substr(at + name.size());
  rest = rest.substr(0, rest.find('-'));
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const bool is_suffix =
      is_digit(name.back()) ? rest.size() == 1 && !is_digit(rest.front()) : std::ranges::all_of(rest, is_digit);
  return rest.empty() || is_suffix ? name.size() : 0;
}

std::size_t best_match(std::string_view text, const known_place& place) {
  auto best = match_length(text, place.name);
  for (auto rest = place.aliases; !rest.empty();) {
    const auto alias = rest.substr(0, rest.find(' '));
    best = std::max(best, match_length(text, alias));
    rest.remove_prefix(std::min(alias.size() + 1, rest.size()));
  }
  return best;
}

std::optional<location> find_place(std::string_view name) {
  auto text = base::to_lower(base::trim_blanks(name));
  std::ranges::replace_if(
      text, [](char c) { return c == ' ' || c == '_' || c == ','; }, '-');
  const auto length = [&text](const known_place& place) { return best_match(text, place); };
  const auto& best = *std::ranges::max_element(known_places, {}, length);
  if (length(best) == 0)
    return std::nullopt;
  return location{std::string{best.name}, best.latitude_millideg, best.longitude_millideg};
}

bool take_prefix(std::string_view& text, std::string_view prefix) {
  text = base::trim_blanks(text);
  if (!text.starts_with(prefix))
    return false;
  text.remove_prefix(prefix.size());
  return true;
}

/// Takes one angle off the front of `text`, which is in lower case.
std::optional<double> take_degrees(std::string_view& text, std::string_view positive, std::string_view negative) {
  const bool has_minus = take_prefix(text, "-") || take_prefix(text, "\u2212");
  const bool has_sign = has_minus || take_prefix(text, "+");
  const auto digits = text.substr(0, text.find_first_not_of("0123456789."));
  double degrees = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), degrees);
  if (error != std::errc{} || end != digits.data() + digits.size())
    return std::nullopt;
  text.remove_prefix(digits.size());
  take_prefix(text, "\u00b0");
  if (has_sign)
    return has_minus ? -degrees : degrees;
  return !take_prefix(text, positive) && take_prefix(text, negative) ? -degrees : degrees;
}

} // namespace

base::result<location, std::string> parse_location(std::string_view text) {
  if (auto known = find_place(text))
    return std::move(*known);
  const auto lower = base::to_lower(text);
  std::string_view rest = lower;
  const auto latitude = take_degrees(rest, "n", "s");
  static_cast<void>(take_prefix(rest, ",") || take_prefix(rest, ";"));
  const auto longitude = take_degrees(rest, "e", "w");
  if (!latitude || !longitude || !base::trim_blanks(rest).empty())
    return base::failure{std::string{"is neither a built-in place nor a latitude and a longitude"}};
  if (std::abs(*latitude) > 90)
    return base::failure{std::string{"has a latitude beyond 90 degrees; the latitude comes first"}};
  if (std::abs(*longitude) > 180)
    return base::failure{std::string{"has a longitude beyond 180 degrees"}};
  return location{{},
                  static_cast<std::int32_t>(std::lround(*latitude * 1000)),
                  static_cast<std::int32_t>(std::lround(*longitude * 1000))};
}

std::optional<location> location_of(const node_config& node) {
  const auto given = parse_location(node.location);
  return given ? given.value() : find_place(node.region);
}

std::optional<location> location_of(const exchange_config& exchange) {
  const auto given = parse_location(exchange.location);
  return given ? given.value() : find_place(venue_sites.at(static_cast<std::size_t>(exchange.venue)));
}

} // namespace cafnode::conf
