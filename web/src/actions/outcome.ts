// What the node's response to an action means. Pure.
import type {Answer} from "../api/login";
import type {CancelWarning, FlattenResult} from "../api/types";
import {counted, time} from "../format";
import type {Action} from "./catalogue";

function leftByFlatten({flat, running, left, warnings}: FlattenResult): string | undefined {
  if (flat) return warnings.length > 0 ? `Its own positions are closed. But: ${warnings.join("; ")}` : undefined;
  const positions = left.map(({size, instrument, pool, why}) => `${size} ${instrument} in ${pool}: ${why}`);
  return [running ? "Not flat yet, and the flatten goes on" : "Not flat", ...positions, ...warnings].join("\n");
}

/** Why it failed, or what it has left undone; undefined if the action is complete. */
export function shortfall({withoutMaster}: Action, {body, error}: Answer, now: number): string | undefined {
  if (withoutMaster && (error?.code === "timed_out" || error?.code === "unavailable"))
    return `${error.message}. ${withoutMaster}`;
  if (error) return [error.message, error.hint].filter(Boolean).join(": ");
  if ("flat" in body) return leftByFlatten(body as unknown as FlattenResult);
  if (body.outcome === "in_doubt")
    return `Not confirmed, so the order may still trade. The cancel stays in force: ${body.text}`;
  if (body.complete !== false) return undefined;
  const warnings = (body.warnings as CancelWarning[]).map(({message}) => message);
  const left = `${counted(Number(body.left), "order")} left at ${time(now, now, "s")}`;
  return [`Not complete: ${left}. Cancelling goes on, and the list shows how far`, ...warnings].join("; ");
}

export function outcome(action: Action, {body}: Answer): string {
  if (typeof body.matched === "number") return `${counted(body.matched, "order")} cancelled, or filled meanwhile`;
  return typeof body.text === "string" && body.text ? body.text : `Done: ${action.title}`;
}
