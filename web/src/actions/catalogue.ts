// What the page can do, each with the cafctl command that does the same. Pure.
import type {Call, Scope} from "../api/login";
import type {ClusterNode, Order, Pool, PoolConnectionDetail} from "../api/types";
import {counted} from "../format";

export interface Options {
  target: string;
  reason: string;
  force: boolean;
  reduceOnly: boolean;
  keepOrders: boolean;
  protective: boolean;
  account: boolean;
  slippage: string; // in percent
}

export const NO_OPTIONS: Options = {
  target: "",
  reason: "",
  force: false,
  reduceOnly: false,
  keepOrders: false,
  protective: false,
  account: false,
  slippage: "1",
};

type Check = [option: "force" | "reduceOnly" | "keepOrders" | "protective" | "account", label: string];

export interface Action {
  title: string; // also the words on the button that confirms it
  effect: string;
  scope: Scope | "stop"; // a halt or a cancel: for operate and trade alike, and however old the page's data is
  isDestructive?: boolean;
  isUrgent?: boolean; // like "stop", it does not wait for current data
  typeToConfirm?: string;
  targets?: {label: string; any: string; names: string[]};
  reasonLabel?: string;
  slippageLabel?: string;
  checks?: Check[];
  initial?: Partial<Options>;
  consequence?: (options: Options) => string; // the part of the effect that the options change
  withoutMaster?: string; // what else to do if the cluster cannot take it
  command: (options: Options) => (string | false)[];
  request: (options: Options) => Call;
}

const FORCE: Check = ["force", "Even if that cancels orders that end with their session"];

/** One line for a POSIX shell. Names stay one word each, whatever is in them. */
export function commandLine(action: Action, options: Options): string {
  const quoted = (word: string): string =>
    /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
  return ["cafctl", ...action.command(options)]
    .filter((word): word is string => Boolean(word))
    .map(quoted)
    .join(" ");
}

export function api(path: string[], query: Record<string, string | boolean> = {}): string {
  const given = Object.entries({timeout_ms: "20000", ...query}).filter(([, value]) => value);
  const parameters = new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
  return `/api/v1/${path.map(encodeURIComponent).join("/")}?${parameters}`;
}

export function killActor(node: string, path: string): Action {
  const isRoot = !path.includes("/");
  return {
    title: `Kill ${path}`,
    scope: "operate",
    isDestructive: true,
    typeToConfirm: isRoot ? node : undefined,
    effect: isRoot
      ? `This is the root of a tree: ${node} stops with it.`
      : `The actor on ${node} ends as if it had crashed, and its supervisor reacts. This counts as a failure. ` +
        "If a socket closes with it, the exchange may cancel that connection's orders.",
    command: () => ["--node", node, "sup", "kill", path, isRoot && "--yes"],
    request: () => ({method: "POST", path: api(["tree", "kill"]), body: {path}, node}),
  };
}

export function restartActor(node: string, path: string): Action {
  return {
    title: `Restart ${path}`,
    scope: "operate",
    effect:
      `Its supervisor on ${node} stops it and starts it again, with the siblings that its strategy ties to it. ` +
      "If a socket closes with it, the exchange may cancel that connection's orders.",
    command: () => ["--node", node, "sup", "restart", path],
    request: () => ({method: "POST", path: api(["tree", "restart"]), body: {path}, node}),
  };
}

function fateOnMove(bound: number, {force}: Options): string {
  if (bound === 0) return "Its orders stay on the book and keep their place in the queue.";
  const orders = `${counted(bound, "order")} that cannot outlive the session`;
  return force ? `This cancels ${orders}. Its other orders stay on the book.` : `It is refused, because of ${orders}.`;
}

type Movable = Pick<PoolConnectionDetail, "name" | "node" | "ends_with_session">;

