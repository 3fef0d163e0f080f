// Puts restarts together from the events of a node's supervisors. Pure.
import type {NodeEvent} from "../api/types";
import {counted, span, words} from "../format";
import {isWithin} from "./tree";

/** Why an actor went down: by its own failure, as a supervisor without budget, or because it was told to. */
export type Part = "failed" | "gave_up" | "stopped";

export interface Outage {
  part: Part;
  down: NodeEvent;
  up?: NodeEvent;
}

export interface Restart {
  node: string;
  /** The event that began it. */
  origin: NodeEvent;
  latest: NodeEvent;
  /** The path of the subtree that it can reach. It moves up when a supervisor gives up. */
  scope: string;
  outages: Map<string, Outage>;
  outcome: "open" | "back" | "ended";
}

const PARTS: Record<string, Part> = {
  child_ended: "failed",
  child_start_failed: "failed",
  child_stalled: "failed",
  intensity_exceeded: "gave_up",
  child_stopped: "stopped",
};
export const RESTART_KINDS = [...Object.keys(PARTS), "child_started", "child_deleted"].join();

/** After so long, an orderly stop has nothing to do with what follows. */
const STOP_FORGOTTEN_MS = 30_000;

const isOrphaned = ({cause}: NodeEvent): boolean => cause === "its supervisor ended";
const isPlanned = ({origin}: Restart): boolean => partOf(origin) === "stopped";
export const msBetween = (from: NodeEvent, to: NodeEvent): number => (to.steady_ns - from.steady_ns) / 1e6;
export const restartKey = ({node, origin}: Restart): string => `${node} ${origin.seq} ${origin.at}`;

function partOf(event: NodeEvent): Part | undefined {
  // Make-before-break ends one incarnation while another runs.
  const isReplaced = event.fields.state === "running" && !["child_stalled", "intensity_exceeded"].includes(event.kind);
  return isReplaced ? undefined : isOrphaned(event) ? "stopped" : PARTS[event.kind];
}

function scopeOf({subject, fields}: NodeEvent): string {
  return String(fields.strategy).endsWith("one_for_one") ? subject : String(fields.supervisor);
}

/** The restart that `event` begins. It takes over the open restarts `below` its scope. */
function begin(node: string, event: NodeEvent, below: Restart[]): Restart {
  const gaveUp = ({outages}: Restart): boolean => outages.get(event.subject)?.part === "gave_up";
  const failedLast = ({outages}: Restart): boolean => outages.has(`${event.subject}/${event.fields.child}`);
  const cause = below.find(event.kind === "intensity_exceeded" ? failedLast : gaveUp);
  const outages = new Map(below.flatMap((each) => [...each.outages]));
  return {node, origin: cause?.origin ?? event, latest: event, scope: scopeOf(event), outages, outcome: "open"};
}

function takeDown(restart: Restart, event: NodeEvent, part: Part): void {
  const earlier = restart.outages.get(event.subject);
  restart.outages.set(event.subject, {part: earlier?.part ?? part, down: earlier?.down ?? event});
  // Children go down before their supervisor, and later siblings before the child that is restarted on request.
  if (isPlanned(restart)) restart.origin = event;
}

/** A supervisor may come back without its former children, so only the topmost actors decide. */
function isBack({outages}: Restart): boolean {
  const all = [...outages];
  return all.every(([path, {up}]) => up || all.some(([above, outage]) => outage.up && isWithin(path, above)));
}

/** Oldest first. An orderly stop is a restart only once the actor is back. */
export function restartsOf(node: string, events: NodeEvent[]): Restart[] {
  const closed: Restart[] = [];
  let open: Restart[] = [];
  for (const event of [...events].sort((a, b) => a.seq - b.seq)) {
    open = open.filter((each) => !isPlanned(each) || msBetween(each.latest, event) < STOP_FORGOTTEN_MS);
    const part = partOf(event);
    const reach = scopeOf(event);
    // A supervisor's own end is its parent's matter, and begins another restart than that of its children.
    const isOwnEnd = ({scope, outages}: Restart): boolean => !!part && scope === event.subject && !outages.has(scope);
    let restart = open.find((each) => isWithin(reach, each.scope) && !isOwnEnd(each));
    if (!restart && part) {
      const below = open.filter(({scope}) => isWithin(scope, reach));
      restart = begin(node, event, below);
      open = [...open.filter((each) => !below.includes(each)), restart];
    }
    if (!restart) continue;
    restart.latest = event;
    if (part) takeDown(restart, event, part);
    const outage = restart.outages.get(event.subject);
    if (outage && event.kind === "child_started") outage.up = event;
    if (event.kind === "child_deleted" && isWithin(restart.origin.subject, event.subject)) restart.outcome = "ended";
    else if (!part && isBack(restart)) restart.outcome = "back";
    if (restart.outcome !== "open") closed.push(...open.splice(open.indexOf(restart), 1));
  }
  const isFailure = (each: Restart): boolean => !isPlanned(each) && each.origin.fields.reason !== "normal";
  return [...closed, ...open]
    .filter((each) => (each.outcome === "back" && !isOrphaned(each.origin)) || isFailure(each))
    .sort((a, b) => a.origin.seq - b.origin.seq);
}

export function fineSpan(ms: number): string {
  return ms < 9.95 ? `${Math.max(0, ms).toFixed(1)} ms` : span(ms);
}

export function causeText(restart: Restart): string {
  return isPlanned(restart) ? "stopped by its supervisor" : words(String(restart.origin.fields.reason));
}

export function outcomeText({outcome, origin, latest, outages}: Restart): string {
  if (outcome !== "back") return outcome === "open" ? "not back yet" : "removed";
  const back = [...outages.values()].filter(({up}) => up).length;
  return `${back > 1 ? `${counted(back, "actor")} ` : ""}back in ${fineSpan(msBetween(origin, latest))}`;
}
