import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {Dashboard, NumberedFill, Position} from "../api/types";
import {memberNames, useViews} from "../api/views";
import {age, time, UNKNOWN} from "../format";
import {Amount, exchangeOfAccount, type Market, useExchanges, useUnits} from "../parts/amount";
import {State} from "../parts/badges";
import {DataTable, merged} from "../parts/data_table";
import {linkTo} from "../route";

const FILLS_SHOWN = 100;

const marketOf = ({account, instrument}: Position): Market => ({exchange: exchangeOfAccount(account), instrument});

/** The exchange's figure is older than ours, so beside ours it would look like a mismatch where there is none. */
function Comparison({of: {agree, exchange, compared_ms: at}}: {of: Position}): VNode {
  return (
    <span class="standing">
      <State of={agree === null ? "unchecked" : agree ? "agreed" : "differed"} />
      {at !== null && <span class="muted"> {age(stream.now - at)} ago</span>}
      {agree === false && `when the exchange had ${exchange ?? UNKNOWN}`}
    </span>
  );
}

function Positions({dashboard}: {dashboard: Dashboard}): VNode {
  const sources = useViews<Position>(memberNames(dashboard).map((node) => ({view: "positions", node})));
  const isPooled = (account: string): boolean => dashboard.pools.some((pool) => pool.account === account);
  // Any node has a pool's fills, but only one that runs its connections compares them: the latest comparison counts.
  const all = merged(sources).sort((a, b) => (b.compared_ms ?? 0) - (a.compared_ms ?? 0));
  const rows = all
    .filter(({account, source}) => !isPooled(account) || source === dashboard.cluster.node)
    .map((row) =>
      isPooled(row.account)
        ? {
            ...row,
            ...all.find(({account, instrument}) => account === row.account && instrument === row.instrument),
            ours: row.ours,
            source: row.source,
          }
        : row,
    )
    .sort((a, b) => `${a.account} ${a.instrument}`.localeCompare(`${b.account} ${b.instrument}`));
  const unitOf = useUnits(rows.map(marketOf));
  return (
    <section class="card">
      <header>
        <h2>Positions</h2>
        <span class="muted">compared with the exchange whenever an instrument rests for a few seconds</span>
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
          {name: "By our fills", kind: "number", cell: (row) => <Amount of={row.ours} unit={unitOf(marketOf(row))} />},
          {name: "By others", kind: "number", cell: (row) => <Amount of={row.beside} unit={unitOf(marketOf(row))} />},
          {name: "Last comparison with the exchange", cell: (row) => <Comparison of={row} />},
        ]}
      />
    </section>
  );
}

export function FillsPage({dashboard}: {dashboard: Dashboard}): VNode {
  const limit = String(FILLS_SHOWN);
  const sources = useViews<NumberedFill>([
    ...(dashboard.pools.length > 0 ? [{view: "fills", node: dashboard.cluster.node, query: {limit}}] : []),
    ...memberNames(dashboard).map((node) => ({view: "fills", node, query: {limit, own: "1"}})),
  ]);
  const latest = merged(sources)
    .sort((a, b) => b.at_ms - a.at_ms)
    .slice(0, FILLS_SHOWN);
  const rows = useExchanges(dashboard, latest);
  const unitOf = useUnits(rows);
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
                <a
                  class="order-id"
                  title={id || label}
                  href={linkTo("orders", {order: id || label, at: source, of: connection})}
                >
                  {id || label}
                </a>
              ),
            },
            {name: "Exchange", cell: (fill) => fill.exchange || UNKNOWN},
            {name: "Instrument", cell: (fill) => fill.instrument},
            {name: "Side", cell: ({side}) => <span class={side}>{side}</span>},
            {name: "Amount", kind: "number", cell: (fill) => <Amount of={fill.amount} unit={unitOf(fill)} />},
            {name: "Price", kind: "number", cell: (fill) => fill.price},
            {name: "Fee", kind: "number", cell: (fill) => <Amount of={fill.fee} unit={fill.fee_currency} />},
            {name: "As", cell: (fill) => (fill.maker ? "maker" : "taker")},
            {name: "Connection", cell: (fill) => fill.connection},
          ]}
        />
      </section>
    </>
  );
}
