import type {VNode} from "preact";
import type {TreeRow} from "../api/types";

const SEGMENTS_MAX = 20;

/** One segment for each restart that a supervisor allows. It is red when the next failure makes it give up. */
export function Budget({row}: {row: TreeRow}): VNode {
  const {restarts_in_window: used = 0, restarts_allowed: allowed = 0} = row;
  const style = {
    "--segments": allowed > 0 && allowed <= SEGMENTS_MAX ? allowed : 1,
    "--used": `${used === 0 ? 0 : Math.max(3, Math.min(100, (100 * used) / allowed))}%`,
  };
  return <span class={`budget tone-${used >= allowed ? "bad" : "warn"}`} style={style} aria-hidden="true" />;
}
