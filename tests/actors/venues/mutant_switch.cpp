#include "runtime/base/points.hpp"

#include <cstdlib>

namespace cafnode::test {

namespace {

/// Turns on the mutant that $CAFNODE_TEST_MUTANT names, for all tests of this program: then one of them must fail.
class mutant_switch final : public base::point_desk {
public:
  bool fires(std::string_view) override { return false; }

  bool is_on(std::string_view mutant) override { return named_ != nullptr && mutant == named_; }

private:
  const char* named_ = std::getenv("CAFNODE_TEST_MUTANT");
};

mutant_switch the_switch;
const base::point_scope switch_scope{the_switch};

} // namespace

} // namespace cafnode::test
