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

/** Of the halts that hold for all its orders, the one that lets least pass. */
export function haltOfPool(name: string, halts: Halt[]): Halt | undefined {
  const found = halts.filter(({scope}) => scope === ALL || scope === `pool:${name}`);
  return found.find(({mode}) => mode === "halted") ?? found[0];
}

/** The halts of other scopes that hold for some or all of a key's orders. */
export function haltsAround({pools}: StrategyKey, halts: Halt[]): Halt[] {
  const isOfItsPool = (scope: string): boolean =>
    pools.length === 0 ? scope.startsWith("pool:") : pools.some((name) => scope === `pool:${name}`);
  return widestFirst(halts).filter(({scope}) => scope === ALL || isOfItsPool(scope));
}

export const KEY_TONES: Record<StrategyKey["state"], Tone> = {
  revoked: "quiet",
  "read-only": "quiet",
  halted: "bad",
  "reduce-only": "bad",
  held: "good",
  "not held": "warn",
  active: "good",
  "node lost": "warn",
  cancelling: "warn",
  idle: "quiet",
};

export function toneOfUse(percent: number): Tone | undefined {
  return percent >= 100 ? "bad" : percent >= NEARLY_FULL_PERCENT ? "warn" : undefined;
}
