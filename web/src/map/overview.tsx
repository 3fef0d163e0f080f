import type {VNode} from "preact";
import {acknowledgeAlarms, killNode} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Cluster, Dashboard, NodeEvent} from "../api/types";
import {isHeard, useView} from "../api/views";
import {age, count, latency, sum, time} from "../format";
import {describeEvent} from "../pages/event_text";
import {latestChanges} from "../pages/lapses";
import {Problem} from "../parts/data_table";
import {Figure} from "../parts/figure";
import {ALL_IS_WELL, roleChangesOf, useUnsteadiness} from "../parts/verdict";
import {linkTo} from "../route";
import {useStrategies} from "../strategies/halts";
import {haltSentence} from "../strategies/rules";
import {fillCount, hasAlarm, orderTotals, problemsOf} from "./problems";

const CHANGES_SHOWN = 30;
/** Enough to reach back from a node's `down` to its loss, across the events of all its connections. */
const NEWS_READ = 300;
const NEWS_KINDS =
  "node_changed,cluster_alarm,connection_lost,replaced,connection_moved," +
  "replacement_failed,pool_degraded,pool_recovered,orders_given_up,cover_failed,halted,resumed,key_revoked," +
  "record_set_aside,cancel_overdue,loss_limit_reached,flatten_done,flatten_failed," +
  "egress_banned,egress_exhausted,egress_recovered,egress_list_failed,forecast_raised";

function masterLabel({etcd}: Cluster): string {
  return etcd ? `Master, etcd: takeover ${latency(etcd.takeover_us)}` : "Master";
}

/** The figures that can be read from across a room. */
export function Figures({dashboard}: {dashboard: Dashboard}): VNode {
  const {cluster, nodes, pools} = dashboard;
  // A voter that has stopped still counts for the majority.
  const members = nodes.filter(({state, suffrage}) => state !== "left" || suffrage === "voter");
  const up = members.filter(isHeard).length;
  const [live, all] = [sum(nodes.map(({health}) => health?.live)), sum(nodes.map(({health}) => health?.connections))];
  const {open, inDoubt, restoring} = orderTotals(dashboard);
  const isCutOff = pools.some(({state}) => state === "unknown");
  const started = nodes.find(({self}) => self)?.started;
  // A silent node may have orders outside the pools.
  const partial = nodes.some(({answers}) => !answers) ? "known" : undefined;
  return (
    <div class="figures-row">
      <Figure label={masterLabel(cluster)} href={linkTo("failovers")} tone={!cluster.master && "bad"}>
        {cluster.master ?? "none"}
      </Figure>
      <Figure
        label="Nodes up"
        href={linkTo("map", {mode: "table"})}
        tone={up < members.length && "bad"}
        note={`of ${members.length}`}
      >
        {up}
      </Figure>
      <Figure
        label="Connections live"
        href={linkTo("pools")}
        tone={live < all && "warn"}
        note={`of ${count(all)} ${partial ?? ""}`}
      >
        {count(live)}
      </Figure>
      <Figure
        label="Orders open"
        href={linkTo("orders")}
        tone={(restoring > 0 || isCutOff) && "warn"}
        note={isCutOff ? "when last known" : restoring > 0 ? `+${count(restoring)} to restore` : partial}
      >
        {count(open)}
      </Figure>
      <Figure
        label="In doubt"
        href={linkTo("orders")}
        tone={(inDoubt > 0 || isCutOff) && "bad"}
        note={isCutOff ? undefined : partial}
      >
        {isCutOff ? "unknown" : count(inDoubt)}
      </Figure>
      <Figure
        label={started ? `Fills in ${age(stream.now - Date.parse(started))}` : "Fills"}
        href={linkTo("fills")}
        note={partial}
      >
        {count(fillCount(dashboard))}
      </Figure>
    </div>
  );
}

function Invitation({dashboard: {cluster, nodes}}: {dashboard: Dashboard}): VNode | null {
  const master = nodes.find(({name}) => name === cluster.master);
  if (!master?.chaos_allowed || nodes.length < 3 || !nodes.every(isHeard)) return null;
  return (
    <div class="invitation">
      <p>These nodes allow faults. Kill one, and watch its role and its orders move.</p>
      {stream.scopes.includes("operate") ? (
        <ActionButton label="Kill the master" action={killNode(master)} />
      ) : (
        <p class="muted">
          That needs a login: run <code>cafctl ui</code>.
        </p>
      )}
    </div>
  );
}

/** Beside the map while nothing is selected: what is wrong, and what has happened to the cluster. */
export function Overview({dashboard}: {dashboard: Dashboard}): VNode {
  const news = useView<NodeEvent>({view: "events", query: {kind: NEWS_KINDS, limit: String(NEWS_READ)}});
  const roles = useView<NodeEvent>(roleChangesOf(dashboard.cluster.node));
  const changes = latestChanges([...news.rows, ...roles.rows]).slice(0, CHANGES_SHOWN);
  const unsteadiness = useUnsteadiness(dashboard);
  const problems = [...problemsOf(dashboard), ...useStrategies().halts.map(haltSentence)];
  return (
    <section class="card panel" aria-label="Cluster" tabIndex={0}>
      <header>
        <h2>Cluster</h2>
      </header>
      {problems.slice(0, 5).map((text) => (
        <Problem key={text} text={text} />
      ))}
      {problems.length > 5 && <p class="muted">and {problems.length - 5} more</p>}
      {dashboard.nodes.filter(hasAlarm).map(({name}) => (
        <ActionButton key={name} action={acknowledgeAlarms(name)} label={`Acknowledge on ${name}`} />
      ))}
      {problems.length === 0 && <p class="good">{ALL_IS_WELL}</p>}
      {unsteadiness && <Problem text={unsteadiness} />}
      <Invitation dashboard={dashboard} />
      <h3>
        Latest changes<a href={linkTo("failovers")}>Failovers</a>
      </h3>
      {news.head && changes.length === 0 && <p class="muted">No node, role or pool has changed.</p>}
      <ol class="timeline">
        {changes.map((event) => {
          const {text, tone} = describeEvent(event);
          return (
            <li key={event.seq} class={`tone-${tone}`}>
              <time>{time(event.at, stream.now, "s")}</time>
              {text}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
