// What the map shows: a marker for each node and exchange, and an arc for each link. Pure.
import type {ClusterNode, Dashboard, Exchange, ExchangeLink, LinkProxies, Place} from "../api/types";
import {latency} from "../format";

export interface Marker {
  key: string;
  place: Place | null;
  node?: ClusterNode;
  exchange?: Exchange;
}

export interface Arc {
  key: string;
  from: string;
  to: string;
  toExchange: boolean;
  state: "up" | "degraded" | "down" | "unknown";
  label: string;
  proxies?: LinkProxies;
}

export const nodeKey = (name: string): string => `node:${name}`;
export const exchangeKey = (name: string): string => `exchange:${name}`;

export function markersOf({nodes, exchanges}: Dashboard): Marker[] {
  return [
    ...exchanges.map((exchange) => ({key: exchangeKey(exchange.name), place: exchange.location, exchange})),
    ...nodes.map((node) => ({key: nodeKey(node.name), place: node.location, node})),
  ];
}

/** Each end has its own opinion of a link, and a node that is not heard has none. */
export function nodeArc(one: ClusterNode, other: ClusterNode): Arc {
  const opinions = [
    one.links.find(({node}) => node === other.name),
    other.links.find(({node}) => node === one.name),
  ].flatMap((each) => each ?? []);
  const alive = opinions.filter(({how}) => how === "alive");
  const state =
    opinions.length === 0
      ? "unknown"
      : alive.length === opinions.length
        ? "up"
        : alive.length > 0
          ? "degraded"
          : "down";
  const label = {
    up: latency(alive.find((each) => each.round_trip_us)?.round_trip_us),
    degraded: "one way",
    down: "✕ down",
    unknown: "unknown",
  }[state];
  const [from, to] = [nodeKey(one.name), nodeKey(other.name)];
  return {key: `link:${one.name}+${other.name}`, from, to, toExchange: false, state, label};
}

export function exchangeArc(exchange: Exchange, link: ExchangeLink): Arc {
  const state =
    link.live === null
      ? link.round_trip_us
        ? "up"
        : "unknown"
      : link.connections === 0
        ? "unknown"
        : link.live === link.connections
          ? "up"
          : link.live > 0
            ? "degraded"
            : "down";
  const label = state === "down" ? "✕ down" : state === "unknown" ? "unknown" : latency(link.round_trip_us);
  const to = exchangeKey(exchange.name);
  return {
    key: `${to}+${link.node}`,
    from: nodeKey(link.node),
    to,
    toExchange: true,
    state,
    label,
    proxies: link.egress,
  };
}

export function arcsOf({nodes, exchanges}: Dashboard): Arc[] {
  const present = nodes.filter(({state}) => state !== "left");
  return [
    ...present.flatMap((one, at) => present.slice(at + 1).map((other) => nodeArc(one, other))),
    ...exchanges.flatMap((exchange) =>
      exchange.links
        .filter((link) => link.connections !== 0 && present.some(({name}) => name === link.node))
        .map((link) => exchangeArc(exchange, link)),
    ),
  ];
}

/** The arc from the node that is nearest to the exchange. */
export function nearestArcKey(exchange: Exchange): string | undefined {
  const distance = (link: ExchangeLink): number => link.round_trip_us ?? Number.MAX_VALUE;
  const [nearest] = exchange.links.filter((link) => link.connections !== 0).sort((a, b) => distance(a) - distance(b));
  return nearest && exchangeArc(exchange, nearest).key;
}

const LABELS_MAX = 10;

/** All arcs if they are few; else those between nodes, if there are few of these; else none. */
export function labelledArcs(arcs: Arc[]): Arc[] {
  const betweenNodes = arcs.filter(({toExchange}) => !toExchange);
  return arcs.length <= LABELS_MAX ? arcs : betweenNodes.length < LABELS_MAX ? betweenNodes : [];
}
