// One order's life as lines. Pure.
import type {Attempt, OrderDetail} from "../api/types";
import {words} from "../format";
import type {Tone} from "../parts/badges";

export interface HistoryLine {
  at: number;
  text: string;
  tone: Tone;
}

const ENDINGS: Record<string, string> = {
  unsent: "it was never sent",
  absent: "the exchange proved that it never got it",
  forgotten: "the exchange no longer knows it",
};

function ending({ended_by: by, state, filled, refusal, cancel_reason: reason}: Attempt): string {
  if (by === "refused") return `refused: ${refusal}`;
  return ENDINGS[by] ?? `${state}, ${filled} filled${reason && ` (${words(reason)})`}`;
}

function attemptLines(attempt: Attempt, number: number, order: OrderDetail): HistoryLine[] {
  const sent = attempt.planned_ms ?? attempt.created_ms;
  const taken = Math.max(sent, attempt.created_ms);
  const last = Math.max(
    taken,
    attempt.updated_ms,
    ...order.fills.filter(() => attempt.state === "filled").map((fill) => fill.at_ms),
  );
  const lines: HistoryLine[] = [
    {at: sent, text: `${number === 0 ? "sent" : "placed again"} as ${attempt.label}`, tone: "quiet"},
  ];
  if (attempt.order_id) lines.push({at: taken, text: `the exchange took it as ${attempt.order_id}`, tone: "good"});
  if (attempt.standing === "in_doubt")
    lines.push({
      at: Infinity,
      text: order.deserted ? "in doubt, and nobody asks the exchange" : "in doubt until the exchange tells",
      tone: "bad",
    });
  if (attempt.standing === "over")
    lines.push({at: last, text: ending(attempt), tone: attempt.state === "filled" ? "good" : "warn"});
  return lines;
}

/** Oldest first. */
export function historyOf(order: OrderDetail): HistoryLine[] {
  const attempts = order.attempts.flatMap((attempt, number) => attemptLines(attempt, number, order));
  const fills = order.fills.map(({at_ms: at, amount, price}): HistoryLine => ({
    at,
    text: `filled ${amount} at ${price}`,
    tone: "good",
  }));
  const edits = (order.edits ?? []).map(({at_ms: at, amount, price}): HistoryLine => ({
    at,
    text: `edited to ${amount} at ${price}`,
    tone: "quiet",
  }));
  const rank = ({at, text}: HistoryLine): number => at + (/^(sent|placed|the exchange took)/.test(text) ? 0 : 0.5);
  return [...fills, ...edits, ...attempts].sort((a, b) => rank(a) - rank(b));
}
