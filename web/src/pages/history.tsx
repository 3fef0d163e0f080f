import type {VNode} from "preact";
import {useEffect, useState} from "preact/hooks";
import {call} from "../api/login";
import {stream} from "../api/stream";
import type {Dashboard, HistoryChange, HistoryDay, HistoryFill, HistoryGap, HistoryOrder} from "../api/types";
import {counted, time, UNKNOWN, words} from "../format";
import {Amount, useExchanges, useUnits} from "../parts/amount";
import {Search, Tabs} from "../parts/controls";
import {type Column, DataTable, Problem} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {gapSentence, historyRequest, type Kind} from "./history_query";

interface Page {
  fills?: HistoryFill[];
  orders?: HistoryOrder[];
  changes?: HistoryChange[];
  days?: HistoryDay[];
  gaps: HistoryGap[];
  begins_ms: number;
  next: string | null;
}

const PATIENCE_MS = 10_000;

type WithUnit<Row> = Row & {unit: string | null};

const TRADE_COLUMNS: Column<WithUnit<HistoryFill | HistoryOrder>>[] = [
  {name: "Time, UTC", kind: "code", cell: (row) => time(row.at_ms, 0)},
  {name: "Key", cell: (row) => row.key || UNKNOWN},
  {name: "Order", kind: "id", cell: (row) => row.id || row.order_id},
  {name: "Pool", cell: (row) => row.pool || UNKNOWN},
  {name: "Instrument", cell: (row) => row.instrument},
  {name: "Side", cell: ({side}) => <span class={side}>{side}</span>},
  {name: "Amount", kind: "number", cell: (row) => <Amount of={row.amount} unit={row.unit} />},
  {name: "Price", kind: "number", cell: (row) => row.price ?? "market"},
];

const FILL_COLUMNS: Column<WithUnit<HistoryFill>>[] = [
  ...TRADE_COLUMNS,
  {name: "Fee", kind: "number", cell: (fill) => <Amount of={fill.fee} unit={fill.fee_currency} />},
  {name: "As", cell: (fill) => (fill.maker ? "maker" : "taker")},
  {name: "Trade", kind: "id", cell: (fill) => fill.trade_id},
];

const ORDER_COLUMNS: Column<WithUnit<HistoryOrder>>[] = [
  ...TRADE_COLUMNS,
  {name: "Filled", kind: "number", cell: (order) => order.filled},
  {name: "End", cell: ({status, reason}) => (reason ? `${status}: ${words(reason)}` : status)},
];

const CHANGE_COLUMNS: Column<HistoryChange>[] = [
  {name: "Time, UTC", kind: "code", cell: (row) => time(row.at_ms, 0)},
  {name: "Key", cell: (row) => row.key || UNKNOWN},
  {name: "Pool", cell: (row) => row.pool},
  {name: "Instrument", cell: (row) => row.instrument},
  {name: "Cause", cell: (row) => row.cause},
  {name: "Change", kind: "number", cell: (row) => row.change},
  {name: "Price", kind: "number", cell: (row) => row.price ?? UNKNOWN},
  {name: "Reference", cell: (row) => row.reference},
];

const DAY_COLUMNS: Column<HistoryDay>[] = [
  {name: "Day, UTC", kind: "code", cell: (day) => time(day.at_ms, 0).slice(0, 10)},
  {name: "Key", cell: (day) => day.key || "all"},
  {name: "Pool", cell: (day) => day.pool || "all"},
  {name: "Instrument", cell: (day) => day.instrument || "all"},
  {
    name: "Profit",
    kind: "number",
    cell: ({profit, currency}) => (profit === null ? UNKNOWN : <Amount of={profit} unit={currency} />),
  },
  {name: "As of, UTC", kind: "code", cell: (day) => time(day.as_of_ms, day.at_ms, "s")},
];

interface Reading {
  page?: Page;
  fault?: string;
  at: number;
}

