#include "actors/session/account_names.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

TEST_CASE("an account has one name, and a name one account, also after a restart") {
  const account_site site{"deribit", "host:443", "x"};
  account_names names;
  CHECK_FALSE(names.can_confuse(site, "x/main"));
  names.learn("first", site, "1", "x/main");
  names.learn("sub-account", site, "2", "x/main");
  names.learn("second entry", {"deribit", "host:443", "y"}, "1", "y/desk");
  names.learn("other address", {"deribit", "mirror:443", "x"}, "1", "x/main");
  names.learn("other site", {"deribit", "test:443", "z"}, "1", "z/main");
  names.learn("other market", {"deribit spot", "host:443", "x"}, "1", "x/main");
  const account_names stored{names.text()};
  CHECK(stored.name_of("first") == "x/main");
  CHECK(stored.name_of("sub-account") == "x/main-2");
  CHECK(stored.name_of("second entry") == "x/main");
  CHECK(stored.name_of("other address") == "x/main");
  CHECK(stored.name_of("other site") == "z/main");
  CHECK(stored.name_of("other market") == "x/main-1");
  CHECK_FALSE(stored.name_of("unseen").has_value());
  CHECK(stored.can_confuse(site, "x/new"));
}

} // namespace cafnode::session
