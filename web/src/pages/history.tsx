import type {VNode} from "preact";
import {useEffect, useState} from "preact/hooks";
import {call} from "../api/login";
import type {HistoryChange, HistoryDay, HistoryFill, HistoryGap, HistoryOrder} from "../api/types";
import {time, UNKNOWN, words} from "../format";
import {Amount} from "../parts/amount";
import {Search, Tabs} from "../parts/controls";
import {type Column, DataTable, Problem} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {gapSentence, historyPath, type Kind} from "./history_query";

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

const TRADE_COLUMNS: Column<HistoryFill | HistoryOrder>[] = [
  {name: "Time, UTC", kind: "code", cell: (row) => time(row.at_ms, 0)},
  {name: "Key", cell: (row) => row.key || UNKNOWN},
  {name: "Order", cell: (row) => <span class="order-id">{row.id || row.order_id}</span>},
  {name: "Pool", cell: (row) => row.pool || UNKNOWN},
  {name: "Instrument", cell: (row) => row.instrument},
  {name: "Side", cell: ({side}) => <span class={side}>{side}</span>},
  {name: "Amount", kind: "number", cell: (row) => row.amount},
  {name: "Price", kind: "number", cell: (row) => row.price ?? "market"},
];

const FILL_COLUMNS: Column<HistoryFill>[] = [
  ...TRADE_COLUMNS,
  {name: "Fee", kind: "number", cell: (fill) => <Amount of={fill.fee} unit={fill.fee_currency} />},
  {name: "As", cell: (fill) => (fill.maker ? "maker" : "taker")},
];

const ORDER_COLUMNS: Column<HistoryOrder>[] = [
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

/** The page at that path, or why there is none. Undefined while it is read. */
function usePage(path: string | undefined): Page | string | undefined {
  const [read, setRead] = useState<{path: string; page: Page | string}>();
  useEffect(() => {
    if (path === undefined) return;
    let isWanted = true;
    const show = (page: Page | string): void => {
      if (isWanted) setRead({path, page});
    };
    call({method: "GET", path}, PATIENCE_MS).then(
      ({body, error}) => show(error ? error.message : (body as unknown as Page)),
      () => show("The node did not answer."),
    );
    return () => {
      isWanted = false;
    };
  }, [path]);
  if (path === undefined) return "Write a time as in `2027-01-04 09:30`, which is in UTC, or `2027-01-04 09:30+09:00`.";
  return read?.path === path ? read.page : undefined;
}

function Rows({page}: {page: Page}): VNode {
  const shared = {
    empty: page.next ? "Nothing on this page, but more follow." : "Nothing in this time.",
    rowKey: (row: object) => JSON.stringify(row),
  };
  if (page.orders) return <DataTable label="Past orders" rows={page.orders} columns={ORDER_COLUMNS} {...shared} />;
  if (page.changes)
    return <DataTable label="Changes of positions" rows={page.changes} columns={CHANGE_COLUMNS} {...shared} />;
  if (page.days) return <DataTable label="Profit by day" rows={page.days} columns={DAY_COLUMNS} {...shared} />;
  return <DataTable label="Past fills" rows={page.fills ?? []} columns={FILL_COLUMNS} {...shared} />;
}

export function HistoryPage(): VNode {
  const kind = (["orders", "changes", "days"] as Kind[]).find((name) => name === parameter("show")) ?? "fills";
  const page = usePage(historyPath(kind, parameter, Date.now()));
  return (
    <section class="card" aria-label="History">
      <div class="filters">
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
      </div>
      {page === undefined && <p class="empty">Loading…</p>}
      {typeof page === "string" && <Problem text={page} />}
      {typeof page === "object" && (
        <>
          {page.gaps
            .filter(({reason}) => reason !== "expired" || parameter("from") || (kind !== "days" && !parameter("to")))
            .map(gapSentence)
            .map((text) => (
              <Problem key={text} text={text} />
            ))}
          <Rows page={page} />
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
