// What the node's response to an action means. Pure.
import type {Answer} from "../api/login";
import type {CancelAllReport, CancelWarning, PositionLeft} from "../api/types";
import {counted, sentence, time} from "../format";
import type {Action} from "./catalogue";

export interface Outcome {
  state: "done" | "incomplete" | "failed";
  text: string;
  warnings: string[];
}

/** What the responses of actions have in common. */
interface Effects {
  text?: string;
  warnings?: (string | CancelWarning)[];
  left?: PositionLeft[] | number;
  flat?: boolean;
  complete?: boolean;
  outcome?: string;
}

function failureText({withoutMaster}: Action, answer: Answer | undefined): string {
  if (!answer?.error) return "The node did not answer. It may still have happened: look first.";
  if (answer.status === 401) return "The login has ended, so nothing was done. Log in again.";
  const {code, message, hint} = answer.error;
  if (withoutMaster && (code === "timed_out" || code === "unavailable")) return `${message}. ${withoutMaster}`;
  return [message, hint].filter(Boolean).join(": ");
}

function cancelledText({complete, matched, left, protective_left: stops}: CancelAllReport, now: number): string {
  if (!complete)
    return `${counted(left, "order")} left at ${time(now, now, "s")}. Cancelling goes on, and the list shows how far`;
  const staying = stops > 0 ? `; ${counted(stops, "protective stop")} not cancelled` : "";
  return `${counted(matched, "order")} cancelled, or filled meanwhile${staying}`;
}

function effectText({title}: Action, {body}: Answer, now: number): string {
  const {text, outcome} = body as Effects;
  if ("matched" in body) return cancelledText(body as unknown as CancelAllReport, now);
  if (outcome === "in_doubt") return `Not confirmed, so the order may still trade. The cancel stays in force: ${text}`;
  return text || `Done: ${title}`;
}

/** `answer` is undefined if the node gave none. */
export function outcomeOf(action: Action, answer: Answer | undefined, now: number): Outcome {
  if (!answer || answer.error) return {state: "failed", text: failureText(action, answer), warnings: []};
  const {warnings: given = [], left, flat, complete, outcome} = answer.body as Effects;
  const positions = Array.isArray(left) ? left : [];
  const warnings = [
    ...positions.map(({size, instrument, pool, why}) => `${size} ${instrument} in ${pool}: ${why}`),
    ...given.map((warning) => (typeof warning === "string" ? warning : warning.message)),
  ];
  const isDone = warnings.length === 0 && flat !== false && complete !== false && outcome !== "in_doubt";
  return {state: isDone ? "done" : "incomplete", text: sentence(effectText(action, answer, now)), warnings};
}
