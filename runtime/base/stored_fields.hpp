#pragma once

#include <type_traits>

/// Lists the stored fields of a struct, as `of.first, of.second`, for the readers and writers of envelope.hpp. It
/// stands in the struct's namespace.
// NOLINTNEXTLINE(cppcoreguidelines-macro-usage): only a macro can take the members of a parameter that it declares.
#define CAFNODE_STORED(Record, ...)                                                                                    \
  template<class Archive>                                                                                              \
  void fields(Archive& all, [[maybe_unused]] std::type_identity_t<Record>& of) {                                       \
    all(__VA_ARGS__);                                                                                                  \
  }