/** Undefined until the first answer for that path. Each new `turn` reads it again. */
function useReading(path: string | undefined, turn: number): Reading | undefined {
  const [read, setRead] = useState<Reading & {path: string}>();
  useEffect(() => {
    if (path === undefined) return;
    let isWanted = true;
    const show = (found: {page?: Page; fault?: string}): void => {
      if (isWanted) setRead({...found, path, at: stream.now});
    };
    call({method: "GET", path}, PATIENCE_MS).then(
      ({body, error}) => show(error ? {fault: error.message} : {page: body as unknown as Page}),
      () => show({fault: "The node did not answer."}),
    );
    return () => {
      isWanted = false;
    };
  }, [path, turn]);
  return read?.path === path ? read : undefined;
}

function useWithUnits<Row extends HistoryFill | HistoryOrder>(dashboard: Dashboard, rows: Row[] = []): WithUnit<Row>[] {
  const located = useExchanges(
    dashboard,
    rows.map(({connection, instrument}) => ({connection, instrument, source: dashboard.cluster.node})),
  );
  const units = located.map(useUnits(located));
  return rows.map((row, place) => ({...row, unit: units[place] ?? null}));
}

function countText({fills, orders, changes, days, next}: Page): string {
  const rows = counted((fills ?? orders ?? changes ?? days ?? []).length, "row");
  return next ? `${rows}, and more on the next page` : parameter("after") ? `The last ${rows}` : rows;
}

function Rows({page, dashboard}: {page: Page; dashboard: Dashboard}): VNode {
  const [fills, orders] = [useWithUnits(dashboard, page.fills), useWithUnits(dashboard, page.orders)];
  const shared = {
    empty: page.next ? "Nothing on this page, but more follow." : "Nothing in this time.",
    rowKey: (row: object) => JSON.stringify(row),
  };
  if (page.orders) return <DataTable label="Past orders" rows={orders} columns={ORDER_COLUMNS} {...shared} />;
  if (page.changes)
    return <DataTable label="Changes of positions" rows={page.changes} columns={CHANGE_COLUMNS} {...shared} />;
  if (page.days) return <DataTable label="Profit by day" rows={page.days} columns={DAY_COLUMNS} {...shared} />;
  return <DataTable label="Past fills" rows={fills} columns={FILL_COLUMNS} {...shared} />;
}

export function HistoryPage({dashboard}: {dashboard: Dashboard}): VNode {
  const kind = (["orders", "changes", "days"] as Kind[]).find((name) => name === parameter("show")) ?? "fills";
  const [turn, setTurn] = useState(0);
  const request = historyRequest(kind, parameter, stream.now);
  const reading = useReading(request.path, turn);
  const [page, fault] = [reading?.page, request.fault ?? reading?.fault];
  const readAgain = (event: Event): void => {
    event.preventDefault();
    setTurn(turn + 1);
  };
  return (
    <section class="card" aria-label="History">
      <form class="filters" onSubmit={readAgain}>
        <Tabs
          name="show"
          label="Which history"
          choices={[
            ["", "Fills"],
            ["orders", "Finished orders"],
            ["changes", "Changes of positions"],
            ["days", "Profit by day"],
          ]}
        />
        <Search name="from" label="From, UTC" hint={kind === "days" ? "the first day" : "today"} />
        <Search name="to" label="To, UTC" hint="2027-01-04 17:30" />
        <Search name="key" label="Key" />
        <Search name="instrument" label="Instrument" hint="BTC-PERPETUAL" />
        <button class="button" type="submit">
          Refresh
        </button>
      </form>
      {fault ? <Problem text={fault} /> : !page && <p class="empty">Loading…</p>}
      {page && (
        <>
          <p class="muted">
            {countText(page)}, as read at {time(reading?.at, stream.now, "s")} UTC. The list does not follow by itself.
          </p>
          {page.gaps
            .filter(({reason}) => reason !== "expired" || parameter("from") || (kind !== "days" && !parameter("to")))
            .map(gapSentence)
            .map((text) => (
              <Problem key={text} text={text} />
            ))}
          <Rows page={page} dashboard={dashboard} />
          {page.begins_ms > 0 && page.gaps.length === 0 && (
            <p class="empty">The history begins at {time(page.begins_ms, 0, "s")} UTC.</p>
          )}
          <div class="buttons pager">
            {parameter("after") && (
              <a class="button" href={linkHere({after: ""})}>
                First page
              </a>
            )}
            {page.next && (
              <a class="button" href={linkHere({after: page.next})}>
                Next page
              </a>
            )}
          </div>
        </>
      )}
    </section>
  );
}
