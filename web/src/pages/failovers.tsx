import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {Dashboard, Failover, FailoverLane} from "../api/types";
import {useView} from "../api/views";
import {counted, span, time} from "../format";
import {Problems} from "../parts/data_table";

const PROGRESS = {done: "done after", running: "so far", unfinished: "not finished after", no_master: "waits after"};

function Lane({lane, totalUs}: {lane: FailoverLane; totalUs: number}): VNode {
  const share = (us: number): string => `${(100 * us) / (totalUs || 1)}%`;
  const longest = Math.max(...lane.steps.map((step) => step.to_us - step.from_us));
  return (
    <div>
      <h3>
        {lane.connection
          ? `${lane.connection} → ${lane.node ?? "no node yet"}, with ${counted(lane.orders, "order")}`
          : `${lane.node} becomes master`}
        <span class="muted">
          {PROGRESS[lane.state]} {span(lane.took_us / 1000)}
        </span>
      </h3>
      <ol>
        {lane.steps.map(({name, from_us: from, to_us: to}, at) => (
          <li key={at}>
            <span>{name}</span>
            <span class="track">
              <i
                class={to - from === longest ? "longest" : undefined}
                style={{marginLeft: `min(${share(from)}, 100% - 2px)`, width: share(to - from)}}
              />
            </span>
            <span>{span((to - from) / 1000)}</span>
          </li>
        ))}
      </ol>
    </div>
  );
}

function Waterfall({failover}: {failover: Failover}): VNode {
  const {state, took_us: tookUs, lanes_left_out: leftOut} = failover;
  return (
    <section class="card waterfall">
      <header>
        <h2>{failover.what}</h2>
        <span class="muted">{time(failover.at, stream.now)} UTC</span>
        {state === "done" ? (
          <b>{tookUs === null ? "nothing had to move" : span(tookUs / 1000)}</b>
        ) : (
          <b class="warn">{state === "no_master" ? `${failover.recorder} knows no master` : "not complete"}</b>
        )}
      </header>
      <p class="muted">
        Why: {failover.why}. Timed by {failover.recorder}.
      </p>
      {failover.lanes.map((lane, at) => (
        <Lane key={at} lane={lane} totalUs={tookUs ?? 0} />
      ))}
      {leftOut > 0 && <p class="muted">and {counted(leftOut, "quicker connection")}</p>}
    </section>
  );
}

export function FailoversPage({dashboard}: {dashboard: Dashboard}): VNode {
  const {clustered} = dashboard.cluster;
  const table = useView<Failover>(clustered ? {view: "failovers"} : undefined);
  const nothing = table.head ? "No failover is recorded. The cluster keeps its latest 20 here." : "Loading…";
  return (
    <>
      <Problems sources={[table]} />
      {table.rows.length === 0 && !table.error && (
        <p class="card empty">{clustered ? nothing : "A single node has no failovers."}</p>
      )}
      {table.rows.map((failover) => (
        <Waterfall key={`${failover.number} ${failover.node}`} failover={failover} />
      ))}
    </>
  );
}
