// What is wrong with the cluster, a sentence each. Pure.
import type {ClusterNode, Dashboard} from "../api/types";
import {counted, sum} from "../format";

const POOL_STATE = /^the pool \S+ is \w+: see/; // the pools' own rows say that

export interface OrderTotals {
  open: number;
  inDoubt: number;
  restoring: number;
}

export function orderTotals({nodes, pools}: Dashboard): OrderTotals {
  const pooled = pools.flatMap(({connections}) => connections);
  const unowned = pooled.filter(({node}) => node === "");
  return {
    open: sum([...nodes.map(({orders}) => orders.known_open), ...unowned.map((each) => each.open)]),
    inDoubt: sum([...nodes.map(({orders}) => orders.known_in_doubt), ...unowned.map((each) => each.in_doubt)]),
    restoring: sum(pooled.map((each) => each.to_place_again)),
  };
}

/** The pools' fills are in the log, so the page's own node has counted them all. */
export function fillCount({nodes}: Dashboard): number {
  return sum([nodes.find(({self}) => self)?.orders.pool_fills, ...nodes.map(({orders}) => orders.own_fills)]);
}

/** Whether it has an alarm to acknowledge: of its orders, or of a pool. */
export function hasAlarm({alarm, why}: ClusterNode): boolean {
  return !!alarm || why.some((text) => text.includes("cafctl alarm ack"));
}

function orderProblems({name, alarm, orders: {deserted}}: ClusterNode): (string | false)[] {
  return [
    !!alarm &&
      `${name}: ${counted(alarm.count, "alarm")}, the last at ${alarm.last.at.slice(11, 19)}: ${alarm.last.cause}`,
    !!deserted && `${name}: nobody looks after ${counted(deserted, "order")} of removed connections`,
  ];
}

export function problemsOf(dashboard: Dashboard): string[] {
  const {cluster, nodes, pools} = dashboard;
  const {inDoubt, restoring} = orderTotals(dashboard);
  const isShared = (text: string): boolean =>
    !/^\d/.test(text) && nodes.filter(({why}) => why.includes(text)).length > 1;
  const all = [
    !cluster.master && `No master is known: ${cluster.why_not ?? ""}`,
    ...nodes
      .filter(({state}) => state !== "up" && state !== "draining")
      .map(
        ({name, state}) =>
          `${name} ${state === "left" ? "has stopped" : `is ${state}`}: its orders outside pools are not known`,
      ),
    ...nodes.flatMap(orderProblems),
    ...nodes.flatMap(({name, forecasts = []}) =>
      forecasts.filter(({action}) => action !== "watch").map(({text}) => `${name}: ${text}`),
    ),
    inDoubt > 0 && `${counted(inDoubt, "order")} in doubt`,
    restoring > 0 && `${counted(restoring, "order")} off the book, being restored`,
    ...pools
      .filter(({state}) => state !== "healthy")
      .map(({name, state}) =>
        state === "unknown"
          ? `${cluster.node} reaches no master: pool ${name} is shown as it was last known`
          : `Pool ${name} is ${state}`,
      ),
    ...nodes.flatMap(({name, why}) =>
      why.filter((text) => !POOL_STATE.test(text)).map((text) => (isShared(text) ? text : `${name}: ${text}`)),
    ),
  ];
  return [...new Set(all.filter((text): text is string => text !== false))];
}
