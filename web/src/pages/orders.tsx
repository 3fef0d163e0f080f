import type {VNode} from "preact";
import {cancelAll} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Table, ViewRequest} from "../api/subscription";
import type {Dashboard, Order, OrderDetail} from "../api/types";
import {isPooled, memberNames, queryOf, useViews} from "../api/views";
import {time, UNKNOWN, words} from "../format";
import {State} from "../parts/badges";
import {Facts, named, Pager, Panel, Search, Select, Tabs} from "../parts/controls";
import {DataTable, merged, Problems} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {historyOf} from "./order_history";

const PAGE_ROWS = 150;
const FINISHED = "filled,cancelled,rejected";

const nameOf = (order: Order): string => order.id || order.label;
const stateOf = (order: Order): string => (order.in_doubt ? "in_doubt" : order.lost ? "being_restored" : order.state);

/** A pool's orders are in the log, so any node has them. A node's own orders are only there. */
function requestsFor(dashboard: Dashboard, state: string, after: string): ViewRequest[] {
  const [node, connection] = [parameter("node"), parameter("connection").toLowerCase()];
  const isInPool = isPooled(dashboard, connection);
  const pools = isInPool ? [connection] : node || connection ? [] : dashboard.pools.map(({name}) => name);
  const nodes = (isInPool ? [] : node ? [node] : memberNames(dashboard)).filter(
    (name) => state !== "in_doubt" || dashboard.nodes.some((each) => each.name === name && each.orders.in_doubt > 0),
  );
  const sources = pools.length + nodes.length;
  const limit = String(state === "in_doubt" ? PAGE_ROWS : Math.ceil(PAGE_ROWS / Math.max(1, sources)));
  const query = {
    state,
    instrument: parameter("instrument"),
    side: parameter("side"),
    limit,
    after: sources === 1 ? after : "",
  };
  return [
    ...pools
      .filter(() => state !== "in_doubt" || dashboard.pools.some((pool) => pool.in_doubt > 0))
      .map((name) => ({view: "orders", node: dashboard.cluster.node, query: queryOf({...query, connection: name})})),
    ...nodes.map((name) => ({view: "orders", node: name, query: queryOf({...query, connection, own: "1"})})),
  ];
}

function useOrders(dashboard: Dashboard): {rows: (Order & {source: string})[]; sources: Table<Order>[]} {
  const isFinished = parameter("show") === "finished";
  const doubtful = useViews<Order>(isFinished ? [] : requestsFor(dashboard, "in_doubt", ""));
  const sources = useViews<Order>(requestsFor(dashboard, isFinished ? FINISHED : "live", parameter("after")));
  const all = merged([...doubtful, ...sources]).map((order) =>
    isPooled(dashboard, order.connection) ? {...order, source: dashboard.cluster.node} : order,
  );
  const rows = [
    ...new Map(all.map((order) => [`${order.source}/${order.connection}/${order.number}`, order])).values(),
  ];
  rows.sort(
    (a, b) =>
      Number(b.in_doubt) - Number(a.in_doubt) ||
      Number(b.lost) - Number(a.lost) ||
      (isFinished ? b.placed_ms - a.placed_ms : 0),
  );
  const having = sources.filter(({error}) => error?.code !== "not_found"); // a connection is on some nodes only
  return {rows, sources: having.length > 0 ? having : sources.slice(0, 1)};
}

/** An order that is looked up by its ID alone may be on any node. */
function OrderPanel({name, dashboard}: {name: string; dashboard: Dashboard}): VNode {
  const nodes = parameter("at") ? [parameter("at")] : memberNames(dashboard);
  const answers = useViews<never, OrderDetail>(
    nodes.map((node) => ({
      view: "order",
      node,
      query: queryOf({name, connection: parameter("at") && parameter("of")}),
    })),
  );
  const order = answers.find(({head}) => head)?.head;
  const failed = answers.filter(({error}) => error && error.code !== "not_found");
  return (
    <Panel title={name} closes={{order: "", at: "", of: ""}}>
      {!order && <Problems sources={failed} />}
      {answers.every(({error}) => error) && failed.length < answers.length && (
        <p class="empty">No such order is known.</p>
      )}
      {order && (
        <>
          <p class="standing">
            <State of={stateOf(order)} />
            <span>
              {order.side} {order.amount} {order.instrument}{" "}
              {order.type === "market" ? "at market" : `at ${order.price}`}
            </span>
          </p>
          {order.waits_for && <p class="problem">It waits for: {words(order.waits_for)}</p>}
          {order.note && <p class="muted">{order.note}</p>}
          <Facts
            of={[
              ["Connection", order.connection],
              ["Filled", `${order.filled} of ${order.amount}`],
              ["After a loss", order.after_loss],
            ]}
          />
          <h3>History, UTC</h3>
          <ol class="timeline">
            {historyOf(order)
              .slice(-100)
              .map(({at, text, tone}, place) => (
                <li key={place} class={`tone-${tone}`}>
                  <time>{time(at, stream.now)}</time>
                  {text}
                </li>
              ))}
          </ol>
        </>
      )}
    </Panel>
  );
}

function ownerOf({connection, source}: Order & {source: string}, {pools}: Dashboard): string {
  const pooled = pools.flatMap(({connections}) => connections).find(({name}) => name === connection);
  return pooled ? pooled.node || UNKNOWN : source;
}

export function OrdersPage({dashboard}: {dashboard: Dashboard}): VNode {
  const {rows, sources} = useOrders(dashboard);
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
          <Search name="instrument" label="Instrument" />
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
        <DataTable
          label="Orders"
          rows={rows}
          sources={sources}
          empty="No order matches."
          rowKey={(order) => `${order.source}/${order.connection}/${order.number}`}
          rowClass={(order) => (nameOf(order) === selected ? "selected" : order.in_doubt ? "alarming" : undefined)}
          columns={[
            {
              name: "Order",
              cell: (order) => (
                <a href={linkHere({order: nameOf(order), at: order.source, of: order.connection})}>{nameOf(order)}</a>
              ),
            },
            {name: "State", cell: (order) => <State of={stateOf(order)} />},
            {name: "Instrument", cell: (order) => order.instrument},
            {name: "Side", cell: ({side}) => <span class={side}>{side}</span>},
            {name: "Amount", kind: "number", cell: (order) => order.amount},
            {name: "Price", kind: "number", cell: (order) => (order.type === "market" ? "market" : order.price)},
            {name: "Filled", kind: "number", cell: (order) => order.filled},
            {name: "Connection", cell: (order) => order.connection},
            {name: "Node", cell: (order) => ownerOf(order, dashboard)},
            {name: "Placed, UTC", kind: "code", cell: (order) => time(order.placed_ms, stream.now, "s")},
          ]}
        />
        <Pager sources={sources} narrow="Choose a pool, a connection or a node to page through them." />
      </section>
      {selected && <OrderPanel name={selected} dashboard={dashboard} />}
    </div>
  );
}
