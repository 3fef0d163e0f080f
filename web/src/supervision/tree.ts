// The rows of a supervision tree as branches, and what each row says in words. Pure.
import type {TreeFold, TreeRow} from "../api/types";
import {count, span, words} from "../format";
import type {Tone} from "../parts/badges";

export interface Branch {
  row: TreeRow;
  workers: TreeRow[];
  branches: Branch[];
  fold?: TreeFold;
}

export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);
export const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));
export const isWithin = (path: string, top: string): boolean => path === top || path.startsWith(`${top}/`);
export const stateOf = (row: TreeRow): string => (row.gave_up ? "gave_up" : row.state);

const {compare} = new Intl.Collator("en", {numeric: true});

/** `rows` are depth first. A row whose supervisor is not among them becomes a root. */
export function branchesOf(rows: TreeRow[], folds: TreeFold[]): Branch[] {
  const roots: Branch[] = [];
  let ancestors: Branch[] = [];
  for (const row of rows) {
    ancestors = ancestors.filter((each) => isWithin(row.path, each.row.path));
    const parent = ancestors.at(-1);
    if (parent && row.type === "worker") {
      parent.workers.push(row);
      continue;
    }
    const branch = {row, workers: [], branches: [], fold: folds.find(({path}) => path === row.path)};
    (parent?.branches ?? roots).push(branch);
    ancestors.push(branch);
  }
  const sorted = (branches: Branch[]): Branch[] =>
    branches
      .map((each) => ({...each, branches: sorted(each.branches)}))
      .sort((a, b) => compare(a.row.path, b.row.path));
  return sorted(roots);
}

/** The most important thing to know about an actor. The text is empty while it simply runs. */
export function conditionOf(row: TreeRow): {text: string; tone: Tone} {
  if (row.gave_up) return {text: "gave up", tone: "bad"};
  if (row.circuit !== "closed") return {text: `circuit ${words(row.circuit)}`, tone: "bad"};
  if (row.exhausted) return {text: "budget used up", tone: "bad"};
  if (row.restart_in_ms !== undefined) return {text: `starts in ${span(row.restart_in_ms)}`, tone: "warn"};
  if (row.fault) return {text: words(row.fault), tone: "warn"};
  if (row.zombies > 0) return {text: "stuck", tone: "bad"};
  if (row.state === "running") return {text: "", tone: "good"};
  const isIdle = row.state === "stopped" && (row.last_end?.reason ?? "normal") === "normal";
  return {text: row.state, tone: isIdle ? "quiet" : "warn"};
}

/** A setting is never rounded. */
export function exactSpan(ms: number): string {
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000} min`;
  return ms >= 1000 ? `${ms / 1000} s` : `${ms} ms`;
}

export function budgetText(row: TreeRow): string {
  return `${count(row.restarts_in_window)} of ${count(row.restarts_allowed)} in ${exactSpan(row.window_ms ?? 0)}`;
}

/** What keeps an actor from running, if anything does. */
export function obstacles(row: TreeRow): string {
  const circuit = row.circuit === "closed" ? "" : `circuit ${words(row.circuit)}`;
  return [row.restart_in_ms !== undefined && `restarts in ${span(row.restart_in_ms)}`, circuit, row.fault]
    .filter(Boolean)
    .join(", ");
}
