// The samples of all nodes as lines on one time axis. Pure.
import type {ExchangeHistory, History} from "../api/types";
import {sum, words} from "../format";
import type {Line} from "../parts/plot";

const STEP_MS = 10_000;
const STEPS = 29; // a node keeps five minutes, and the latest step is not over yet
const REASONS_SHOWN = 4;

export interface OrderFlow {
  seconds: number[];
  latency: Line[]; // by exchange: the mean, in microseconds
  budget: Line[]; // by exchange: the mean of the busiest node, in thousandths
  refusals: Line[]; // by reason, per minute
}

const isInStep = (at: number, end: number): boolean => end - STEP_MS < at && at <= end;

function refusalLines(nodes: History[], ends: number[]): Line[] {
  const all = nodes.flatMap(({refusals}) => refusals);
  const total = (name: string): number => sum(all.filter(({reason}) => reason === name).map(({count}) => count));
  const reasons = [...new Set(all.map(({reason}) => reason))].sort((a, b) => total(b) - total(a));
  const line = (of: string[]): Line => ({
    name: of.map(words).join(", "),
    values: ends.map((end) => {
      const during = all.filter(({at_ms: at, reason}) => isInStep(at, end) && of.includes(reason));
      return (sum(during.map(({count}) => count)) * 60_000) / STEP_MS;
    }),
  });
  const named = reasons
    .slice(0, REASONS_SHOWN)
    .sort()
    .map((reason) => line([reason]));
  return reasons.length > REASONS_SHOWN ? [...named, line(reasons.slice(REASONS_SHOWN))] : named;
}

export function orderFlow(nodes: History[], now: number): OrderFlow {
  const first = Math.min(...nodes.map(({at_ms: [at = now]}) => at));
  const ends = Array.from(
    {length: STEPS},
    (_, step) => (Math.floor(now / STEP_MS) + 1 + step - STEPS) * STEP_MS,
  ).filter((end) => end >= first);
  const names = [...new Set(nodes.flatMap(({exchanges}) => exchanges.map(({name}) => name)))].sort();
  const during = (name: string, end: number, field: Exclude<keyof ExchangeHistory, "name">): number[][] =>
    nodes.map(
      ({at_ms: times, exchanges}) =>
        exchanges.find((each) => each.name === name)?.[field].filter((_, at) => isInStep(times[at] ?? 0, end)) ?? [],
    );
  const lines = (value: (name: string, end: number) => number | null): Line[] =>
    names.map((name) => ({name, values: ends.map((end) => value(name, end))}));
  return {
    seconds: ends.map((end) => end / 1000),
    latency: lines((name, end) => {
      const answers = sum(during(name, end, "answers").flat());
      return answers > 0 ? sum(during(name, end, "answers_us").flat()) / answers : null;
    }),
    budget: lines((name, end) => {
      const used = during(name, end, "budget_permille").flatMap((each) =>
        each.length > 0 ? sum(each) / each.length : [],
      );
      return used.length > 0 ? Math.max(...used) : null;
    }),
    refusals: refusalLines(nodes, ends),
  };
}
