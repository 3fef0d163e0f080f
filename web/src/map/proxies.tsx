import type {VNode} from "preact";
import type {EgressStatus, LinkProxies, Proxy, ProxyCounts} from "../api/types";
import {useView} from "../api/views";
import {count, counted, latency, percent, UNKNOWN} from "../format";
import {State} from "../parts/badges";
import {type Column, DataTable} from "../parts/data_table";
import {activeText, readyText, toneOfProxies, toneOfProxy} from "./proxy_text";

const ROWS_MAX = 40;
const CAUSES_MAX = 5;

/** What the label of a line says of its proxies. A filled dot is an active one. */
export function ProxyLabel({label, of}: {label: string; of: LinkProxies}): VNode {
  return (
    <>
      <span>
        {label} · <span class={toneOfProxies(of)}>{readyText(of)}</span>
      </span>
      <span class="proxy-dots">
        {of.shown.map(({id, state, active}) => (
          <i key={id} class={`${toneOfProxy(state)}${active ? " active" : ""}`} />
        ))}
        <span>{activeText(of)}</span>
      </span>
    </>
  );
}

function lines(first: VNode | string, ...more: string[]): VNode {
  return (
    <>
      {first}
      {more.map((text, at) => (
        <small key={at}>{text}</small>
      ))}
    </>
  );
}

function stateCell({state, exchange, role, connections}: Proxy): VNode {
  const shown = exchange ? state : "unused";
  const use =
    connections.length > 0 ? `active (${count(connections.length)})` : role === "backup" ? role : "not active";
  return lines(<State of={shown} tone={toneOfProxy(shown)} />, use);
}

function scoreCell(proxy: Proxy): VNode {
  if (proxy.latency_us + proxy.checks + proxy.failures === 0) return lines(UNKNOWN);
  return lines(
    (proxy.score.total / 1000).toFixed(2),
    latency(proxy.latency_us),
    `${percent(proxy.success_permille)} ok`,
  );
}

const COLUMNS: Column<Proxy>[] = [
  {
    name: "Proxy",
    kind: "text",
    cell: ({id, address, group, exchange}) => lines(id, address, exchange ? `${group} → ${exchange}` : group),
  },
  {name: "State", cell: stateCell},
  {name: "Score", kind: "number", cell: scoreCell},
  {
    name: "Budget used",
    kind: "number",
    cell: ({budget_used_permille: used, sockets, sockets_max: most, requests}) =>
      lines(percent(used), `${count(sockets)}/${count(most)} sockets`, counted(requests, "request")),
  },
];

/** A node's proxies, as `cafctl egress ls` has them. */
export function ProxyTable({node, counts}: {node: string; counts: ProxyCounts}): VNode {
  const view = useView<Proxy, Pick<EgressStatus, "total">>({view: "egress", node, query: {limit: String(ROWS_MAX)}});
  const total = view.head?.total ?? 0;
  const isPartial = total > view.rows.length;
  const unwell = view.rows.filter(({state, cause}) => state !== "ready" && cause !== "").slice(0, CAUSES_MAX);
  return (
    <div class="proxies">
      <h3>
        Proxies
        <b class={toneOfProxies(counts)}>{readyText(counts)}</b>
      </h3>
      <DataTable
        label="Proxies"
        columns={COLUMNS}
        rows={isPartial ? [...view.rows].sort((a, b) => b.connections.length - a.connections.length) : view.rows}
        rowKey={({exchange, id}) => `${exchange}/${id}`}
        sources={[view]}
        empty="Its groups have no proxy."
      />
      {isPartial && (
        <p class="muted">
          {view.rows.length} of {count(total)}, with the active and the failing ones. <code>cafctl egress ls</code> has
          all.
        </p>
      )}
      {unwell.map(({exchange, id, cause}) => (
        <p key={`${exchange}/${id}`} class="muted">
          {cause.startsWith(`proxy ${id} `) ? cause : `${id}: ${cause}`}
        </p>
      ))}
    </div>
  );
}
