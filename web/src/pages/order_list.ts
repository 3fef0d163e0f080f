// Which orders the list shows, and what it calls their states.
import type {Table, ViewRequest} from "../api/subscription";
import type {Dashboard, Order, OrderPage} from "../api/types";
import {isPooled, memberNames, queryOf, useViews} from "../api/views";
import {orderTotals} from "../map/problems";
import {parameter} from "../route";

export type ListedOrder = Order & {source: string; phase?: string};
type Source = Table<Order, Omit<OrderPage, "orders">>;

const PAGE_ROWS = 150;
const TROUBLED = "in_doubt,lost";
const FINISHED = "filled,cancelled,rejected";

export const isOver = (order: Order): boolean => FINISHED.includes(order.state) && !order.waits_for;

/** `phase` is that of its connection. Unless that is live, nobody hears what becomes of the order. */
export function stateOf(order: Order, phase = "live"): string {
  const isKnown = isOver(order) || order.in_doubt || order.deserted || phase === "live";
  return isKnown ? order.state_text : `${order.state_text} when last known`;
}

/** A pool's orders are in the log, so any node has them. A node's own orders are only there. */
function requestsFor(dashboard: Dashboard, state: string, after: string): ViewRequest[] {
  const [node, connection] = [parameter("node"), parameter("connection").toLowerCase()];
  const isInPool = isPooled(dashboard, connection);
  const pools = isInPool ? [connection] : node || connection ? [] : dashboard.pools.map(({name}) => name);
  const nodes = isInPool ? [] : node ? [node] : memberNames(dashboard);
  const query = (rows: number, connections: number): Record<string, string> => ({
    state,
    instrument: parameter("instrument"),
    key: parameter("key"),
    side: parameter("side"),
    limit: String(state === TROUBLED ? PAGE_ROWS : Math.ceil(rows)),
    latest: state === FINISHED ? String(Math.max(1, Math.floor(rows / connections))) : "",
    after: pools.length + nodes.length === 1 ? after : "",
  });
  const sizeOf = (name: string): number => dashboard.pools.find((pool) => pool.name === name)?.connections.length || 1;
  return [
    ...pools.map((name) => ({
      view: "orders",
      node: dashboard.cluster.node,
      query: queryOf({...query(PAGE_ROWS / pools.length, sizeOf(name)), connection: name}),
    })),
    ...nodes.map((name) => ({
      view: "orders",
      node: name,
      query: queryOf({...query(PAGE_ROWS / nodes.length, connection ? 1 : 4), connection, own: "1"}),
    })),
  ];
}

/** Orders in doubt and lost ones are asked for apart, so that they come first however long the list is. */
export function useOrders(dashboard: Dashboard, isFinished: boolean): {rows: ListedOrder[]; sources: Source[]} {
  const {inDoubt, restoring} = orderTotals(dashboard);
  const hasTrouble = !isFinished && inDoubt + restoring > 0;
  const troubled: Source[] = useViews(hasTrouble ? requestsFor(dashboard, TROUBLED, "") : []);
  const sources: Source[] = useViews(requestsFor(dashboard, isFinished ? FINISHED : "live", parameter("after")));
  const all = [...troubled, ...sources].flatMap(({node, head, rows}) =>
    rows.map((order) => ({
      ...order,
      source: isPooled(dashboard, order.connection) ? dashboard.cluster.node : node,
      phase: head?.connections.find(({name}) => name === order.connection)?.phase,
    })),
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
