// Short lapses of the master's lease, which a stalling host has by the dozen, and the changes without them. Pure.
import type {NodeEvent} from "../api/types";
import {counted, span} from "../format";

const SHORT_MS = 5000;
const RECENT_MS = 600_000;
/** More than so many recent lapses make the cluster unsteady, as in the alert CafNodeHostStalls. */
export const LAPSES_TOLERATED = 3;
export const ROLE_CHANGES_READ = 500;

export type Lapse = [begin: NodeEvent, end: NodeEvent];

const lengthOf = ([begin, end]: Lapse): number => Date.parse(end.at) - Date.parse(begin.at);
const isRoleChange = ({kind}: NodeEvent): boolean => kind === "role_changed";
const isLost = ({kind, fields}: NodeEvent): boolean =>
  kind === "node_changed" && ["suspect", "unreachable", "down"].includes(String(fields.to));
const inOrder = (events: NodeEvent[]): NodeEvent[] => [...events].sort((a, b) => a.seq - b.seq);

/** Among one node's events: it knew no master, and soon the same master in the same epoch again. */
export function lapsesOf(events: NodeEvent[]): Lapse[] {
  const roles = inOrder(events.filter(isRoleChange));
  return roles.flatMap((end, at): Lapse[] => {
    const [before, begin] = [roles[at - 2]?.fields, roles[at - 1]];
    if (begin?.fields.master !== "none" || end.fields.master === "none") return [];
    const isSame = before?.master === end.fields.master && before?.epoch === end.fields.epoch;
    return isSame && lengthOf([begin, end]) < SHORT_MS ? [[begin, end]] : [];
  });
}

export function withoutLapses(events: NodeEvent[]): NodeEvent[] {
  const hidden = new Set(lapsesOf(events).flat());
  return events.filter((each) => !hidden.has(each));
}

export function recentLapses(events: NodeEvent[], now: number): Lapse[] {
  return lapsesOf(events).filter(([begin]) => now - Date.parse(begin.at) < RECENT_MS);
}

/** `roleChanges` are the node's latest. If they fill their list and are all recent, there were more. */
export function lapseSentence(node: string, roleChanges: NodeEvent[], now: number): string {
  const lapses = recentLapses(roleChanges, now);
  const isCut =
    roleChanges.length >= ROLE_CHANGES_READ && roleChanges.every(({at}) => now - Date.parse(at) < RECENT_MS);
  const times = `${isCut ? "at least " : ""}${counted(lapses.length, "time")}`;
  const longest = span(Math.max(...lapses.map(lengthOf)));
  const lapsed = `The master's lease lapsed ${times} in ten minutes on ${node}, for up to ${longest}.`;
  return `${lapsed} A host or the network stalls.`;
}

/** Of one node's events, those that are news, newest first. A node is down from when it was last reached. */
export function latestChanges(events: NodeEvent[]): NodeEvent[] {
  const changes: NodeEvent[] = [];
  for (const event of inOrder(withoutLapses(events))) {
    const {kind, subject, fields} = event;
    const last = changes.filter((each) => each.kind === kind && each.subject === subject).at(-1);
    const isLinkingUp = fields.to === "unreachable" && ["unknown", "down", "left"].includes(String(fields.from));
    const isSameMaster = isRoleChange(event) && fields.master === last?.fields.master;
    if (fields.replayed || isLinkingUp || isSameMaster) continue;
    if (last && isLost(last) && isLost(event)) last.fields = fields;
    else changes.push({...event});
  }
  return changes.reverse();
}
