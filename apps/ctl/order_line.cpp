#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::ctl {

namespace {

/// The full name for an abbreviation that traders use; other text stays as it is.
std::string time_in_force_of(const std::string& typed) {
  for (const auto& [abbreviation, name] : {std::pair{"gtc", "good_til_cancelled"},
                                           {"day", "good_til_day"},
                                           {"fok", "fill_or_kill"},
                                           {"ioc", "immediate_or_cancel"}})
    if (CLI::ignore_case(typed) == abbreviation)
      return name;
  return typed;
}

void add_stop_options(CLI::App& place, CLI::Option_group& kind, new_order& order) {
  // Without a price, a stop is a market stop.
  const auto take = [&order, &kind](const std::string& price) {
    order.trigger_price = price;
    kind.require_option(0, 1);
  };
  CLI::Option* stop =
      place
          .add_option_function<std::string>(
              "--trigger-price", take, "Place a stop that fires at this price; without --price it is a market stop")
          ->check(check_text);
  place.add_option("--trigger", order.trigger, "The kind of stop; by default stop_loss")
      ->check(CLI::IsMember({"stop_loss", "take_profit"}))
      ->transform([](std::string typed) {
        std::ranges::replace(typed, '-', '_');
        return typed;
      })
      ->needs(stop);
  place.add_option("--trigger-by", order.trigger_by, "The price that the stop watches; by default mark")
      ->check(CLI::IsMember({"mark", "last"}))
      ->needs(stop);
  place.add_flag("--protective", order.is_protective, "Keep this reduce-only stop through halts and `cancel --all`")
      ->needs(stop);
  place
      .add_option("--pair-with", order.pair_with,
                  "The id of another exit order; when either is filled, the other is cancelled")
      ->check(check_text);
  place.add_option("--key", order.key, "The strategy key whose position this reduce-only order closes")
      ->check(check_text);
}

void add_place(CLI::App& orders, line& said) {
  CLI::App* place = add(
      orders, "place", "Place one order", [](const line& with) { return place_order(with.chosen, with.order); }, said);
  place->add_option("CONNECTION", said.order.connection, "The pool or the connection")->required();
  place->add_option("SIDE", said.order.side, "buy or sell")->required()->check(CLI::IsMember({"buy", "sell"}));
  place
      ->add_option("AMOUNT", said.order.amount,
                   "The amount, in the exchange's unit: USD for BTC-PERPETUAL; see `instrument show`")
      ->required();
  place->add_option("INSTRUMENT", said.order.instrument, "For example BTC-PERPETUAL")->required();
  CLI::Option_group* kind = place->add_option_group("kind", "One of");
  kind->add_option("--price", said.order.price, "A limit order at this price; a combo's price may be zero or negative")
      ->check(check_text);
  kind->add_flag("--market", said.market, "A market order, which trades at once at the best available prices");
  kind->require_option(1);
  place
      ->add_option("--id", said.order.id,
                   "Your own name for the order; with it, repeating the command places no second order")
      ->check(check_text);
  place
      ->add_option("--tif", said.order.tif,
                   "A limit order's time in force, or gtc, day, fok or ioc; a market order ignores it")
      ->check(CLI::IsMember({"good_til_cancelled", "good_til_day", "fill_or_kill", "immediate_or_cancel"}))
      ->transform(time_in_force_of);
  place->add_flag("--post-only", said.order.post_only, "Refuse the order if it would trade at once");
  place->add_flag("--reduce-only", said.order.reduce_only, "The order may only reduce a position");
  place
      ->add_option("--after-loss", said.order.after_loss,
                   "If the order's connection is lost: place the rest again (restore, the default for a resting "
                   "order), do nothing (leave), or cancel the rest (cancel)")
      ->check(CLI::IsMember({"restore", "leave", "cancel"}));
  add_stop_options(*place, *kind, said.order);
}

/// Which order a command is about.
void add_name(CLI::App& command, line& said) {
  command.add_option("ORDER", said.which.name, "The order's id, its label, or the exchange's id for it")
      ->required()
      ->check(check_text);
  command
      .add_option("--connection", said.which.connection,
                  "The order's connection; needed only if two connections have an order of this name")
      ->check(check_text);
}

/// The form `CONNECTION LABEL`. To be added behind ORDER and --connection: options are read in the order of adding.
void add_label(CLI::App& command, line& said) {
  const auto take = [&said](const std::string& label) {
    said.which.connection = std::exchange(said.which.name, label);
  };
  command
      .add_option_function<std::string>(
          "LABEL", take, "With two arguments, the first is the connection, and this is the order's label")
      ->check(check_text)
      ->excludes("--connection");
}

void add_cancel(CLI::App& orders, line& said) {
  const auto run = [](const line& with) {
    const auto& which = with.orders;
    return which.all ? cancel_all_orders(with.chosen, {with.name, with.which.connection, which.instrument, which.side,
                                                       with.key, with.order.is_protective})
                     : cancel_order(with.chosen, with.which);
  };
  CLI::App* cancel =
      add(orders, "cancel", "Cancel one order, or all; a cancelled order is never placed again", run, said);
  CLI::Option* name =
      cancel->add_option("ORDER", said.which.name, "The order's id, its label, or the exchange's id for it")
          ->check(check_text);
  CLI::Option* all = cancel
                         ->add_flag("--all", said.orders.all,
                                    "Cancel all matching orders in the cluster, and wait until they are gone")
                         ->excludes(name);
  cancel->add_option("--connection", said.which.connection, "Only orders of this connection or pool")
      ->check(check_text);
  add_label(*cancel, said);
  cancel->add_option("--pool", said.name, "With --all: only this pool")->check(check_text)->needs(all);
  cancel->add_option("--instrument", said.orders.instrument, "With --all: only this instrument")
      ->check(check_text)
      ->needs(all);
  cancel->add_option("--side", said.orders.side, "With --all: only this side")
      ->check(CLI::IsMember({"buy", "sell"}))
      ->needs(all);
  cancel->add_option("--key", said.key, "With --all: only this strategy key")->check(check_text)->needs(all);
  cancel->add_flag("--protective", said.order.is_protective, "With --all: cancel protective stops too")->needs(all);
  cancel->parse_complete_callback([name, all] {
    if (name->count() == 0 && all->count() == 0)
      throw CLI::RequiredError{"ORDER or --all"};
  });
}

void add_changes(CLI::App& orders, line& said) {
  CLI::App* edit = add(
      orders, "edit", "Change an open order",
      [](const line& with) {
        return edit_order(with.chosen, with.which, with.amount, with.price, with.order.trigger_price);
      },
      said);
  add_name(*edit, said);
  add_label(*edit, said);
  CLI::Option_group* terms = edit->add_option_group("terms", "One or more of");
  terms->add_option("--amount", said.amount, "The new total amount, including what is filled")->check(check_text);
  terms->add_option("--price", said.price, "The new price")->check(check_text);
  terms->add_option("--trigger-price", said.order.trigger_price, "The new trigger of a stop")->check(check_text);
  terms->require_option(1, 3);
  add_cancel(orders, said);
  CLI::App* reconcile = add(
      orders, "reconcile", "Compare a connection's open orders with the exchange now",
      [](const line& with) { return reconcile_orders(with.chosen, with.name); }, said);
  reconcile->add_option("CONNECTION", said.name, "The connection")->required()->check(check_text);
}

void add_filter(CLI::App& command, line& said) {
  command.add_option("CONNECTION", said.orders.connection, "Only this connection; by default all")->check(check_text);
  command
      .add_option("--state", said.orders.state,
                  "Only these states, separated by commas; live means all unfinished orders")
      ->type_name("{live,open,untriggered,triggered,in_doubt,unknown,filled,cancelled,rejected}")
      ->check(check_text);
  command.add_option("--instrument", said.orders.instrument, "Only this instrument")->check(check_text);
  command.add_option("--side", said.orders.side, "buy or sell")->check(CLI::IsMember({"buy", "sell"}));
  command.add_option("--key", said.orders.key, "Only this strategy key")->check(check_text);
}

} // namespace

