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
}
export interface Failover {
  title: string;
  start: number;
  end: number;
  lanes: Lane[];
}

export const CLUSTER_KINDS = "role_changed,node_changed,connection_lost,connection_assigned,replaced";
export const SESSION_KINDS = "phase_changed,order_again";

const SAME_FAILOVER_MS = 4000;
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
  last: number;
  lostNode?: string;
  takeover?: TimedEvent;
  losses: TimedEvent[];
}

const isTakeover = (event: TimedEvent): boolean => event.kind === "role_changed" && "acting_ms" in event.fields;
const startOf = (event: TimedEvent): number => event.ms - Number(event.fields.acting_ms ?? 0);

function lostNodeOf({kind, subject, fields}: TimedEvent): string | undefined {
  if (kind === "connection_lost") return String(fields.node);
  const isLoss =
    kind === "node_changed" &&
    ["suspect", "unreachable", "down"].includes(String(fields.to)) &&
    ["up", "draining"].includes(String(fields.from));
  return isLoss ? subject : undefined;
}

function groupsOf(events: TimedEvent[], viewer: string): Group[] {
  const groups: Group[] = [];
  const firstMaster = events.find(({kind, fields}) => kind === "role_changed" && fields.master !== "none");
  for (const event of events) {
    const lostNode = event.source === viewer ? lostNodeOf(event) : undefined;
    if (!lostNode && (!isTakeover(event) || event.fields.epoch === firstMaster?.fields.epoch)) continue;
    const joined = groups.find(
      (group) =>
        startOf(event) - group.last < SAME_FAILOVER_MS &&
        (lostNode ? (group.lostNode ?? lostNode) === lostNode : !group.takeover),
    );
    const group = joined ?? {start: startOf(event), last: event.ms, losses: []};
    if (!joined) groups.push(group);
    group.start = Math.min(group.start, startOf(event));
    group.last = event.ms;
    group.lostNode ??= lostNode;
    if (isTakeover(event)) group.takeover = event;
    if (event.kind === "connection_lost") group.losses.push(event);
  }
  return groups.filter(({takeover, losses}) => takeover || losses.length > 0);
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

function connectionLane(loss: TimedEvent, start: number, events: TimedEvent[]): Lane {
  const later = events.filter(
    ({source, subject, seq}) => source === loss.source && subject === loss.subject && seq > loss.seq,
  );
  const until = later.find(({kind}) => kind === "connection_lost")?.ms ?? loss.ms + RESTORE_MS;
  const replaced = later.find(({kind, ms}) => kind === "replaced" && ms <= until);
  const assigned = later.find(({kind, ms}) => kind === "connection_assigned" && ms <= until);
  const owner = replaced?.fields.to ?? assigned?.fields.node;
  const there = events.filter(
    ({source, subject, ms}) =>
      source === owner &&
      subject.endsWith(`/${loss.subject}`) &&
      ms > Math.max(start, loss.ms - CLOCK_SLACK_MS) &&
      ms < until,
  );
  const live = there.findIndex(({fields}) => fields.to === "live");
  const phases = there.slice(0, live < 0 ? undefined : live + 1).filter(({kind}) => kind === "phase_changed");
  const restored = there.filter(({kind}) => kind === "order_again").slice(0, Number(loss.fields.orders));
  const ends: [string, number][] = [
    ["declare it lost, choose a node", Math.min(loss.ms, phases[0]?.ms ?? Infinity)],
    ...phases.map(({fields, ms}): [string, number] => [PHASES[String(fields.from)] ?? String(fields.from), ms]),
  ];
  if (live < 0 && replaced) ends.push(["take it over", replaced.ms]);
  const last = restored.at(-1);
  if (last) ends.push([`send ${counted(restored.length, "order")} again`, last.ms]);
  return {
    title: `${loss.subject} → ${owner ?? "no node yet"}, with ${counted(Number(loss.fields.orders), "order")}`,
    steps: chain(start, ends),
    isOpen: !replaced,
  };
}

/** The newest first. `viewer` is the node whose account of the pools' events is used. */
export function failoversOf(all: TimedEvent[], viewer: string): Failover[] {
  const events = all.filter(({fields}) => !fields.replayed).sort((a, b) => a.ms - b.ms || a.seq - b.seq);
  return groupsOf(events, viewer)
    .map(({start, lostNode, takeover, losses}) => {
      const lanes = [
        ...(takeover ? [electionLane(takeover)] : []),
        ...losses.map((loss) => connectionLane(loss, start, events)),
      ];
      const title = lostNode ? `${lostNode} was lost` : `${takeover?.source} took over as master`;
      return {title, start, end: Math.max(start, ...lanes.flatMap(({steps}) => steps.map(({to}) => to))), lanes};
    })
    .reverse();
}
