import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {Table} from "../api/subscription";
import {count, time} from "../format";
import {Problems} from "../parts/data_table";
import {linkTo} from "../route";
import {causeText, fineSpan, msBetween, outcomeText, type Restart, restartKey} from "./restarts";
import {nameOf, parentOf} from "./tree";

const RESTARTS_SHOWN = 12;
const OUTAGES_SHOWN = 8;

/** When each actor was down, on one scale of real time. */
function Outages({restart: {origin, latest, outages}}: {restart: Restart}): VNode {
  const share = (ms: number): string => `${Math.max(0, Math.min(100, (100 * ms) / (msBetween(origin, latest) || 1)))}%`;
  const failedFirst = [...outages].sort(([, a], [, b]) => Number(a.part === "stopped") - Number(b.part === "stopped"));
  return (
    <ul class="outages" aria-label="How long each actor was down">
      {failedFirst.slice(0, OUTAGES_SHOWN).map(([path, {part, down, up}]) => (
        <li key={path} class={part === "stopped" ? "tone-warn" : "tone-bad"}>
          <span title={path}>{nameOf(path)}</span>
          <span class="bar">
            <i style={{marginLeft: share(msBetween(origin, down)), width: up ? share(msBetween(down, up)) : "100%"}} />
          </span>
          <span class="number">{up ? fineSpan(msBetween(down, up)) : "down"}</span>
        </li>
      ))}
      {outages.size > OUTAGES_SHOWN && <li>and {count(outages.size - OUTAGES_SHOWN)} more</li>}
    </ul>
  );
}

function Entry({restart, earlier, onReplay}: {restart: Restart; earlier: number; onReplay: () => void}): VNode {
  const {node, origin, outages, outcome} = restart;
  const gaveUp = [...outages].filter(([, {part}]) => part === "gave_up").map(([path]) => nameOf(path));
  return (
    <a href={linkTo("tree", {node, restart: String(origin.seq)})} title={origin.cause} onClick={onReplay}>
      <b>{nameOf(origin.subject)}</b>
      <time>{time(origin.at, stream.now, "s")}</time>
      <span class="muted">
        {node} · {parentOf(origin.subject)}
      </span>
      <span>
        {causeText(restart)}, {gaveUp.length > 0 && <span class="bad">{gaveUp.join(" and ")} gave up, </span>}
        <span class={outcome === "back" ? "good" : "warn"}>{outcomeText(restart)}</span>
        {earlier > 0 && <span class="muted"> · {count(earlier)} earlier</span>}
      </span>
    </a>
  );
}

interface Props {
  restarts: Restart[];
  sources: Table<unknown>[];
  playing?: Restart;
  onReplay: (restart: Restart) => void;
}

/** One entry for each actor, so that an actor that keeps failing does not push the others out. */
export function RestartList({restarts, sources, playing, onReplay}: Props): VNode {
  const byActor = new Map<string, {restart: Restart; earlier: number}>();
  for (const restart of [...restarts].sort((a, b) => Date.parse(b.origin.at) - Date.parse(a.origin.at))) {
    const key = `${restart.node} ${restart.origin.subject}`;
    const newer = byActor.get(key);
    if (newer) newer.earlier += 1;
    else byActor.set(key, {restart, earlier: 0});
  }
  const isLoading = sources.some(({head, error}) => !head && !error);
  return (
    <section class="card restart-list" aria-label="Latest restarts">
      <header>
        <h2>Latest restarts</h2>
        <span class="muted">on all nodes</span>
      </header>
      <Problems sources={sources} />
      {restarts.length === 0 && <p class="empty">{isLoading ? "Loading…" : "The latest events show no restart."}</p>}
      <ol>
        {[...byActor.values()].slice(0, RESTARTS_SHOWN).map(({restart, earlier}) => (
          <li key={restartKey(restart)} aria-current={restart === playing || undefined}>
            <Entry restart={restart} earlier={earlier} onReplay={() => onReplay(restart)} />
            {restart === playing && <Outages restart={restart} />}
          </li>
        ))}
      </ol>
    </section>
  );
}