void add_orders(CLI::App& app, line& said) {
  CLI::App* orders = add_group(app, "order", "List, place, edit and cancel orders");
  CLI::App* list = add(
      *orders, "ls", "List the live orders; orders in doubt come first",
      [](const line& with) { return list_orders(with.chosen, with.orders); }, said);
  add_filter(*list, said);
  list->add_flag("-a,--all", said.orders.all, "Also list the latest finished orders");
  add_watch(*list, said);
  CLI::App* show = add(
      *orders, "show", "Show one order's history, and what it waits for",
      [](const line& with) { return show_order(with.chosen, with.which); }, said);
  add_name(*show, said);
  add_watch(*show, said);
  add_place(*orders, said);
  add_changes(*orders, said);
  CLI::App* all = add(
      *orders, "export", "Print all orders in the node's memory as lines of JSON, with attempts and fills",
      [](const line& with) { return export_orders(with.chosen, with.orders, with.as_csv); }, said);
  add_filter(*all, said);
  all->add_flag("--csv", said.as_csv, "Print CSV instead, for a spreadsheet");
}

void add_fills(CLI::App& app, line& said) {
  CLI::App* fills = add(
      app, "fills", "Show the latest fills", [](const line& with) { return tail_fills(with.chosen, with.fills); },
      said);
  fills->add_option("-n", said.fills.count, "How many fills to show")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  fills->add_option("--after", said.fills.after, "Show instead all fills after this number")->check(check_sequence);
  fills->add_flag("--own", said.fills.own,
                  "Show the fills of this node's own connections, instead of the pools' fills");
  fills->add_flag("-f,--follow", said.fills.follow, "Keep printing new fills");
}

} // namespace cafnode::ctl
