// Keys and halts in words. Pure.
import type {Halt, StrategyKey} from "../api/types";
import type {Tone} from "../parts/badges";

export const ALL = "all";
const NEARLY_FULL_PERCENT = 80;

/** "key maker" of "key:maker". */
export function scopeName(scope: string): string {
  return scope === ALL ? "all trading" : scope.replace(":", " ");
}

export function scopeTitle(scope: string): string {
  return scopeName(scope).replace(/^./, (letter) => letter.toUpperCase());
}

export function haltWord({mode}: Halt): string {
  return mode === "halted" ? "halted" : "reduce-only";
}

export function haltSentence(halt: Halt): string {
  return `${scopeTitle(halt.scope)} is ${haltWord(halt)}${halt.local ? ", so far only on this node" : ""}`;
}

/** All trading, then pools, then keys. */
export function widestFirst(halts: Halt[]): Halt[] {
  const rank = ({scope}: Halt): number => (scope === ALL ? 0 : scope.startsWith("pool:") ? 1 : 2);
  return [...halts].sort((a, b) => rank(a) - rank(b));
}

/** Of the halts of these scopes, the one that lets least pass. */
function strictest(halts: Halt[], scopes: string[]): Halt | undefined {
  const found = halts.filter(({scope}) => scopes.includes(scope));
  return found.find(({mode}) => mode === "halted") ?? found[0];
}

export function haltOfPool(name: string, halts: Halt[]): Halt | undefined {
  return strictest(halts, [ALL, `pool:${name}`]);
}

/** A pool's halt stops a key only if the key has no other pool. */
export function haltOfKey({name, pools}: StrategyKey, halts: Halt[]): Halt | undefined {
  return strictest(halts, [ALL, `key:${name}`, ...(pools.length === 1 ? [`pool:${pools[0]}`] : [])]);
}

/** The halts of other scopes that hold for some or all of a key's orders. */
export function haltsAround({pools}: StrategyKey, halts: Halt[]): Halt[] {
  const isOfItsPool = (scope: string): boolean =>
    pools.length === 0 ? scope.startsWith("pool:") : pools.some((name) => scope === `pool:${name}`);
  return widestFirst(halts).filter(({scope}) => scope === ALL || isOfItsPool(scope));
}

/** In the words of `cafctl key ls`. */
export function keyState(key: StrategyKey, halts: Halt[]): {of: string; tone: Tone} {
  if (key.revoked) return {of: "revoked", tone: "quiet"};
  if (!key.may_trade) return {of: "read-only", tone: "quiet"};
  const halt = haltOfKey(key, halts);
  if (halt) return {of: haltWord(halt), tone: "bad"};
  if (key.sessions.some(({node_lost: isLost}) => !isLost)) return {of: "active", tone: "good"};
  if (key.sessions.length > 0) return {of: "node lost", tone: "warn"};
  if (key.open_orders === 0) return {of: "idle", tone: "quiet"};
  return key.lease_ms === 0 ? {of: "active", tone: "good"} : {of: "cancelling", tone: "warn"};
}

export function toneOfUse(percent: number): Tone | undefined {
  return percent >= 100 ? "bad" : percent >= NEARLY_FULL_PERCENT ? "warn" : undefined;
}
