import {useLayoutEffect} from "preact/hooks";
import {stream} from "./stream";
import type {Table, ViewRequest} from "./subscription";
import type {Cluster, ClusterNode, Dashboard} from "./types";

/**
 * Follows these views for as long as the component shows them. The head of a list is its response without the list.
 */
export function useViews<Row = never, Head = unknown>(requests: ViewRequest[]): Table<Row, Head>[] {
  useLayoutEffect(() => {
    const releases = requests.map((each) => stream.hold(each));
    return () => releases.forEach((release) => release());
  }, [JSON.stringify(requests)]);
  return requests.map(
    (each) => stream.find(each)?.table<Row, Head>(stream.newsAt) ?? {node: each.node ?? "", rows: []},
  );
}

export function useView<Row = never, Head = unknown>(request: ViewRequest | undefined): Table<Row, Head> {
  return useViews<Row, Head>(request ? [request] : [])[0] ?? {node: "", rows: []};
}

/** The query without its empty parameters. */
export function queryOf(parameters: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(parameters).filter(([, value]) => value !== ""));
}

/** Undefined until the first snapshot. */
export function currentDashboard(): Dashboard | undefined {
  const {rows} = stream.dashboard;
  const list = <Row extends {name: string}>(prefix: string): Row[] =>
    [...rows]
      .filter(([key]) => key.startsWith(prefix))
      .map(([, row]) => row as Row)
      .sort((a, b) => a.name.localeCompare(b.name, "en", {numeric: true}));
  const cluster = rows.get("cluster") as Cluster | undefined;
  if (!cluster) return undefined;
  return {cluster, nodes: list("nodes/"), exchanges: list("exchanges/"), pools: list("pools/"), at_ms: stream.now};
}

export function isHeard(node: ClusterNode): boolean {
  return node.state === "up" || node.state === "draining";
}

/** Also those that have stopped, so that each list says what it lacks. */
export function memberNames({nodes}: Dashboard): string[] {
  return nodes.map(({name}) => name);
}

export function isPooled({pools}: Dashboard, name: string): boolean {
  return pools.some((pool) => pool.name === name || pool.connections.some((each) => each.name === name));
}
