import type {VNode} from "preact";
import type {ClusterNode} from "../api/types";
import {isHeard} from "../api/views";
import {words} from "../format";

export type Tone = "good" | "warn" | "bad" | "quiet";

const TONES: Record<Exclude<Tone, "warn">, string[]> = {
  good: [
    "up",
    "ok",
    "live",
    "healthy",
    "running",
    "open",
    "alive",
    "active",
    "stable",
    "agreed",
    "synced",
    "untriggered",
  ],
  bad: [
    "down",
    "unreachable",
    "failed",
    "closed",
    "in_doubt",
    "gave_up",
    "cut_off",
    "rejected",
    "undone",
    "nack",
    "differed",
    "in doubt",
    "unknown, deserted",
    "lost, the rest refused",
  ],
  quiet: ["left", "stopped", "gone", "filled", "cancelled", "committed", "removed", "unchecked"],
};

export function toneOf(state: string): Tone {
  return (["good", "bad", "quiet"] as const).find((tone) => TONES[tone].includes(state.replace(/:.*/, ""))) ?? "warn";
}

/** A state as a word, never as a colour alone. */
export function State({of, tone = toneOf(of)}: {of: string; tone?: Tone}): VNode {
  return <span class={`state ${tone}`}>{words(of)}</span>;
}

/** What a node's marker says: its role while it is heard, and else what has become of it. */
export function standing(node: ClusterNode): string {
  return isHeard(node) ? (node.role ?? "JOINING") : node.state.toUpperCase();
}

export function nodeState(node: ClusterNode): string {
  return node.state === "up" && node.status && node.status !== "ok" ? node.status : node.state;
}

const SHAPES: Record<string, string> = {
  MASTER: "M0-8 2.4-2.9 7.9-2.3 3.8 1.5 4.9 7 0 4.2-4.9 7-3.8 1.5-7.9-2.3-2.4-2.9z",
  HEDGE: "M0-7.5 7.5 0 0 7.5-7.5 0z",
  STANDBY: "M-6 0a6 6 0 1 0 12 0 6 6 0 1 0-12 0z",
  JOINING: "M-6 0a6 6 0 1 0 12 0 6 6 0 1 0-12 0zm3 0a3 3 0 1 1 6 0 3 3 0 1 1-6 0z",
  EXCHANGE: "M-6-6H6V6H-6z",
};
const CROSS = "M-4.5-6.5 0-2 4.5-6.5 6.5-4.5 2 0 6.5 4.5 4.5 6.5 0 2-4.5 6.5-6.5 4.5-2 0-6.5-4.5z";

export function shapeOf(role: string): string {
  return SHAPES[role] ?? CROSS;
}

/** The class that gives a role its colour. */
export function roleClass(role: string): string {
  return `role-${role in SHAPES ? role.toLowerCase() : "lost"}`;
}

export function RoleBadge({role}: {role: string}): VNode {
  return (
    <span class={`role ${roleClass(role)}`}>
      <svg viewBox="-8 -8 16 16" aria-hidden="true">
        <path d={shapeOf(role)} />
      </svg>
      {role}
    </span>
  );
}
