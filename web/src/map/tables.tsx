import type {VNode} from "preact";
import type {ClusterNode, Dashboard} from "../api/types";
import {count, latency, percent, UNKNOWN} from "../format";
import {nodeState, RoleBadge, standing, State} from "../parts/badges";
import {type Column, DataTable} from "../parts/data_table";
import {linkHere} from "../route";
import {exchangeArc, exchangeKey, nodeKey} from "./scene";

export function liveOf(of: {live: number | null; connections: number | null} | null): string {
  return of?.live == null ? UNKNOWN : `${count(of.live)} of ${count(of.connections)}`;
}

/** A node that does not answer may have more, outside the pools. */
export function ordersOf(node: ClusterNode, which: "open" | "in_doubt"): string {
  return count(node.orders[`known_${which}`]) + (node.answers ? "" : " known");
}

export function linkCell(from: ClusterNode, to: string): VNode | string {
  const link = from.links.find(({node}) => node === to);
  if (!link) return from.name === to ? "·" : UNKNOWN;
  return link.how === "alive" ? latency(link.round_trip_us) : <State of={link.how} />;
}

/** The map's data as tables: the nodes, and the round trips from each. */
export function Tables({dashboard: {nodes, exchanges}, selected}: {dashboard: Dashboard; selected: string}): VNode {
  const name: Column<ClusterNode> = {
    name: "Node",
    cell: (node) => <a href={linkHere({select: nodeKey(node.name)})}>{node.name}</a>,
  };
  const shared = {
    rows: nodes,
    rowKey: (node: ClusterNode) => node.name,
    empty: "No node is known.",
    rowClass: (node: ClusterNode) => (nodeKey(node.name) === selected ? "selected" : undefined),
  };
  const toExchanges = exchanges.map((exchange): Column<ClusterNode> => ({
    name: `${exchange.name} ■`,
    kind: "number",
    cell(node) {
      const link = exchange.links.find((each) => each.node === node.name);
      return link ? (
        <a href={linkHere({select: exchangeKey(exchange.name)})}>{exchangeArc(exchange, link).label}</a>
      ) : (
        UNKNOWN
      );
    },
  }));
  return (
    <div class="map-tables">
      <h2>Nodes</h2>
      <DataTable
        label="Nodes"
        {...shared}
        columns={[
          name,
          {name: "Region", cell: (node) => node.region},
          {name: "Role", cell: (node) => <RoleBadge role={standing(node)} />},
          {name: "State", cell: (node) => <State of={nodeState(node)} />},
          {name: "CPU", kind: "number", cell: (node) => percent(node.health?.cpu_permille)},
          {name: "Memory", kind: "number", cell: (node) => percent(node.health?.memory_permille)},
          {name: "Live", kind: "number", cell: (node) => liveOf(node.health)},
          {name: "Open", kind: "number", cell: (node) => ordersOf(node, "open")},
          {name: "In doubt", kind: "number", cell: (node) => ordersOf(node, "in_doubt")},
          {name: "Sent", kind: "number", cell: (node) => count(node.orders.sent)},
          {name: "Fills", kind: "number", cell: (node) => count(node.orders.fills)},
        ]}
      />
      <h2>Round trips</h2>
      <DataTable
        label="Round trips"
        {...shared}
        columns={[
          {...name, name: "From"},
          ...toExchanges,
          ...nodes.map((to): Column<ClusterNode> => ({
            name: to.name,
            kind: "number",
            cell: (from) => linkCell(from, to.name),
          })),
        ]}
      />
    </div>
  );
}
