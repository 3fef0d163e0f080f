import type {VNode} from "preact";
import {useRef} from "preact/hooks";
import {stream} from "../api/stream";
import type {Table} from "../api/subscription";
import type {Dashboard, NodeEvent} from "../api/types";
import {memberNames, useViews} from "../api/views";
import {span, time} from "../format";
import {Problems} from "../parts/data_table";
import {type Failover, type Lane, FAILOVER_KINDS, failoversOf, type TimedEvent} from "./failover_steps";

const EVENTS_KEPT = 16_000;
const FAILOVERS_SHOWN = 10;
const LANES_SHOWN = 6;

/** Keeps what a node has told after that node has died: its steps belong to earlier failovers. */
function useFailovers(tables: Table<NodeEvent>[], {nodes}: Dashboard): Failover[] {
  const kept = useRef({events: new Map<string, TimedEvent>(), failovers: [] as Failover[]}).current;
  let hasNews = false;
  for (const {node, rows} of tables) {
    const aheadMs = (nodes.find(({name}) => name === node)?.clock_ahead_us ?? 0) / 1000;
    for (const event of rows) {
      const key = `${node}/${event.seq}/${event.at}`;
      if (kept.events.has(key)) continue;
      kept.events.set(key, {...event, source: node, ms: Date.parse(event.at) - aheadMs});
      hasNews = true;
    }
  }
  if (!hasNews) return kept.failovers;
  for (const key of [...kept.events.keys()].slice(0, -EVENTS_KEPT)) kept.events.delete(key);
  return (kept.failovers = failoversOf([...kept.events.values()]));
}

function Waterfall({
  failover: {title, start, end, lanes},
  restoring,
}: {
  failover: Failover;
  restoring: string[];
}): VNode {
  const isRunning = ({isOpen, connection = ""}: Lane): boolean => Boolean(isOpen) || restoring.includes(connection);
  const share = (ms: number): string => `${(100 * ms) / (end - start || 1)}%`;
  return (
    <section class="card waterfall">
      <header>
        <h2>{title}</h2>
        <span class="muted">{time(start, stream.now)} UTC</span>
        {lanes.some(isRunning) ? (
          <b class="warn">not complete</b>
        ) : (
          <b>
            {lanes.some(({unconfirmed}) => unconfirmed) && "at least "}
            {span(end - start)}
          </b>
        )}
      </header>
      {lanes.slice(0, LANES_SHOWN).map((lane) => {
        const longest = Math.max(...lane.steps.map(({from, to}) => to - from));
        return (
          <div key={lane.title}>
            <h3>
              {lane.title}
              <span class="muted">
                {isRunning(lane) ? "so far" : lane.unconfirmed ? "not confirmed after" : "done after"}{" "}
                {span((lane.steps.at(-1)?.to ?? start) - start)}
              </span>
            </h3>
            <ol>
              {lane.steps.map(({label, from, to}, at) => (
                <li key={at}>
                  <span>{label}</span>
                  <span class="track">
                    <i
                      class={to - from === longest ? "longest" : undefined}
                      style={{marginLeft: `min(${share(from - start)}, 100% - 2px)`, width: share(to - from)}}
                    />
                  </span>
                  <span>{span(to - from)}</span>
                </li>
              ))}
            </ol>
          </div>
        );
      })}
      {lanes.length > LANES_SHOWN && <p class="muted">and {lanes.length - LANES_SHOWN} more connections</p>}
    </section>
  );
}

export function FailoversPage({dashboard}: {dashboard: Dashboard}): VNode {
  const tables = useViews<NodeEvent>(
    memberNames(dashboard).flatMap((node) =>
      FAILOVER_KINDS.map((kind) => ({view: "events", node, query: {kind, limit: "500"}})),
    ),
  );
  const failovers = useFailovers(tables, dashboard).slice(0, FAILOVERS_SHOWN);
  const restoring = dashboard.pools
    .flatMap(({connections}) => connections)
    .filter((each) => each.to_place_again > 0)
    .map(({name}) => name);
  return (
    <>
      <Problems sources={tables} />
      {failovers.length === 0 && (
        <p class="card empty">
          {tables.some(({head, error}) => !head && !error)
            ? "Loading…"
            : `${dashboard.cluster.node} remembers no failover. Each lost node and new master appears here.`}
        </p>
      )}
      {failovers.map((each) => (
        <Waterfall
          key={each.start}
          failover={each}
          restoring={each === failovers.find(({lanes}) => lanes.some(({connection}) => connection)) ? restoring : []}
        />
      ))}
    </>
  );
}
