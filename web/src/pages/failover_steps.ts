// Puts the events of several nodes together into failovers. Pure.
import type {NodeEvent} from "../api/types";
import {counted} from "../format";

/** An event with the node that published it, and its time in milliseconds on one common clock. */
export interface TimedEvent extends NodeEvent {
  source: string;
  ms: number;
}

export interface Step {
  label: string;
  from: number;
  to: number;
}
export interface Lane {
  title: string;
  steps: Step[];
  isOpen?: boolean;
  unconfirmed?: number; // orders that were placed again, without word that the exchange took them
  connection?: string;
}
export interface Failover {
  title: string;
  start: number;
  end: number;
  lanes: Lane[];
}

/** Each entry is one view, so that frequent kinds do not crowd out the others. */
export const FAILOVER_KINDS = [
  "role_changed,node_changed,connection_lost,connection_assigned,replaced",
  "phase_changed",
  "order_again,order_restored",
];

const SAME_FAILOVER_MS = 4000;
const RETURN_SLACK_MS = 10_000; // without a majority, a node's connections are declared lost only once it is back
const CLOCK_SLACK_MS = 1000; // the new owner may read the log before the node that serves the page
const RESTORE_MS = 600_000;
const ELECTION_STEPS = [
  ["suspected", "learn that it is needed"],
  ["asked", "wait for its turn"],
  ["voted", "win the vote"],
  ["committed", "commit a first entry"],
  ["barrier", "wait out the old lease"],
  ["acting", "begin to act"],
] as const;
const PHASES: Record<string, string> = {
  idle: "wait for the rate budget",
  dialing: "connect",
  authenticating: "log in",
  subscribing: "subscribe",
  reconciling: "reconcile orders",
};

interface Group {
  start: number;
  lostNode?: string;
  backAt?: number;
  takeover?: TimedEvent;
  losses: TimedEvent[];
}

const isTakeover = (event: TimedEvent): boolean => event.kind === "role_changed" && "acting_ms" in event.fields;
const startOf = (event: TimedEvent): number => event.ms - Number(event.fields.acting_ms ?? 0);
const isHeardState = (state: unknown): boolean => state === "up" || state === "draining";

function laterOf(loss: TimedEvent, events: TimedEvent[]): TimedEvent[] {
  return events.filter(
    ({source, subject, ms, seq}) =>
      source === loss.source && subject === loss.subject && seq > loss.seq && ms >= loss.ms,
  );
}

/** Every node publishes each loss, a frozen one late. The earliest counts; the next epoch tells which are copies. */
function distinctLosses(events: TimedEvent[]): TimedEvent[] {
  const first = new Map<string, TimedEvent>();
  for (const loss of events.filter(({kind, source, fields}) => kind === "connection_lost" && source !== fields.node)) {
    const epoch = laterOf(loss, events).find(({kind}) => kind === "connection_assigned")?.fields.epoch;
    const key = `${loss.subject} ${loss.fields.node} ${epoch}`;
    if (!first.has(key)) first.set(key, loss);
  }
  return [...first.values()];
}

/** The times for which a node was not heard by some other. */
function outagesOf(events: TimedEvent[]): Group[] {
  const outages: Group[] = [];
  for (const {subject, fields, ms} of events.filter(({kind}) => kind === "node_changed")) {
    const last = outages.filter(({lostNode}) => lostNode === subject).at(-1);
    if (isHeardState(fields.to)) {
      if (last) last.backAt ??= ms;
    } else if (isHeardState(fields.from) && fields.to !== "left" && (!last || last.backAt !== undefined)) {
      outages.push({start: ms, lostNode: subject, losses: []});
    }
  }
  return outages;
}

function groupsOf(events: TimedEvent[]): Group[] {
  const groups = outagesOf(events);
  const join = (found: Group | undefined, start: number, lostNode?: string): Group =>
    found ?? (groups[groups.push({start, lostNode, losses: []}) - 1] as Group);
  for (const loss of distinctLosses(events)) {
    const node = String(loss.fields.node);
    const during = groups.filter(({lostNode, start}) => lostNode === node && start <= loss.ms + CLOCK_SLACK_MS).at(-1);
    const group = join(
      during && loss.ms < (during.backAt ?? Infinity) + RETURN_SLACK_MS ? during : undefined,
      loss.ms,
      node,
    );
    if (group !== during) group.backAt = loss.ms; // nobody remembers the outage itself
    group.losses.push(loss);
  }
  const masters = events.filter(({kind, fields}) => kind === "role_changed" && fields.master !== "none");
  for (const takeover of events.filter(isTakeover)) {
    const before = masters.filter(({fields}) => Number(fields.epoch) < Number(takeover.fields.epoch)).at(-1);
    if (!before) continue; // the first election
    const group = join(
      groups
        .filter(
          ({lostNode, start, takeover: other}) =>
            !other && lostNode === before.fields.master && Math.abs(start - startOf(takeover)) < SAME_FAILOVER_MS,
        )
        .at(-1),
      startOf(takeover),
    );
    group.start = Math.min(group.start, startOf(takeover));
    group.takeover = takeover;
  }
  return groups.filter(({takeover, losses}) => takeover || losses.length > 0).sort((a, b) => a.start - b.start);
}

