#pragma once

#include <type_traits>

namespace cafnode::base {

/// For `emplace`, `make_shared` and `std::in_place`: the result of `make` is built where it stays. Moving a struct of
/// ten strings there instead takes 400 instructions.
template<class Make>
class built_in_place {
public:
  explicit built_in_place(Make make) : make_{make} {}

  operator std::invoke_result_t<Make>() const { return make_(); }

private:
  Make make_;
};

} // namespace cafnode::base
