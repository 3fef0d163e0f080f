#pragma once

#include <boost/asio/awaitable.hpp>

namespace cafnode::strategy {

/// Does nothing until it is awaited.
template<class Value>
using task = boost::asio::awaitable<Value>;

} // namespace cafnode::strategy
