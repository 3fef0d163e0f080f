# Sets `maintainer`: whoever makes the package, by Debian's usual variables.
set(maintainer "The caf-node authors <maintainers@caf-node.invalid>")
if(NOT "$ENV{DEBFULLNAME}" STREQUAL "" AND NOT "$ENV{DEBEMAIL}" STREQUAL "")
  set(maintainer "$ENV{DEBFULLNAME} <$ENV{DEBEMAIL}>")
endif()
