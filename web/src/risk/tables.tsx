import type {VNode} from "preact";
import {ActionButton} from "../actions/dialog";
import {flatten} from "../actions/trading";
import {stream} from "../api/stream";
import type {AccountBalance, AccountOverview, ExchangeAccount, Holder, Holding, Profit} from "../api/types";
import {age, money, percent, rounded, signed, UNKNOWN} from "../format";
import {Amount} from "../parts/amount";
import {State} from "../parts/badges";
import {Tabs} from "../parts/controls";
import {type Column, DataTable, Problem} from "../parts/data_table";
import {linkTo, parameter} from "../route";
import {useStrategies} from "../strategies/halts";
import {UseBar} from "../strategies/limits";
import {ALL, scopeTitle} from "../strategies/rules";
import {
  fullestUsage,
  marginedBalances,
  NEAR_LIQUIDATION_PERMILLE,
  openPositions,
  positionLimitUse,
  stopState,
  toneOfMargin,
} from "./figures";

interface Props {
  accounts: AccountOverview;
}

export function Gain({of, currency}: {of: string | null; currency: string | null}): VNode {
  const text = signed(money(of, currency));
  return <span class={text.startsWith("+") ? "good" : text.startsWith("-") ? "bad" : undefined}>{text}</span>;
}

export function Exposure({accounts}: Props): VNode {
  const {currency} = accounts;
  return (
    <section class="card">
      <header>
        <h2>Exposure by coin</h2>
        <span class="muted">of all pools, without options</span>
      </header>
      <DataTable
        label="Exposure"
        rows={accounts.exposure}
        rowKey={({coin}) => coin}
        empty="The pools hold no coin."
        columns={[
          {name: "Coin", cell: ({coin}) => <b>{coin}</b>},
          {
            name: "Net",
            kind: "number",
            cell: ({size, certain}) => (
              <>
                {!certain && <State of="uncertain" tone="bad" />} {signed(rounded(size, 4))}
              </>
            ),
          },
          {name: `Value, ${currency}`, kind: "number", cell: ({value}) => signed(money(value, currency))},
          {
            name: "By exchange",
            cell: ({coin}) =>
              accounts.exposure_by_exchange
                .filter((part) => part.coin === coin)
                .map(({exchange, size}) => (
                  <div key={exchange} class="share">
                    <span class="muted">{exchange}</span> {signed(rounded(size, 4))}
                  </div>
                )),
          },
        ]}
      />
    </section>
  );
}

function Liquidation({of}: {of: Holding}): VNode {
  const away = of.liquidation_permille;
  const isNear = away !== null && away < NEAR_LIQUIDATION_PERMILLE;
  return (
    <span class={isNear ? "bad" : undefined}>
      {rounded(of.liquidation_price)}
      {away !== null && away < 900 && <small class="below">{percent(away)} away</small>}
    </span>
  );
}

export function Positions({accounts: {keys, pools, currency}}: Props): VNode {
  const isByKey = parameter("by") === "key";
  return (
    <section class="card" aria-label="Open positions">
      <header>
        <h2>Positions</h2>
        <Tabs
          name="by"
          label="Whose positions"
          choices={[
            ["", "By pool"],
            ["key", "By key"],
          ]}
        />
        <div class="buttons">
          <ActionButton label="Flatten all" action={flatten(ALL)} />
        </div>
      </header>
      <DataTable
        label="Positions"
        rows={openPositions(isByKey ? keys : pools)}
        rowKey={({key, pool, instrument}) => `${key}/${pool}/${instrument}`}
        empty={`No ${isByKey ? "key" : "pool"} holds a position.`}
        columns={[
          {name: isByKey ? "Key" : "Pool", cell: ({key, pool}) => key ?? pool},
          {name: "Exchange", cell: ({exchange}) => exchange},
          {
            name: "Instrument",
            cell: ({pool, instrument}) => <a href={linkTo("orders", {connection: pool, instrument})}>{instrument}</a>,
          },
          {name: "Stop", cell: (row) => <State {...stopState(row)} />},
          {
            name: "Size",
            kind: "number",
            cell: ({size, unit, certain}) => (
              <>
                {!certain && <State of="uncertain" tone="bad" />} <Amount of={signed(size)} unit={unit} />
              </>
            ),
          },
          {name: `Value, ${currency}`, kind: "number", cell: ({value}) => signed(money(value, currency))},
          {name: "Entry", kind: "number", cell: (row) => rounded(row.entry_price)},
          {name: "Mark", kind: "number", cell: (row) => rounded(row.mark_price)},
          {name: "Liquidation", kind: "number", cell: (row) => <Liquidation of={row} />},
          {
            name: "Open profit",
            kind: "number",
            cell: (row) => (
              <>
                {!row.exact && "about "}
                <Gain of={row.profit.open} currency={row.currency} /> <small class="muted">{row.currency}</small>
              </>
            ),
          },
        ]}
      />
    </section>
  );
}