/** Each step begins where the one before it has ended. */
function chain(start: number, ends: [label: string, at: number][]): Step[] {
  let from = start;
  return ends.map(([label, at]) => ({label, from, to: (from = Math.max(from, at))}));
}

function electionLane(takeover: TimedEvent): Lane {
  const start = startOf(takeover);
  const steps = chain(
    start,
    ELECTION_STEPS.map(([name, label]) => [label, start + Number(takeover.fields[`${name}_ms`])]),
  );
  return {
    title: `${takeover.source} becomes master`,
    steps: steps.filter(({label, from, to}) => to > from || /vote/.test(label)),
  };
}

/** An order is back once the exchange has confirmed it, which may take several attempts. */
function restoreSteps(events: TimedEvent[], orders: number): {steps: [string, number][]; unconfirmed: number} {
  const awaited = new Set<unknown>();
  const confirmed: number[] = [];
  let sent: number | undefined;
  for (const {kind, cause, fields, ms} of events) {
    if (/^an edit/.test(cause)) continue; // where a stop cannot be edited, it is placed again without any loss
    if (kind === "order_restored" && awaited.delete(fields.label)) confirmed.push(ms);
    if (kind === "order_again" && (awaited.delete(fields.before) || awaited.size + confirmed.length < orders)) {
      awaited.add(fields.label);
      sent = ms;
    }
  }
  if (sent === undefined) return {steps: [], unconfirmed: 0};
  const share = awaited.size > 0 ? `${confirmed.length} of ` : "";
  const label = `restore ${share}${counted(confirmed.length + awaited.size, "order")}`;
  return {steps: [[label, Math.max(sent, ...confirmed)]], unconfirmed: awaited.size};
}

function connectionLane(loss: TimedEvent, start: number, events: TimedEvent[]): Lane {
  const later = laterOf(loss, events);
  const again = later.find(({kind}) => kind === "connection_lost")?.ms ?? Infinity;
  const replaced = later.find(({kind, ms}) => kind === "replaced" && ms <= again);
  const [assigned, ...reassigned] = later.filter(({kind, ms}) => kind === "connection_assigned" && ms <= again);
  const movedOn = replaced && reassigned.find(({seq}) => seq > replaced.seq)?.ms;
  const until = Math.min(again, (movedOn ?? Infinity) - CLOCK_SLACK_MS, loss.ms + RESTORE_MS);
  const owner = replaced?.fields.to ?? assigned?.fields.node;
  const there = events.filter(
    ({source, subject, ms}) =>
      source === owner &&
      subject.endsWith(`/${loss.subject}`) &&
      ms > Math.max(start, loss.ms - CLOCK_SLACK_MS) &&
      ms < until,
  );
  const live = there.findIndex(({fields}) => fields.to === "live");
  const phases = there
    .slice(0, live < 0 ? undefined : live + 1)
    .filter(({kind, ms}) => kind === "phase_changed" && ms < (replaced?.ms ?? Infinity) + CLOCK_SLACK_MS);
  const {steps: restoring, unconfirmed} = restoreSteps(there, Number(loss.fields.orders));
  const ends: [string, number][] = [
    ["declare it lost, choose a node", Math.min(loss.ms, phases[0]?.ms ?? Infinity)],
    ...phases.map(({fields, ms}): [string, number] => [PHASES[String(fields.from)] ?? String(fields.from), ms]),
  ];
  if (live < 0 && replaced) ends.push(["take it over", replaced.ms]);
  return {
    title: `${loss.subject} → ${owner ?? "no node yet"}, with ${counted(Number(loss.fields.orders), "order")}`,
    steps: chain(start, [...ends, ...restoring]),
    unconfirmed,
    isOpen: !replaced && again === Infinity,
    connection: loss.subject,
  };
}

const endOf = ({steps}: Lane): number => steps.at(-1)?.to ?? 0;

/** The newest first, each with its slowest connection first. */
export function failoversOf(all: TimedEvent[]): Failover[] {
  const events = all.filter(({fields}) => !fields.replayed).sort((a, b) => a.ms - b.ms || a.seq - b.seq);
  return groupsOf(events)
    .map(({start, lostNode, takeover, losses}) => {
      const lanes = [
        ...(takeover ? [electionLane(takeover)] : []),
        ...losses.map((loss) => connectionLane(loss, start, events)).sort((a, b) => endOf(b) - endOf(a)),
      ];
      const title = lostNode ? `${lostNode} was lost` : `${takeover?.source} took over as master`;
      return {title, start, end: Math.max(start, ...lanes.flatMap(({steps}) => steps.map(({to}) => to))), lanes};
    })
    .reverse();
}
