// What the Risk view derives from the accounts. Its arithmetic is only for display. Pure.
import type {
  AccountBalance,
  Accounts,
  ExchangeAccount,
  Holder,
  Holding,
  Limited,
  Order,
  ProfitSample,
  Usage,
} from "../api/types";
import {sum} from "../format";
import type {Tone} from "../parts/badges";

/** Longer than the widest step of a node's curve: nobody was looking. */
const GAP_MS = 900_000;
export const NEAR_LIQUIDATION_PERMILLE = 50;

const magnitude = (figure: string | null): number => Math.abs(Number(figure));

export const hasStop = (position: Holding): boolean => magnitude(position.protected) >= magnitude(position.size);

/** Positions without a full stop come first. Prices do not change the order. */
export function openPositions(holders: Holder[]): Holding[] {
  return holders
    .flatMap(({positions}) => positions.filter(({size}) => magnitude(size) > 0))
    .sort((a, b) => Number(hasStop(a)) - Number(hasStop(b)));
}

/** The amount of the stop-losses against a position. Unlike `protected`, it may exceed the position. */
function stopLossAmount({pool, key, instrument, size}: Holding, stops: Order[]): number {
  const isOwn = (stop: Order): boolean =>
    [stop.connection, stop.connection.replace(/-\d+$/, "")].includes(pool) && (!key || stop.key === key);
  const isAgainst = (stop: Order): boolean =>
    stop.instrument === instrument && stop.side === (Number(size) > 0 ? "sell" : "buy");
  const resting = stops.filter(
    (stop) => stop.trigger === "stop_loss" && stop.reduce_only && stop.wanted && !stop.fired,
  );
  return sum(resting.filter((stop) => isOwn(stop) && isAgainst(stop)).map(({remainder}) => Number(remainder)));
}

/** Stops that are larger than their position can close another's. */
export function stopState(position: Holding, stops: Order[] = []): {of: string; tone: Tone} {
  const share = Math.round((100 * stopLossAmount(position, stops)) / magnitude(position.size));
  if (hasStop(position) && share > 100) return {of: `stop too large: ${share} %`, tone: "warn"};
  if (hasStop(position)) return {of: "protected", tone: "good"};
  const part = magnitude(position.protected) / magnitude(position.size);
  return {of: part === 0 ? "no stop" : `stop for ${Math.floor(100 * part)} %`, tone: "warn"};
}

/** Null if a part is not known. */
function total(parts: (string | null)[], read: (part: string | null) => number = Number): number | null {
  return parts.includes(null) ? null : sum(parts.map(read));
}

/** The coins' net values, each without its sign. */
export function netExposure({exposure}: Accounts): number | null {
  return total(
    exposure.map(({value}) => value),
    magnitude,
  );
}

export function coinsByExchange({pools}: Accounts, coin: string): [exchange: string, coins: number | null][] {
  const held = openPositions(pools).filter((each) => each.coin === coin);
  const exchanges = [...new Set(held.map(({exchange}) => exchange))].sort();
  return exchanges.map((name) => [name, total(held.filter(({exchange}) => exchange === name).map(({coins}) => coins))]);
}

export function liquidationPermille({mark_price: mark, liquidation_price: price}: Holding): number | null {
  return Number(mark) && Number(price) ? 1000 * Math.abs(Number(price) / Number(mark) - 1) : null;
}

/** A limit that was reached stays so when the prices recover. */
export function lossPercent({loss_limit: limit, loss}: Holder): number | null {
  if (!limit || (loss === null && !limit.reached)) return null;
  return Math.max(limit.reached ? 100 : 0, Math.floor((100 * Number(loss)) / Number(limit.max_loss)));
}

export function fullestUsage(of: Limited | undefined): Usage | undefined {
  return of?.usage
    .filter((each) => each.used_percent !== null)
    .sort((a, b) => (b.used_percent ?? 0) - (a.used_percent ?? 0))[0];
}

/** Without a position or an order, nothing is used, and the limit is in force all the same. */
export function positionLimitUse(of: Limited | undefined): {used: number | null; limit: string | null} {
  const usage = fullestUsage(of);
  if (usage) return {used: usage.used_percent, limit: usage.max_position};
  return {used: 0, limit: of?.limits.find((each) => Number(each.max_position) > 0)?.max_position ?? null};
}

/** What is margined on its own: the whole account, or else each currency that it holds or needs. */
export function marginedBalances({total: whole, balances}: ExchangeAccount): AccountBalance[] {
  return whole ? [whole] : balances.filter((each) => Number(each.equity) || Number(each.maintenance_margin));
}

/** At 1,000 the exchange liquidates. */
export function marginPermille({maintenance_margin: margin, equity}: AccountBalance): number | null {
  if (margin === null) return null;
  return Number(equity) > 0 ? (1000 * Number(margin)) / Number(equity) : Number(margin) > 0 ? 1000 : 0;
}

export function toneOfMargin(permille: number | null): Tone | undefined {
  return (permille ?? 0) > 500 ? "bad" : undefined;
}

export function highest(values: (number | null | undefined)[]): number | null {
  const known = values.filter((each) => each != null);
  return known.length > 0 ? Math.max(...known) : null;
}

/** Today's samples of all nodes, and the present figure. */
export function profitCurve(samples: ProfitSample[], accounts: Accounts, now: number): [number, number | null][] {
  const today = samples
    .filter(({at_ms: at, currency}) => currency === accounts.currency && at >= accounts.day_start_ms && at < now)
    .sort((a, b) => a.at_ms - b.at_ms);
  return [...today, {at_ms: now, profit: accounts.profit.day}].flatMap(({at_ms: at, profit}, place) => {
    const point: [number, number | null] = [at / 1000, profit === null ? null : Number(profit)];
    return at - (today[place - 1]?.at_ms ?? at) > GAP_MS ? [[at / 1000 - 1, null], point] : [point];
  });
}