export function Holders({accounts: {keys, pools, currency}}: Props): VNode {
  const {head} = useStrategies();
  const scoped = (kind: "key" | "pool") => (holder: Holder) => ({
    ...holder,
    scope: `${kind}:${holder.name}`,
    limited: head?.[`${kind}s`].find(({name}) => name === holder.name),
  });
  const rows = [...pools.map(scoped("pool")), ...keys.map(scoped("key"))];
  const part = (name: string, field: keyof Profit): Column<Holder> => ({
    name,
    kind: "number",
    cell: ({profit}) => money(profit[field], currency),
  });
  const action: Column<{scope: string}> = {
    name: "Action",
    cell: ({scope}) => <ActionButton label="Flatten" action={flatten(scope)} />,
  };
  return (
    <section class="card">
      <header>
        <h2>Profit and limits</h2>
        <span class="muted">in {currency}; all but Today count from the first fill. A pool includes its keys</span>
      </header>
      <DataTable
        label="Profit and limits"
        rows={rows}
        rowKey={({scope}) => scope}
        empty="No pool or key has traded."
        columns={[
          {name: "Of", cell: ({scope}) => scopeTitle(scope)},
          {name: "Today", kind: "number", cell: ({profit}) => <Gain of={profit.day} currency={currency} />},
          part("Realised", "realised"),
          part("Open", "open"),
          part("Fees paid", "fees"),
          part("Funding", "funding"),
          {
            name: "Loss limit",
            cell: (row) => (
              <UseBar
                used={row.loss_percent}
                limit={row.loss_limit && `${row.loss_limit.max_loss} ${row.loss_limit.currency}`}
              />
            ),
          },
          {
            name: "Fullest position limit",
            cell: ({limited}) =>
              head ? (
                <span title={fullestUsage(limited)?.instrument}>
                  <UseBar {...positionLimitUse(limited)} />
                </span>
              ) : (
                UNKNOWN
              ),
          },
          ...(stream.scopes.includes("trade") ? [action] : []),
        ]}
      />
    </section>
  );
}

export function Margin({accounts: {accounts}}: Props): VNode {
  type Row = AccountBalance & {account: ExchangeAccount};
  const rows = accounts.flatMap((account) => marginedBalances(account).map((each): Row => ({...each, account})));
  const held = (name: string, field: keyof AccountBalance): Column<Row> => ({
    name,
    kind: "number",
    cell: (row) => money(row[field], row.currency),
  });
  return (
    <section class="card">
      <header>
        <h2>Balances and margin</h2>
        <span class="muted">as the exchanges state it, for the whole account; at 100 % they liquidate</span>
      </header>
      {accounts.map(({name, trouble}) => trouble && <Problem key={name} text={`${name} cannot be read: ${trouble}`} />)}
      <DataTable
        label="Margin"
        rows={rows}
        rowKey={({account, currency}) => `${account.name}/${currency}`}
        empty="No exchange has stated a balance yet."
        columns={[
          {name: "Account", cell: ({account}) => account.name},
          {name: "Currency", cell: ({currency}) => currency},
          held("Equity", "equity"),
          held("Available", "available"),
          held("Initial margin", "initial_margin"),
          held("Maintenance margin", "maintenance_margin"),
          {
            name: "Of equity",
            kind: "number",
            cell: (row) => <b class={toneOfMargin(row.margin_permille)}>{percent(row.margin_permille)}</b>,
          },
          {
            name: "Read",
            kind: "number",
            cell: ({account: {read_ms: at}}) => (at ? `${age(stream.now - at)} ago` : UNKNOWN),
          },
        ]}
      />
    </section>
  );
}
