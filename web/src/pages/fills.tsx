import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {Dashboard, Fill, Position} from "../api/types";
import {memberNames, useViews} from "../api/views";
import {time, UNKNOWN} from "../format";
import {State} from "../parts/badges";
import {DataTable, merged} from "../parts/data_table";
import {linkTo} from "../route";

const FILLS_SHOWN = 100;

function Positions({dashboard}: {dashboard: Dashboard}): VNode {
  const sources = useViews<Position>(memberNames(dashboard).map((node) => ({view: "positions", node})));
  const isPooled = (account: string): boolean => dashboard.pools.some((pool) => pool.account === account);
  const rows = merged(sources).filter(({account, source}) => !isPooled(account) || source === dashboard.cluster.node);
  return (
    <section class="card">
      <header>
        <h2>Positions</h2>
        <span class="muted">our fills beside the exchange's word</span>
      </header>
      <DataTable
        label="Positions"
        rows={rows}
        sources={sources}
        empty="No account holds a position."
        rowKey={({source, account, instrument}) => `${source}/${account}/${instrument}`}
        columns={[
          {name: "Account", cell: ({account, source}) => (isPooled(account) ? account : `${account} on ${source}`)},
          {name: "Instrument", cell: (row) => row.instrument},
          {name: "By our fills", kind: "number", cell: (row) => row.ours},
          {name: "By others", kind: "number", cell: (row) => row.beside ?? UNKNOWN},
          {name: "At the exchange", kind: "number", cell: (row) => row.exchange ?? UNKNOWN},
          {name: "Check", cell: ({agree}) => <State of={agree === null ? "unchecked" : agree ? "agree" : "differ"} />},
          {name: "Compared, UTC", kind: "code", cell: (row) => time(row.compared_ms, stream.now, "s")},
        ]}
      />
    </section>
  );
}

export function FillsPage({dashboard}: {dashboard: Dashboard}): VNode {
  const limit = String(FILLS_SHOWN);
  const sources = useViews<Fill>([
    ...(dashboard.pools.length > 0 ? [{view: "fills", node: dashboard.cluster.node, query: {limit}}] : []),
    ...memberNames(dashboard).map((node) => ({view: "fills", node, query: {limit, own: "1"}})),
  ]);
  const rows = merged(sources)
    .sort((a, b) => b.at_ms - a.at_ms)
    .slice(0, FILLS_SHOWN);
  return (
    <>
      <Positions dashboard={dashboard} />
      <section class="card">
        <header>
          <h2>Latest fills</h2>
        </header>
        <DataTable
          label="Fills"
          rows={rows}
          sources={sources}
          empty="No order has traded yet."
          rowKey={({source, connection, number}) => `${source}/${connection}/${number}`}
          columns={[
            {name: "Time, UTC", kind: "code", cell: (fill) => time(fill.at_ms, stream.now)},
            {
              name: "Order",
              cell: ({id, label = "", source, connection = ""}) => (
                <a href={linkTo("orders", {order: id || label, at: source, of: connection})}>{id || label}</a>
              ),
            },
            {name: "Instrument", cell: (fill) => fill.instrument},
            {name: "Side", cell: ({side}) => <span class={side}>{side}</span>},
            {name: "Amount", kind: "number", cell: (fill) => fill.amount},
            {name: "Price", kind: "number", cell: (fill) => fill.price},
            {name: "Fee", kind: "number", cell: (fill) => `${fill.fee} ${fill.fee_currency}`},
            {name: "As", cell: (fill) => (fill.maker ? "maker" : "taker")},
            {name: "Connection", cell: (fill) => fill.connection},
          ]}
        />
      </section>
    </>
  );
}
