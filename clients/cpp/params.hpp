#pragma once

#include "clients/cpp/decode.hpp"
#include "clients/cpp/requests.hpp"

/// The parameters of requests. What is empty is left out.
namespace cafnode::strategy {

void add_param(json::object& params, std::string_view name, std::string_view text);
void add_param(json::object& params, std::string_view name, std::optional<number> value);

[[nodiscard]] json::object params_of(const new_order& order);
[[nodiscard]] json::object params_of(const subscription& wanted);
[[nodiscard]] json::object params_of(std::initializer_list<std::pair<std::string_view, std::string_view>> texts);

} // namespace cafnode::strategy
