import type {VNode} from "preact";
import {drainNode, killNode, transferMaster, undrainNode} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {ClusterNode, Dashboard, Factor, History, Pool} from "../api/types";
import {isHeard, useView} from "../api/views";
import {age, count, counted, latency, percent, title, UNKNOWN, words} from "../format";
import {nodeState, RoleBadge, standing, State} from "../parts/badges";
import {Facts, Panel} from "../parts/controls";
import {Problem, Problems} from "../parts/data_table";
import {Plot} from "../parts/plot";
import {linkTo} from "../route";
import {ProxyTable} from "./proxies";
import {liveOf, ordersOf} from "./tables";

interface Props {
  node: ClusterNode;
  dashboard: Dashboard;
}

function Actions({node, dashboard: {cluster}}: Props): VNode {
  const canLead = node.state === "up" && node.role !== "MASTER" && node.suffrage === "voter";
  return (
    <div class="buttons leading">
      {cluster.clustered && node.state === "up" && <ActionButton label="Drain" action={drainNode(node.name)} />}
      {node.state === "draining" && <ActionButton label="Undrain" action={undrainNode(node.name)} />}
      {canLead && <ActionButton label="Make master" action={transferMaster(node.name)} />}
      {node.chaos_allowed && <ActionButton label="Kill node" action={killNode(node)} />}
    </div>
  );
}

function Plots({name}: {name: string}): VNode {
  const history = useView<never, History>({view: "history", node: name});
  if (history.error) return <Problems sources={[history]} />;
  if (!history.head) return <p class="empty plots-loading">Loading…</p>;
  const {at_ms: times, orders_sent: sent} = history.head;
  const seconds = times.map((at) => at / 1000);
  const perMinute = sent.map((total, at) => {
    // over the last ten seconds
    const from = Math.max(0, at - 5);
    return at === from ? null : ((total - (sent[from] ?? 0)) * 60_000) / ((times[at] ?? 0) - (times[from] ?? 0));
  });
  return (
    <>
      <h3>The last {age((times.at(-1) ?? 0) - (times[0] ?? 0))}</h3>
      <div class="plots">
        <Plot label="CPU" seconds={seconds} values={history.head.cpu_permille} format={percent} />
        <Plot label="Memory" seconds={seconds} values={history.head.memory_permille} format={percent} />
        {history.head.exchanges?.map((each) => (
          <Plot
            key={each.name}
            label={`To ${each.name}`}
            seconds={seconds}
            values={each.round_trip_us.map((us) => us || null)}
            format={latency}
          />
        ))}
        <Plot
          label="Orders/min"
          seconds={seconds}
          values={perMinute}
          format={(rate) => count(rate && Math.round(rate))}
        />
      </div>
    </>
  );
}

function measured({measured: value, unit}: Factor): string {
  return unit === "us" ? latency(value) : unit === "permille" ? percent(value) : count(value);
}

function Fitness({name}: {name: string}): VNode {
  const pools = useView<Pool>({view: "pools"});
  return (
    <>
      {pools.rows.map((pool) => {
        const fit = pool.nodes.find((each) => each.name === name);
        const owned = pool.connections.filter(({node}) => node === name).map((each) => each.name);
        return (
          fit && (
            <details key={pool.name} class="fitness" open={pools.rows.length === 1 || undefined}>
              <summary>
                Fitness for {pool.name}
                <b class={fit.why_not ? "warn" : undefined}>{percent(fit.fitness_permille)}</b>
              </summary>
              {fit.why_not && <p class="problem">{fit.why_not}</p>}
              {fit.order_wait && (
                <p>
                  {pool.home === name && "This is the pool's home. "}An order from here is answered in about{" "}
                  {latency(fit.order_wait.total_us)}. It waits for {fit.order_wait.text}.
                </p>
              )}
              <ul class="factors">
                {fit.factors.map((factor) => (
                  <li key={factor.name}>
                    <span>
                      {words(factor.name)} <small>weight {factor.weight_permille / 1000}</small>
                    </span>
                    <span class="bar" role="img" aria-label={`scores ${percent(factor.utility_permille)}`}>
                      <i style={{width: `${factor.utility_permille / 10}%`}} />
                    </span>
                    <span>{measured(factor)}</span>
                  </li>
                ))}
              </ul>
              <p class="muted">
                Runs {owned.length > 8 ? counted(owned.length, "connection") : owned.join(", ") || "none of it"}
              </p>
            </details>
          )
        );
      })}
    </>
  );
}

export function NodePanel({node, dashboard}: Props): VNode {
  const {name, health, orders, location} = node;
  return (
    <Panel title={name} closes={{select: ""}}>
      <p class="standing">
        <RoleBadge role={standing(node)} />
        <State of={nodeState(node)} />
        <span class="muted">{location?.name ? title(location.name) : node.region}</span>
      </p>
      {node.why.map((why) => (
        <Problem key={why} text={why} />
      ))}
      {node.forecasts?.map(({text}) => (
        <Problem key={text} text={text} />
      ))}
      {!location && (
        <p class="muted">
          The map does not know the region {node.region}. Set <code>node.location</code>.
        </p>
      )}
      <Actions node={node} dashboard={dashboard} />
      <Facts
        of={[
          ["CPU, of a core", percent(health?.cpu_permille)],
          ["Host memory", percent(health?.memory_permille)],
          ["Connections live", liveOf(health)],
          ["Orders open", ordersOf(node, "open")],
          ["In doubt", ordersOf(node, "in_doubt")],
          ["Up for", node.started ? age(stream.now - Date.parse(node.started)) : UNKNOWN],
          ["Orders sent", count(orders.sent)],
          ["Fills", count(orders.fills)],
          ["Version", node.version],
        ]}
      />
      {node.egress && <ProxyTable node={name} counts={node.egress} />}
      {isHeard(node) ? (
        <Plots key={name} name={name} />
      ) : (
        <p class="problem">
          {name} is {node.state}, so its figures are not known.
        </p>
      )}
      {isHeard(node) && dashboard.pools.length > 0 && <Fitness name={name} />}
      <p class="related">
        <a href={linkTo("tree", {node: name})}>Supervision</a>
        <a href={linkTo("pools", {node: name})}>Connections</a>
        <a href={linkTo("events", {node: name})}>Events</a>
        <a href={linkTo("config", {node: name})}>Configuration</a>
      </p>
    </Panel>
  );
}
