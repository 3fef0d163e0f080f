// How the Risk view orders and colours the node's figures. Pure.
import type {
  AccountBalance,
  Accounts,
  ExchangeAccount,
  Holder,
  Holding,
  Limited,
  ProfitSample,
  Usage,
} from "../api/types";
import type {Tone} from "../parts/badges";

/** Longer than the widest step of a node's curve: nobody was looking. */
const GAP_MS = 900_000;
export const NEAR_LIQUIDATION_PERMILLE = 50;

export const hasStop = (position: Holding): boolean => position.protected_percent >= 100;

/** Positions without a full stop come first. Prices do not change the order. */
export function openPositions(holders: Holder[]): Holding[] {
  return holders
    .flatMap(({positions}) => positions.filter(({size}) => Number(size) !== 0))
    .sort((a, b) => Number(hasStop(a)) - Number(hasStop(b)));
}

export function stopState(position: Holding): {of: string; tone: Tone} {
  if (hasStop(position)) return {of: "protected", tone: "good"};
  return {of: Number(position.protected) ? `stop for ${position.protected_percent} %` : "no stop", tone: "warn"};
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
