#pragma once

#include "sim/host/dialect.hpp"
#include "sim/host/fault_injector.hpp"
#include "sim/line/http_call.hpp"

#include <boost/json/value.hpp>

#include <cstdint>
#include <string_view>

namespace cafnode::sim {

/// What a control call answers.
struct control_answer {
  int status = 200;
  boost::json::value body;
};

/// What the control API answers, whatever its calls come over. `GET /` lists what there is.
class control_api {
public:
  control_api(host_services& host, fault_injector& faults, dialect& spoken, const venue& which) noexcept
      : host_{host}, faults_{faults}, dialect_{spoken}, venue_{which} {}

  [[nodiscard]] control_answer serve(const http_call& call);

private:
  control_answer get(std::string_view path, const boost::json::object& query);
  control_answer post(std::string_view path, const boost::json::object& body);
  control_answer remove(std::string_view path, const boost::json::object& query);
  [[nodiscard]] boost::json::value list_connections(bool only_heartbeats) const;
  [[nodiscard]] boost::json::value list_accounts() const;
  [[nodiscard]] boost::json::value list_faults() const;
  [[nodiscard]] boost::json::value status() const;
  [[nodiscard]] boost::json::value list_labels_used_twice() const;
  control_answer list_orders(const boost::json::object& query);
  control_answer add_fault(const boost::json::object& body);
  control_answer renew(const boost::json::object& body);
  control_answer kill(boost::json::object body);
  control_answer move_market(const boost::json::object& body);
  control_answer move_price(const boost::json::object& body, bool releases);
  control_answer fill_partly(const boost::json::object& body);
  control_answer set_balance(const boost::json::object& body);
  control_answer list_books(const boost::json::object& query);
  control_answer change_settings(const boost::json::object& body);
  control_answer put_key(const boost::json::object& body);
  control_answer revoke_key(std::string_view client_id);

  host_services& host_;
  fault_injector& faults_;
  dialect& dialect_;
  const venue& venue_;
};

} // namespace cafnode::sim
