import type {VNode} from "preact";
import {cancelAll, cancelOrder} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Dashboard, Order, OrderDetail} from "../api/types";
import {isPooled, memberNames, queryOf, useViews} from "../api/views";
import {count, time, UNKNOWN} from "../format";
import {orderTotals} from "../map/problems";
import {Amount, type Market, useExchanges, useUnits} from "../parts/amount";
import {State} from "../parts/badges";
import {Facts, named, Pager, Panel, Search, Select, Tabs} from "../parts/controls";
import {type Column, DataTable, Problem, Problems} from "../parts/data_table";
import {linkHere, linkTo, parameter} from "../route";
import {isOver, type ListedOrder, stateOf, useOrders} from "./order_list";
import {OrderStory} from "./order_story";
import {stopKind, triggerText} from "./order_terms";

/** The columns that make room for an order's panel: a price that is cut off would read as another. */
const LEFT_TO_PANEL = ["Exchange", "Connection", "Placed, UTC", "Action"];

const nameOf = (order: Order): string => order.id || order.label;

const keyLink = ({key}: Order): VNode | undefined =>
  key ? <a href={linkTo("strategies", {key})}>{key}</a> : undefined;

interface OrderProps<Shown> {
  order: Shown;
  node?: string; // that has the order, unless it is a pool's
  dashboard: Dashboard;
}

/** Nodes do not relay requests for their own orders. */
function CancelButton({order, node, dashboard}: OrderProps<Order>): VNode {
  if (node && node !== dashboard.cluster.node) return <small class="muted">cancel on {node}</small>;
  return <ActionButton label="Cancel" action={cancelOrder(order)} />;
}

function OrderDetails({order, node, dashboard}: OrderProps<OrderDetail>): VNode {
  return (
    <>
      <p class="standing">
        <State of={stateOf(order, order.connection_now.phase)} />
        <span>
          {order.side} {order.amount} {order.instrument} {order.type === "market" ? "at market" : `at ${order.price}`}
        </span>
      </p>
      {order.deserted && <Problem text="Its connection was removed, so nobody looks after it. Look at the exchange." />}
      {order.waiting && !order.deserted && <Problem text={`It waits ${order.waiting}.`} />}
      {order.refusal && <Problem text={`It was lost, and the exchange refused to take it again: ${order.refusal}`} />}
      {order.note && <p class="muted">{order.note}</p>}
      <Facts
        of={[
          ["Connection", node ? `${order.connection} on ${node}` : order.connection],
          ["Filled", `${order.filled} of ${order.amount}`],
          ["After a loss", order.after_loss],
        ]}
      />
      {order.trigger && (
        <Facts
          of={[
            ["Kind", stopKind(order)],
            ["Trigger", triggerText(order)],
            ["Paired with", order.pair_with ?? UNKNOWN],
          ]}
        />
      )}
      {order.key && (
        <Facts
          of={[
            ["Key", keyLink(order)],
            ["Strategy's label", order.strategy_label || UNKNOWN],
          ]}
        />
      )}
      {!isOver(order) && <CancelButton order={order} node={node} dashboard={dashboard} />}
      <OrderStory story={order.story} />
    </>
  );
}

/** An order that is looked up by its ID alone may be on any node, and on several. */
function OrderPanel({name, dashboard}: {name: string; dashboard: Dashboard}): VNode {
  const nodes = parameter("at") ? [parameter("at")] : memberNames(dashboard);
  const query = queryOf({name, connection: parameter("at") && parameter("of"), any_key: "1"});
  const answers = useViews<never, OrderDetail>(nodes.map((node) => ({view: "order", node, query})));
  const found = new Map(
    answers.flatMap(({node, head}) =>
      head ? [[isPooled(dashboard, head.connection) ? undefined : node, head] as const] : [],
    ),
  );
  const failed = answers.filter(({error}) => error && error.code !== "not_found");
  return (
    <Panel title={name} closes={{order: "", at: "", of: ""}}>
      <Problems sources={failed} />
      {found.size > 1 && <Problem text={`${found.size} orders have this ID.`} />}
      {failed.length === 0 && answers.every(({error}) => error) && <p class="empty">No such order is known.</p>}
      {[...found].map(([node, order]) => (
        <OrderDetails key={node} order={order} node={node} dashboard={dashboard} />
      ))}
    </Panel>
  );
}

/** Who runs its connection now, which says nothing about a finished order of a pool. */
function ownerOf({connection, source}: ListedOrder, {pools}: Dashboard): string {
  const pooled = pools.flatMap(({connections}) => connections).find(({name}) => name === connection);
  return pooled ? (parameter("show") !== "finished" && pooled.node) || "" : source;
}