export function moveConnection({name, node, ends_with_session: bound}: Movable, {nodes, balance}: Pool): Action {
  const takers = nodes.filter((each) => each.name !== node && !each.why_not);
  return {
    title: `Move ${name}`,
    scope: "operate",
    checks: [FORCE],
    effect:
      "Another node takes the connection over." +
      (balance === "none" ? "" : " The pool may then move other connections, to restore its balance."),
    consequence: (options) => fateOnMove(bound, options),
    targets: {label: "To", any: "the fittest node", names: takers.map((each) => each.name)},
    command: ({target, force}) => ["conn", "move", name, target, force && "--force"],
    request: ({target, force}) => ({method: "POST", path: api(["connections", name, "move"], {to: target, force})}),
  };
}

export function drainNode(name: string): Action {
  return {
    title: `Drain ${name}`,
    scope: "operate",
    checks: [FORCE],
    effect:
      "The node hands over its pool connections and the master role, if another can take them, until it is undrained.",
    command: ({force}) => ["node", "drain", name, force && "--force"],
    request: ({force}) => ({method: "POST", path: api(["nodes", name, "drain"], {force})}),
  };
}

export function undrainNode(name: string): Action {
  return {
    title: `Undrain ${name}`,
    scope: "operate",
    effect: "The node may get pool connections and the master role again.",
    command: () => ["node", "undrain", name],
    request: () => ({method: "POST", path: api(["nodes", name, "undrain"])}),
  };
}

export function transferMaster(to: string): Action {
  return {
    title: `Make ${to} the master`,
    scope: "operate",
    effect: "The master hands over its role. Connections and orders stay where they are.",
    command: () => ["master", "transfer", to],
    request: () => ({method: "POST", path: api(["master", "transfer"], {to})}),
  };
}

export function acknowledgeAlarms(node: string): Action {
  return {
    title: `Acknowledge the alarms of ${node}`,
    scope: "operate",
    reasonLabel: "Note",
    effect: "The page and the status stop showing the alarms that this node has now. An event records that.",
    command: ({reason}) => ["--node", node, "alarm", "ack", reason && "--why", reason],
    request: ({reason}) => ({
      method: "POST",
      path: api(["alarms", "acknowledge"], {who: "dashboard", why: reason}),
      node,
    }),
  };
}

export function killNode({name, self}: ClusterNode): Action {
  return {
    title: `Kill ${name}`,
    scope: "operate",
    isDestructive: true,
    effect:
      "The process ends as in a crash. The other nodes take over its pool connections and restore their orders." +
      (self ? " This node serves the page, which will wait until it is back." : ""),
    command: () => ["node", "kill", name],
    request: () => ({method: "POST", path: api(["nodes", name, "kill"])}),
  };
}

export function cancelAll(pools: string[]): Action {
  return {
    title: "Cancel all orders",
    scope: "stop",
    isDestructive: true,
    effect: "Every open order is cancelled and not placed again, whatever this page's filters show.",
    targets: pools.length > 0 ? {label: "In", any: "the whole cluster", names: pools} : undefined,
    checks: [["protective", "Cancel protective stops too"]],
    consequence: ({protective}) => (protective ? "Positions lose their stops." : "Protective stops stay."),
    command: ({target, protective}) => [
      "order",
      "cancel",
      "--all",
      target && "--pool",
      target,
      protective && "--protective",
    ],
    request: ({target, protective}) => ({
      method: "DELETE",
      path: api(["orders"], {all: true, pool: target, protective}),
    }),
  };
}

export function cancelOrder(order: Order): Action {
  const {connection, side, remainder, instrument} = order;
  const id = order.id || order.label;
  return {
    title: `Cancel ${id}`,
    scope: "stop",
    isDestructive: true,
    effect:
      `The order to ${side} ${remainder} ${instrument} is cancelled, and not placed again.` +
      (order.protective ? " It is a protective stop: its position loses that protection." : ""),
    command: () => ["order", "cancel", "--connection", connection, id],
    request: () => ({method: "DELETE", path: api(["orders"], {connection, id})}),
  };
}
