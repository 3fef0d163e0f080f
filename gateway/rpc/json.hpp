#pragma once

#include "control/json_writer.hpp"
#include "control/params.hpp"
#include "runtime/exact_json/value.hpp"

/// The gateway reads and writes JSON as the control API does.
namespace cafnode::gateway {

using control::json_writer;
using control::param;
using control::param_fault;
using control::params;
using control::params_in;
using control::text_kind;
using exact_json::parse_json;
using json = exact_json::value;

} // namespace cafnode::gateway
