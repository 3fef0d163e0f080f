// Events as sentences. Pure.
import type {NodeEvent} from "../api/types";
import {counted, words} from "../format";
import {toneOfProxy} from "../map/proxy_text";
import {type Tone, toneOf} from "../parts/badges";
import {scopeName, scopeTitle} from "../strategies/rules";

const BAD = /lost|failed|failing|alarm|exceeded|given_up|in_doubt|refused|differs|stuck|exhausted|fenced|undone|banned/;
const WARN = /degraded|silent|missed|closed|ended|fault|stalled|circuit_opened|missing|restart_scheduled/;
const GOOD = /recovered|replaced|moved|applied|restart_completed|order_again|order_restored/;

/** The kinds whose subject is a key, a pool or all trading. */
const RULE_TONES: Record<string, Tone> = {
  key_created: "quiet",
  key_revoked: "warn",
  limits_changed: "quiet",
  halted: "bad",
  resumed: "good",
  lease_ended: "warn",
  loss_limit_reached: "bad",
  loss_unknown: "bad",
  flatten_started: "warn",
  flatten_done: "good",
  flatten_failed: "bad",
};

export function isAboutRules({kind}: NodeEvent): boolean {
  return kind in RULE_TONES;
}

export function subjectOf(event: NodeEvent): string {
  return isAboutRules(event) ? scopeName(event.subject) : event.subject;
}

export function causeOf(event: NodeEvent): string {
  const cancelled = isAboutRules(event) && Number(event.fields.orders_cancelled);
  return cancelled ? `${event.cause} · ${counted(cancelled, "order")} cancelled` : event.cause;
}

export function toneOfEvent({kind, fields}: NodeEvent): Tone {
  if (kind === "lease_ended" && fields.orders_cancelled === 0) return "quiet";
  if (kind === "node_changed") return toneOf(String(fields.to));
  if (kind === "egress_changed" && fields.to) return toneOfProxy(String(fields.to));
  if (kind === "role_changed") return fields.master === "none" ? "bad" : "good";
  return RULE_TONES[kind] ?? (BAD.test(kind) ? "bad" : WARN.test(kind) ? "warn" : GOOD.test(kind) ? "good" : "quiet");
}

function sentence({kind, subject, cause, fields}: NodeEvent): string {
  switch (kind) {
    case "node_changed":
      return `${subject} is ${fields.to}`;
    case "role_changed":
      return fields.master === "none" ? "No master is known" : `${fields.master} is master`;
    case "connection_lost":
      return `${subject} lost on ${fields.node}, with ${counted(Number(fields.orders), "order")}`;
    case "replaced":
      return `${subject} is live again on ${fields.to}`;
    case "connection_moved":
      return `${subject} moved from ${fields.from} to ${fields.to}`;
    case "pool_degraded":
      return `Pool ${subject} is degraded`;
    case "pool_recovered":
      return `Pool ${subject} is healthy`;
    case "halted":
      return `${scopeTitle(subject)}: ${cause}`;
    case "resumed":
      return `${scopeTitle(subject)}: the halt is lifted`;
    case "loss_limit_reached":
    case "flatten_done":
    case "flatten_failed":
      return `${scopeTitle(subject)}: ${words(kind)}`;
    case "key_revoked":
      return `${scopeTitle(subject)} is revoked`;
    default:
      return `${subject}: ${words(kind)}${cause && `, ${cause}`}`;
  }
}

export function describeEvent(event: NodeEvent): {text: string; tone: Tone} {
  return {text: sentence(event), tone: toneOfEvent(event)};
}
