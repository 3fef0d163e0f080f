// A restart is over before the page hears of it, so the picture plays it back slowly. Pure.
import {type Part, type Restart, restartKey} from "./restarts";

export interface Mark {
  part: Part;
  isDown: boolean;
}

/** What one node's picture shows of its restarts at one moment. */
export interface Frame {
  marks: Map<string, Mark>;
  restart?: Restart;
  isMoving: boolean;
}

const STEP_MS = 450;
const PLAY_MS_MAX = 4000;
const SHOWN_MS = 10_000;

function frameOf(restart: Restart, elapsedMs: number): Frame {
  const outages = [...restart.outages];
  const others = outages.flatMap(([, {down, up}]) => (up ? [down, up] : [down])).sort((a, b) => a.seq - b.seq);
  const steps = [...new Set([restart.origin, ...others])];
  const played = new Set(steps.slice(0, 1 + Math.floor(elapsedMs / Math.min(STEP_MS, PLAY_MS_MAX / steps.length))));
  const isMoving = played.size < steps.length;
  const marks = new Map<string, Mark>();
  for (const [path, {part, down, up}] of outages)
    if (played.has(down))
      marks.set(path, {part, isDown: up ? !played.has(up) : isMoving || restart.outcome === "open"});
  return {marks, restart, isMoving};
}

export class Playback {
  private startedAt = new Map<string, number>();

  /** Starts the restarts that are new and recent, and forgets those that are gone. `wallMs` is the node's clock. */
  update(restarts: Restart[], now: number, wallMs: number): void {
    const start = (restart: Restart): number =>
      this.startedAt.get(restartKey(restart)) ?? (wallMs - Date.parse(restart.origin.at) < SHOWN_MS ? now : -Infinity);
    this.startedAt = new Map(restarts.map((each) => [restartKey(each), start(each)]));
  }

  replay(restart: Restart, now: number): void {
    this.startedAt.set(restartKey(restart), now);
  }

  /** Of one node's restarts, oldest first. `pinned` is shown alone, and stays. */
  frame(restarts: Restart[], now: number, pinned?: Restart): Frame {
    const elapsed = (restart: Restart): number => now - (this.startedAt.get(restartKey(restart)) ?? -Infinity);
    const shown = pinned ? [pinned] : restarts.filter((each) => elapsed(each) < SHOWN_MS);
    const frames = shown.map((each) => frameOf(each, elapsed(each)));
    return {
      marks: new Map(frames.flatMap(({marks}) => [...marks])),
      restart: shown.at(-1),
      isMoving: frames.some(({isMoving}) => isMoving),
    };
  }
}
