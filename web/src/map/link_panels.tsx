import type {VNode} from "preact";
import type {ClusterNode, Exchange, ExchangeLink} from "../api/types";
import {title, UNKNOWN, venueTitle} from "../format";
import {RoleBadge} from "../parts/badges";
import {Panel} from "../parts/controls";
import {type Column, DataTable} from "../parts/data_table";
import {linkHere} from "../route";
import {readyText} from "./proxy_text";
import {exchangeArc, nodeKey} from "./scene";
import {linkCell, liveOf} from "./tables";

const PROXIES: Column<ExchangeLink> = {
  name: "Proxies",
  kind: "number",
  cell: ({egress}) => (egress ? readyText(egress) : UNKNOWN),
};

export function ExchangePanel({exchange}: {exchange: Exchange}): VNode {
  const where = exchange.location?.name ? ` in ${title(exchange.location.name)}` : "";
  return (
    <Panel title={exchange.name} closes={{select: ""}}>
      <p class="standing">
        <RoleBadge role="EXCHANGE" />
        <span class="muted">
          {venueTitle(exchange.venue ?? "")}
          {where}
        </span>
      </p>
      <DataTable
        label="Links to the exchange"
        rows={exchange.links}
        rowKey={({node}) => node}
        empty="No node uses it."
        columns={[
          {name: "Node", cell: ({node}) => <a href={linkHere({select: nodeKey(node)})}>{node}</a>},
          {name: "Live", kind: "number", cell: liveOf},
          {name: "Round trip", kind: "number", cell: (link) => exchangeArc(exchange, link).label},
          ...(exchange.links.some(({egress}) => egress) ? [PROXIES] : []),
        ]}
      />
      <p class="muted">The round trip is the mean of a node's latest heartbeats.</p>
    </Panel>
  );
}

export function LinkPanel({one, other}: {one: ClusterNode; other: ClusterNode}): VNode {
  const directions: [ClusterNode, ClusterNode][] = [
    [one, other],
    [other, one],
  ];
  return (
    <Panel title={`${one.name} ↔ ${other.name}`} closes={{select: ""}}>
      <DataTable
        label="Both directions"
        rows={directions}
        rowKey={([from]) => from.name}
        empty=""
        columns={[
          {name: "From", cell: ([from]) => from.name},
          {name: "To", cell: ([, to]) => to.name},
          {name: "Round trip", kind: "number", cell: ([from, to]) => linkCell(from, to.name)},
        ]}
      />
      <p class="muted">Each node measures the link itself. One that is not heard has no figure.</p>
    </Panel>
  );
}
