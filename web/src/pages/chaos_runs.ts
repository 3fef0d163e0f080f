// Chaos runs as the nodes report them. Each node that a run holds has a copy of it.
import type {ChaosRun, ChaosRunStep} from "../api/types";

export const RUNS_SHOWN = 20;

/** Only a verdict is final. A node that the runner cannot reach thinks it abandoned, or is behind. */
function isNewer(copy: ChaosRun, known: ChaosRun): boolean {
  const hasVerdict = ({state}: ChaosRun): boolean => state !== "running" && state !== "abandoned";
  if (hasVerdict(copy) !== hasVerdict(known)) return hasVerdict(copy);
  if (copy.elapsed_ms !== known.elapsed_ms) return copy.elapsed_ms > known.elapsed_ms;
  return copy.state === "abandoned";
}

/** The latest copy of each run: those that are running first, then the newest. */
export function latestRuns(copies: ChaosRun[]): ChaosRun[] {
  const runs = new Map<string, ChaosRun>();
  for (const copy of copies) {
    const known = runs.get(copy.id);
    if (!known || isNewer(copy, known)) runs.set(copy.id, copy);
  }
  const rank = ({state}: ChaosRun): number => (state === "running" ? 0 : 1);
  return [...runs.values()].sort((a, b) => rank(a) - rank(b) || b.began.localeCompare(a.began)).slice(0, RUNS_SHOWN);
}

/** No step of an abandoned run goes on, whatever its last report said. */
export function stepState(run: ChaosRun, {state}: ChaosRunStep): string {
  if (run.state !== "abandoned") return state;
  return state === "running" ? "abandoned" : state === "waiting" ? "skipped" : state;
}

export function toneOfRun(state: string): "good" | "warn" | "bad" | "quiet" {
  if (state === "passed" || state === "done") return "good";
  if (state === "failed" || state === "abandoned") return "bad";
  return state === "waiting" || state === "skipped" ? "quiet" : "warn";
}
