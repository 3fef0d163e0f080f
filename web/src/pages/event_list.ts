// The events of several nodes as one list. Pure.
import type {NodeEvent} from "../api/types";
import {isAboutRules} from "./event_text";

export type ListedEvent = NodeEvent & {source: string};

/** Each node reads these from the cluster's log, and publishes them as its own. */
const TOLD_BY_ALL = /^(connection_|replace|pool_|cover_|forecast_|orders_given_up|record_)/;

const newestFirst = (a: NodeEvent, b: NodeEvent): number => (a.at < b.at ? 1 : a.at > b.at ? -1 : b.seq - a.seq);

/**
 * Newest first, with one row for what all nodes tell. That row comes from the node that has seen most such events
 * happen, since a node that has restarted knows fewer, or only from replaying the log.
 */
export function withoutCopies(events: ListedEvent[]): ListedEvent[] {
  const isShared = (event: ListedEvent): boolean => TOLD_BY_ALL.test(event.kind) || isAboutRules(event);
  const witnessed = (copies: ListedEvent[]): number => copies.filter(({fields}) => !fields.replayed).length;
  const alike = Map.groupBy(events.filter(isShared), ({kind, subject, cause}) => `${kind} ${subject} ${cause}`);
  const shared = [...alike.values()].flatMap((copies) =>
    [...Map.groupBy(copies, ({source}) => source).values()].reduce((best, other) =>
      witnessed(other) > witnessed(best) ? other : best,
    ),
  );
  return [...events.filter((event) => !isShared(event)), ...shared].sort(newestFirst);
}

/** The time before which a node that has filled its list may have more events; undefined if no list is full. */
export function completeSince(lists: NodeEvent[][], limit: number): string | undefined {
  const oldestOf = (events: NodeEvent[]): string => events.reduce((a, b) => (a.at < b.at ? a : b)).at;
  return lists
    .filter((events) => events.length >= limit)
    .map(oldestOf)
    .sort()
    .at(-1);
}
