#include "control/dashboard/dashboard_model.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_metrics.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/node.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <doctest/doctest.h>

using namespace cafnode;
using egress::proxy_state;

namespace {

/// Ready proxies p0, p1, ... of the group g for deribit.
egress::egress_view ready_proxies(std::size_t count) {
  egress::egress_view view;
  auto& group = view.groups.emplace_back();
  group.name = "g";
  group.exchange = "deribit";
  for (std::size_t number = 0; number < count; ++number) {
    auto& route = view.routes.emplace_back();
    route.id = "p" + std::to_string(number);
    route.group = "g";
    route.exchange = "deribit";
    route.address = "10.0.0.1";
    route.state = proxy_state::ready;
  }
  return view;
}

std::string counts_json(const egress::egress_view& view, std::optional<std::string_view> exchange) {
  const auto wrapped = [](const auto& counts) {
    return counts ? R"({"egress":)" + control::api::to_json(*counts) + "}" : "{}";
  };
  return exchange ? wrapped(control::describe_link_proxies(view, *exchange))
                  : wrapped(control::describe_proxy_counts(view));
}

std::string scrape_of(observe::registry& metrics, const egress::egress_view& view) {
  control::renew_egress_metrics(metrics, view);
  return metrics.render();
}

bool has_sample(const std::string& scrape, const std::string& sample) {
  return scrape.find("\ncaf_node_" + sample + "\n") != std::string::npos;
}

} // namespace

SCENARIO("a limit keeps the active proxies and those in trouble, in their order") {
  auto view = ready_proxies(1000);
  view.routes[999].connections = {"a"};
  view.routes[500].state = proxy_state::banned;
  const auto body = boost::json::parse(control::egress_json(view, 3));
  CHECK(body.at("total") == 1000);
  REQUIRE(body.at("proxies").as_array().size() == 3);
  CHECK(body.at_pointer("/proxies/0/active") == false);
  CHECK(body.at_pointer("/proxies/1/state") == "banned");
  CHECK(body.at_pointer("/proxies/2/id") == "p999");
  CHECK(body.at_pointer("/proxies/2/active") == true);
  view.routes[700].state = view.routes[800].state = proxy_state::checking;
  view.routes[800].cause = "connection refused";
  CHECK(control::notable_routes(view, 3).at(1)->id == "p800");
}

SCENARIO("a line of the map counts a thousand proxies and names a few; one without proxies has nothing") {
  auto view = ready_proxies(1000);
  view.routes[999].connections = {"a"};
  view.routes[7].state = proxy_state::ejected;
  const auto text = counts_json(view, "deribit");
  CHECK(text.starts_with(R"({"egress":{"proxies":1000,"ready":999,"active":1,"waiting":0,"serving":true,)"));
  CHECK(text.ends_with(R"({"id":"p999","state":"ready","active":true}]}})"));
  CHECK(text.size() < 600);
  CHECK(counts_json(view, "other") == "{}");
  CHECK(counts_json({}, std::nullopt) == "{}");
}

SCENARIO("the dashboard shows a node's proxies only while that node answers") {
  control::dashboard_parts parts{exact_json::parse_or_null(R"({"nodes":[{"name":"n","state":"up"}]})"), {}, {}, {}};
  parts.summaries["n"] = {
      exact_json::parse_or_null(R"({"egress":{"ready":2},"exchanges":[{"name":"x","egress":{"ready":1}}]})"), true};
  const boost::json::value current = boost::json::parse(control::build_dashboard(parts).written());
  CHECK(current.at_pointer("/nodes/0/egress/ready") == 2);
  CHECK(current.at_pointer("/exchanges/0/links/0/egress/ready") == 1);
  parts.summaries["n"].is_current = false;
  CHECK(control::build_dashboard(parts).written().find("egress") == std::string::npos);
}

SCENARIO("the status names groups that cannot serve, lists and bans, in a few lines; an ejection is none of them") {
  auto view = ready_proxies(20);
  view.routes[0].state = proxy_state::ejected;
  CHECK(control::egress_troubles(view).empty());
  view.groups[0].trouble = "none is ready";
  view.groups[0].list_trouble = "it hangs";
  view.file_trouble = "it is gone";
  view.routes[1].state = proxy_state::banned;
  view.routes[2].logins_refused = {"alpha"};
  CHECK(control::egress_troubles(view) ==
        std::vector<std::string>{"proxy group g cannot serve deribit: none is ready",
                                 "the file of proxies is not usable: it is gone",
                                 "the list of proxy group g needs attention: it hangs",
                                 "deribit has banned the address 10.0.0.1 of proxy p1",
                                 "deribit refuses the key of alpha through proxy p2"});
  for (auto& route : view.routes)
    route.state = proxy_state::refused;
  CHECK(control::egress_troubles(view).size() == 8);
  CHECK(control::egress_troubles(view).back().starts_with("and 17 more"));
}

SCENARIO("proxies that fail are counted, and new ones are not; a group says once that it cannot serve") {
  auto view = ready_proxies(4);
  view.routes[0].state = proxy_state::ejected;
  view.routes[1].state = view.routes[2].state = proxy_state::checking;
  view.routes[1].cause = "connection refused";
  CHECK(counts_json(view, std::nullopt).ends_with(R"("serving":true,"failing":2}})"));
  view.groups[0].trouble = "no proxy of the group g can serve: p0 fails";
  CHECK(control::egress_troubles(view) == std::vector<std::string>{"proxy group g cannot serve deribit: p0 fails"});
}

SCENARIO("a proxy's series follow its state, and go when it goes") {
  observe::registry metrics;
  auto view = ready_proxies(2);
  view.routes[1].role = conf::proxy_role::backup;
  view.routes[1].connections = {"a", "b"};
  view.routes[1].score.budget = 250;
  const std::string group = R"({exchange="deribit",group="g",)";
  auto scrape = scrape_of(metrics, view);
  CHECK(has_sample(scrape, "proxy_state" + group + R"(proxy="p0",state="ready"} 1)"));
  CHECK(has_sample(scrape, "proxy_score_ratio" + group + R"(proxy="p1",factor="budget"} 0.25)"));
  CHECK(has_sample(scrape, "egress_connections" + group + R"(role="backup"} 2)"));
  view.routes.pop_back();
  view.routes[0].state = proxy_state::slow;
  scrape = scrape_of(metrics, view);
  CHECK(scrape.find(R"("p1")") == std::string::npos);
  CHECK(scrape.find(R"(proxy="p0",state="ready")") == std::string::npos);
  CHECK(scrape_of(metrics, {}).find("\ncaf_node_") == std::string::npos);
}

SCENARIO("a thousand proxies overflow no metric, and their group counts all") {
  observe::registry metrics;
  const auto scrape = scrape_of(metrics, ready_proxies(1000));
  CHECK(scrape.find(R"("other")") == std::string::npos);
  CHECK(has_sample(scrape, R"(egress_proxies{exchange="deribit",group="g",state="ready"} 1000)"));
}
