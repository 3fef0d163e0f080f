import type {VNode} from "preact";
import {moveConnection} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Connection, Dashboard, Pool, PoolConnection, PoolConnectionDetail} from "../api/types";
import {memberNames, queryOf, useView, useViews} from "../api/views";
import {age, count, latency, span, time, UNKNOWN, words} from "../format";
import {State} from "../parts/badges";
import {named, Pager, Select} from "../parts/controls";
import {type Column, DataTable, merged, Problem, Problems} from "../parts/data_table";
import {linkTo, parameter} from "../route";

/** Its state is "unknown" while the node is cut off, as in the dashboard's summary. */
type ShownConnection = Omit<PoolConnectionDetail, "state"> & Pick<PoolConnection, "state">;

interface PoolProps {
  pool: Pool;
  dashboard: Dashboard;
}

function Losses({pool, dashboard: {nodes}}: PoolProps): VNode {
  // The loss of a region with one node is the loss of that node.
  const rows = pool.losses.filter(
    ({of, name}) => of !== "region" || nodes.filter(({region}) => region === name).length !== 1,
  );
  const longest = (field: "live_again_ms" | "live_again_at_worst_ms"): string =>
    span(rows.length > 0 ? Math.max(...rows.map((loss) => loss[field] ?? 0)) : null);
  return (
    <details class="losses">
      <summary>
        If a node or a region is lost:{" "}
        {rows.some((loss) => loss.why_not) ? (
          <span class="bad">it may need an operator</span>
        ) : (
          `live again within ${longest("live_again_ms")}, at worst ${longest("live_again_at_worst_ms")}`
        )}
      </summary>
      <DataTable
        label={`Recovery times of ${pool.name}`}
        rows={rows}
        rowKey={({of, name}) => `${of}/${name}`}
        empty="No node runs a connection of this pool."
        columns={[
          {
            name: "If lost",
            cell: ({of, name}) => (
              <>
                <span class="muted">{of}</span> {name}
              </>
            ),
          },
          {name: "Orders proven", kind: "number", cell: (loss) => span(loss.proven_ms)},
          {
            name: pool.orders_outlive_node ? "Adopted" : "Live again",
            kind: "number",
            cell: (loss) => (loss.why_not ? <span class="bad">{loss.why_not}</span> : span(loss.live_again_ms)),
          },
          {name: "At worst", kind: "number", cell: (loss) => span(loss.live_again_at_worst_ms)},
        ]}
      />
    </details>
  );
}

function PoolCard({pool, dashboard}: PoolProps): VNode {
  const isCutOff = pool.state === "unknown";
  const rows = pool.connections.map((each): ShownConnection =>
    isCutOff ? {...each, state: "unknown", order_latency_us: 0} : each,
  );
  const move: Column<ShownConnection> = {
    name: "Action",
    cell: (connection) => <ActionButton label="Move" action={moveConnection(connection, pool)} />,
  };
  return (
    <section class="card">
      <header>
        <h2>Pool {pool.name}</h2>
        <State of={pool.state} />
        <span class="muted">
          {pool.account} · {words(pool.strategy)} · durability {pool.durability}
          {pool.home && `, home ${pool.home}`} · after a loss: {pool.after_loss}
        </span>
      </header>
      {isCutOff && <Problem text="This node reaches no master: owners and orders are shown as they were last known." />}
      {pool.troubles.map((text) => (
        <Problem key={text} text={text} />
      ))}
      {pool.connections
        .filter(({trouble}) => trouble)
        .slice(0, 8)
        .map(({name, node, trouble}) => (
          <Problem key={name} text={`${name}${node && ` on ${node}`}: ${trouble}`} />
        ))}
      <DataTable
        label={`Connections of ${pool.name}`}
        rows={rows}
        rowKey={({name}) => name}
        empty="The pool has no connections."
        columns={[
          {name: "Connection", cell: ({name}) => <a href={linkTo("orders", {connection: name})}>{name}</a>},
          {name: "Node", cell: ({node, to}) => `${node || UNKNOWN}${to && ` → ${to}`}`},
          {name: "State", cell: ({state}) => <State of={state} />},
          {name: "For", kind: "number", cell: (each) => (isCutOff ? UNKNOWN : age(each.for_ms))},
          {name: "Open", kind: "number", cell: (each) => count(each.open)},
          {name: "In doubt", kind: "number", cell: (each) => count(each.in_doubt)},
          {name: "To restore", kind: "number", cell: (each) => count(each.to_place_again)},
          {name: "Latency", kind: "number", cell: (each) => latency(each.order_latency_us)},
          ...(stream.scopes.includes("operate") ? [move] : []),
        ]}
      />
      <Losses pool={pool} dashboard={dashboard} />
    </section>
  );
}

function lastClose({last_close: close}: Connection): string {
  return close ? `${time(close.at, stream.now, "s")} ${words(close.cause)}${close.text && `: ${close.text}`}` : "";
}

function Connections({dashboard}: {dashboard: Dashboard}): VNode {
  const node = parameter("node");
  const names = node ? [node] : memberNames(dashboard);
  const query = queryOf({after: node && parameter("after"), limit: String(Math.ceil(150 / Math.max(1, names.length)))});
  const sources = useViews<Connection>(names.map((each) => ({view: "connections", node: each, query})));
  const rows = merged(sources).sort((a, b) => Number(a.phase === "live") - Number(b.phase === "live"));
  return (
    <section class="card">
      <header>
        <h2>Connections by node</h2>
      </header>
      <div class="filters">
        <Select name="node" label="Node" choices={[["", "all"], ...named(memberNames(dashboard))]} />
      </div>
      <DataTable
        label="Connections"
        rows={rows}
        sources={sources}
        rowKey={({source, name}) => `${source}/${name}`}
        empty="No connection is configured."
        columns={[
          {
            name: "Connection",
            cell: ({source, name, path}) => <a href={linkTo("tree", {node: source, path})}>{name}</a>,
          },
          {name: "Node", cell: ({source}) => source},
          {name: "Exchange", cell: ({exchange}) => exchange},
          {name: "Phase", cell: ({phase}) => <State of={phase} />},
          {name: "For", kind: "number", cell: ({since}) => age(stream.now - Date.parse(since))},
          {name: "Dials", kind: "number", cell: ({opens}) => count(opens)},
          {name: "Last frame", kind: "number", cell: (each) => span(each.last_frame_ago_ms)},
          {name: "Missed beats", kind: "number", cell: ({heartbeats}) => count(heartbeats.missed)},
          {name: "Open", kind: "number", cell: ({orders}) => count(orders.open)},
          {name: "In doubt", kind: "number", cell: ({orders}) => count(orders.in_doubt)},
          {
            name: "Restored within",
            kind: "number",
            cell: ({orders}) => span(orders.open > 0 ? orders.restored_within_ms : null),
          },
          {name: "Last close", kind: "text", cell: lastClose},
        ]}
      />
      <Pager sources={sources} narrow="Choose a node to page through its connections." />
    </section>
  );
}

export function PoolsPage({dashboard}: {dashboard: Dashboard}): VNode {
  const pools = useView<Pool>(dashboard.pools.length > 0 ? {view: "pools"} : undefined);
  return (
    <>
      <Problems sources={[pools]} />
      {dashboard.pools.length === 0 && (
        <p class="card empty">No pool is configured: each connection stays on its node.</p>
      )}
      {pools.rows.map((pool) => (
        <PoolCard key={pool.name} pool={pool} dashboard={dashboard} />
      ))}
      <Connections dashboard={dashboard} />
    </>
  );
}
