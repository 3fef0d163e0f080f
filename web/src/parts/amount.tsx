// Amounts with their units.
import type {VNode} from "preact";
import type {Connection, Dashboard, Instrument} from "../api/types";
import {useViews} from "../api/views";
import {UNKNOWN} from "../format";
import {merged} from "./data_table";

/** Each takes a subscription, of which a page has 96. */
const INSTRUMENTS_MAX = 20;

export interface Market {
  exchange: string; // empty: not known
  instrument: string;
}

/** "deribit" of "deribit/main". */
export const exchangeOfAccount = (account: string): string => account.split("/")[0] ?? "";

/** The same rows, each with the exchange of its connection. `source` is the node that has a row. */
export function useExchanges<Row extends {connection: string; source: string}>(
  {pools, exchanges}: Dashboard,
  rows: Row[],
): (Row & {exchange: string})[] {
  const pooled = new Map(
    pools.flatMap(({account, connections}) => connections.map(({name}) => [name, exchangeOfAccount(account)])),
  );
  const known = ({connection}: Row): string | undefined =>
    exchanges.length === 1 ? exchanges[0]?.name : pooled.get(connection);
  const nodes = [...new Set(rows.filter((row) => !known(row)).map(({source}) => source))].sort();
  const own = merged(useViews<Connection>(nodes.map((node) => ({view: "connections", node, query: {limit: "500"}}))));
  return rows.map((row) => ({
    ...row,
    exchange:
      known(row) ?? own.find(({source, name}) => source === row.source && name === row.connection)?.exchange ?? "",
  }));
}

/** Looks up what the amounts of these instruments count. */
export function useUnits(markets: Market[]): (market: Market) => string | null {
  const keyOf = ({exchange, instrument}: Market): string => `${exchange}/${instrument}`;
  const asked = [...new Map(markets.filter(({exchange}) => exchange).map((each) => [keyOf(each), each]))].slice(
    0,
    INSTRUMENTS_MAX,
  );
  const views = useViews<never, Instrument>(
    asked.map(([, {exchange, instrument}]) => ({view: "instrument", query: {name: instrument, exchange}})),
  );
  return (market) => {
    const found = views[asked.findIndex(([key]) => key === keyOf(market))]?.head;
    if (!found) return null;
    return found.unit_size ? "contracts" : found.inverse ? found.quote_currency : found.base_currency;
  };
}

export function Amount({of, unit}: {of: string | null; unit: string | null}): VNode {
  if (of === null || of === UNKNOWN) return <>{UNKNOWN}</>;
  return (
    <>
      {of} {unit && <small class="muted">{unit}</small>}
    </>
  );
}
