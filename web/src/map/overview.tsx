import type {ComponentChildren, VNode} from "preact";
import {acknowledgeAlarms, killNode} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Cluster, Dashboard, NodeEvent} from "../api/types";
import {isHeard, useView} from "../api/views";
import {count, latency, sum, time} from "../format";
import {describeEvent} from "../pages/event_text";
import type {Tone} from "../parts/badges";
import {Problem} from "../parts/data_table";
import {linkTo} from "../route";
import {useStrategies} from "../strategies/halts";
import {haltSentence} from "../strategies/rules";
import {hasAlarm, orderTotals, problemsOf} from "./problems";

const NEWS_KINDS =
  "role_changed,node_changed,cluster_alarm,connection_lost,replaced,connection_moved," +
  "replacement_failed,pool_degraded,pool_recovered,orders_given_up,cover_failed,halted,resumed,key_revoked," +
  "record_set_aside,cancel_overdue," +
  "egress_banned,egress_exhausted,egress_recovered,egress_list_failed,forecast_raised";

/** A node that starts is unreachable for a moment, which is no news. */
function isLinkingUp({from, to}: NodeEvent["fields"]): boolean {
  return to === "unreachable" && ["unknown", "down", "left"].includes(String(from));
}

interface FigureProps {
  label: string;
  href: string;
  tone?: Tone | false;
  note?: string;
  children: ComponentChildren;
}

function masterLabel({etcd}: Cluster): string {
  return etcd ? `Master, etcd: takeover ${latency(etcd.takeover_us)}` : "Master";
}

function Figure({label, href, tone, note, children}: FigureProps): VNode {
  return (
    <a class="card figure" href={href}>
      <span>{label}</span>
      <b class={tone || undefined}>
        {children}
        {note && <small> {note}</small>}
      </b>
    </a>
  );
}

/** The figures that can be read from across a room. */
export function Figures({dashboard}: {dashboard: Dashboard}): VNode {
  const {cluster, nodes, pools} = dashboard;
  const members = nodes.filter(({state}) => state !== "left");
  const up = members.filter(isHeard).length;
  const [live, all] = [sum(nodes.map(({health}) => health?.live)), sum(nodes.map(({health}) => health?.connections))];
  const {open, inDoubt, restoring} = orderTotals(dashboard);
  const isCutOff = pools.some(({state}) => state === "unknown");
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
      <Figure label="Fills" href={linkTo("fills")} note="by running nodes">
        {count(sum(nodes.map(({orders}) => orders.fills)))}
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
  const news = useView<NodeEvent>({view: "events", query: {kind: NEWS_KINDS, limit: "30"}});
  const changes = news.rows
    .filter(({fields}) => !fields.replayed && !isLinkingUp(fields))
    .sort((a, b) => a.seq - b.seq)
    .filter(
      (event, at, all) =>
        event.kind !== "role_changed" || // a change between HEDGE and STANDBY is left out
        event.fields.master !==
          all
            .slice(0, at)
            .filter(({kind}) => kind === event.kind)
            .at(-1)?.fields.master,
    )
    .reverse();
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
      {problems.length === 0 && <p class="good">All nodes are up, and all connections are live.</p>}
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