/** Related facts share a cell, so that the table fits a laptop's screen. */
function useColumns(dashboard: Dashboard, rows: Market[], isFinished: boolean): Column<ListedOrder & Market>[] {
  const unitOf = useUnits(rows);
  const cancel: Column<ListedOrder> = {
    name: "Action",
    cell: (order) => (
      <CancelButton
        order={order}
        node={isPooled(dashboard, order.connection) ? undefined : order.source}
        dashboard={dashboard}
      />
    ),
  };
  return [
    {
      name: "Order",
      cell: (order) => (
        <>
          <a
            class="order-id"
            title={nameOf(order)}
            href={linkHere({order: nameOf(order), at: order.source, of: order.connection})}
          >
            {nameOf(order)}
          </a>
          {order.key && <small class="below">key {keyLink(order)}</small>}
        </>
      ),
    },
    {name: "State", cell: (order) => <State of={stateOf(order, order.phase)} />},
    {name: "Exchange", cell: (order) => order.exchange || UNKNOWN},
    {name: "Instrument", cell: (order) => order.instrument},
    {
      name: "Side",
      cell: (order) => (
        <>
          <span class={order.side}>{order.side}</span>
          {order.trigger && <small class="below stop">{stopKind(order)}</small>}
        </>
      ),
    },
    {
      name: "Amount",
      kind: "number",
      cell: (order) => (
        <>
          <Amount of={order.amount} unit={unitOf(order)} />
          {order.filled !== "0" && <small class="below">{order.filled} filled</small>}
        </>
      ),
    },
    {
      name: "Price",
      kind: "number",
      cell: (order) => (
        <>
          {order.type === "market" ? "market" : order.price}
          {order.trigger && <small class="below stop">{triggerText(order)}</small>}
        </>
      ),
    },
    {
      name: "Connection",
      cell: (order) => (
        <>
          {order.connection}
          <small class="below">{ownerOf(order, dashboard)}</small>
        </>
      ),
    },
    {name: "Placed, UTC", kind: "code", cell: (order) => time(order.placed_ms, stream.now, "s")},
    ...(!isFinished && stream.scopes.some((scope) => scope !== "read") ? [cancel] : []),
  ];
}

export function OrdersPage({dashboard}: {dashboard: Dashboard}): VNode {
  const isFinished = parameter("show") === "finished";
  const {rows: listed, sources} = useOrders(dashboard, isFinished);
  const rows = useExchanges(dashboard, listed);
  const columns = useColumns(dashboard, rows, isFinished);
  const {open, inDoubt, restoring} = orderTotals(dashboard);
  const isPart = sources.some(({head}) => head?.next) || parameter("after") !== "";
  const selected = parameter("order");
  return (
    <div class="split">
      <section class="card" aria-label="Orders">
        <div class="filters">
          <Tabs
            name="show"
            label="Which orders"
            choices={[
              ["", "Open"],
              ["finished", "Finished"],
            ]}
          />
          <Search name="connection" label="Pool or connection" />
          <Search name="instrument" label="Instrument" hint="BTC-PERPETUAL" />
          <Search name="key" label="Key" />
          <Select name="side" label="Side" choices={[["", "both"], ...named(["buy", "sell"])]} />
          <Select
            name="node"
            label="Held by"
            choices={[
              ["", "pools and nodes"],
              ...memberNames(dashboard).map((name): [string, string] => [name, `${name}, outside pools`]),
            ]}
          />
          <Search name="order" label="Find an ID" resets={{at: "", of: ""}} />
          <ActionButton label="Cancel all" action={cancelAll(dashboard.pools.map(({name}) => name))} />
        </div>
        {isFinished && (
          <p class="muted">The latest of each connection. Name one to see more of it, or find an order by its ID.</p>
        )}
        {!isFinished && isPart && (
          <Problem
            text={`Only some of ${count(open + inDoubt + restoring)} live orders are shown, those in trouble first.`}
          />
        )}
        <DataTable
          label="Orders"
          rows={rows}
          sources={sources}
          empty="No order matches."
          rowKey={(order) => `${order.source}/${order.connection}/${order.number}`}
          rowClass={(order) =>
            nameOf(order) === selected && parameter("of", order.connection) === order.connection
              ? "selected"
              : order.in_doubt
                ? "alarming"
                : undefined
          }
          columns={selected ? columns.filter(({name}) => !LEFT_TO_PANEL.includes(name)) : columns}
        />
        <Pager sources={sources} narrow="Choose a pool, a connection or a node to page through them." />
      </section>
      {selected && <OrderPanel name={selected} dashboard={dashboard} />}
    </div>
  );
}
