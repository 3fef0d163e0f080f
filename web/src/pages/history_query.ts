// What the History view asks a node, and what it says of a gap.
import type {HistoryGap} from "../api/types";
import {time} from "../format";

export type Kind = "fills" | "orders" | "changes" | "days";

const DAY_MS = 86_400_000;
const ROWS_SHOWN = 200;

const CAUSES: Record<HistoryGap["reason"], string> = {
  missed: "this node has not recorded them",
  expired: "they are older than `history.keep_days`",
  pending: "this node is behind, or cannot write its history",
};

/** Gives "today", "yesterday" and a time of day their date. */
function withDate(text: string, now: number): string {
  const dayOf = (at: number): string => new Date(at).toISOString().slice(0, 10);
  return text
    .replace(/^(?=\d\d:)/, "today ")
    .replace(/^today/i, dayOf(now))
    .replace(/^yesterday/i, dayOf(now - DAY_MS));
}

/** A day or a moment as Unix ms, in UTC unless it has an offset. As an end, a day includes itself. NaN: neither. */
function parseTime(text: string, isEnd: boolean): number {
  const shape = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?))?(?:Z|([+-]\d\d):?(\d\d)?)?$/i;
  const [, day = "", clock, hours = "+00", minutes = "00"] = shape.exec(text) ?? [];
  const written = `${day}T${clock ?? "00:00"}`;
  const inUtc = Date.parse(`${written}Z`);
  // Browsers read 30 February as a day of March.
  if (!day || !(inUtc >= 0) || !new Date(inUtc).toISOString().startsWith(day)) return NaN;
  const at = Date.parse(`${written}${hours}:${minutes}`);
  return Math.max(0, isEnd && !clock ? at + DAY_MS : at);
}

/** `given` has the address's parameters. */
export function historyRequest(
  kind: Kind,
  given: (name: string) => string,
  now: number,
): {path?: string; fault?: string} {
  const usualStart = kind === "days" || given("to") ? 0 : now - (now % DAY_MS);
  const from = given("from") ? parseTime(withDate(given("from"), now), false) : usualStart;
  const to = given("to") ? parseTime(withDate(given("to"), now), true) : "";
  if (Number.isNaN(from) || Number.isNaN(to))
    return {
      fault:
        "Write a time as in `yesterday`, `09:30` or `2027-01-04 09:30`, in UTC, or as in `2027-01-04 09:30+09:00`.",
    };
  if (to !== "" && to < from) return {fault: "The time in To is before the time in From."};
  const query = new URLSearchParams({from_ms: String(from), to_ms: String(to), limit: String(ROWS_SHOWN)});
  for (const name of ["key", "instrument", "after"]) query.set(name, given(name));
  return {path: `/api/v1/history/${kind}?${query.toString()}`};
}

export function gapSentence({from_ms: from, to_ms: to, reason}: HistoryGap): string {
  const span = from === 0 ? "before" : `from ${time(from, 0, "s")} to`;
  return `Rows may be missing ${span} ${time(to, 0, "s")} UTC: ${CAUSES[reason]}.`;
}
