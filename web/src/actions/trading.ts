// Halts, flatten and keys, each action with the cafctl command that does the same. Pure.
import type {Halt} from "../api/types";
import {sentence} from "../format";
import {ALL, scopeName} from "../strategies/rules";
import {type Action, api, type Options} from "./catalogue";

/** Long enough for a halt to outwait a master that has just died; whoever halts must learn soon that there is none. */
const HALT_TIMEOUT_MS = "6000";

/** How cafctl and the API name a scope such as "key:maker". */
function whose(scope: string): {words: string[]; fields: object} {
  const [kind = "", name = ""] = scope.split(":");
  return scope === ALL ? {words: ["--all"], fields: {all: true}} : {words: [`--${kind}`, name], fields: {[kind]: name}};
}

/** The node refuses control characters, and a pasted tab must not stand in the way of a halt. */
function oneLine(text: string): string {
  return text.replace(/\p{Cc}+/gu, " ").trim();
}

function fateOfOrders({reduceOnly, keepOrders}: Options): string {
  if (keepOrders) return "Open orders stay on the book, and can still trade.";
  const which = reduceOnly ? "Open orders that are not reduce-only" : "Open orders";
  return `${which} are cancelled, except protective stops. A resume does not bring them back.`;
}

export function halt(scope: string, isHalted: boolean): Action {
  const {words, fields} = whose(scope);
  const where = scope === ALL ? "on all nodes, also those made by hand," : `of ${scopeName(scope)}`;
  return {
    title: `Halt ${scopeName(scope)}`,
    scope: "stop",
    isDestructive: true,
    effect:
      `New orders and edits ${where} are refused until you resume. Positions are not closed.` +
      (isHalted ? " This replaces the halt that is in force." : ""),
    reasonLabel: "Reason, shown to whoever is refused (optional)",
    checks: [
      ["reduceOnly", "Let reduce-only orders pass"],
      ["keepOrders", "Keep open orders"],
    ],
    consequence: fateOfOrders,
    withoutMaster: "Cancel all, in Orders, needs no master.",
    command: ({reason, reduceOnly, keepOrders}) => [
      "halt",
      ...words,
      reduceOnly && "--reduce-only",
      keepOrders && "--keep-orders",
      ...(oneLine(reason) ? ["--reason", oneLine(reason)] : []),
    ],
    request: ({reason, reduceOnly, keepOrders}) => ({
      method: "POST",
      path: api(["halt"], {timeout_ms: HALT_TIMEOUT_MS}),
      body: {...fields, reduce_only: reduceOnly, keep_orders: keepOrders, reason: oneLine(reason) || undefined},
    }),
  };
}

/** The form begins with the halt as it is. */
export function changeHalt({scope, mode, keep_orders: keepOrders, reason}: Halt): Action {
  return {...halt(scope, true), initial: {reduceOnly: mode === "reduce_only", keepOrders, reason}};
}

export function flatten(scope: string): Action {
  const {words, fields} = whose(scope);
  return {
    title: `Flatten ${scope === ALL ? "all positions" : scopeName(scope)}`,
    scope: "trade",
    isDestructive: true,
    isUrgent: true,
    typeToConfirm: scope === ALL ? ALL : undefined,
    effect:
      `This halts ${scopeName(scope)}, cancels its orders, and closes its positions with reduce-only orders. ` +
      "What cannot be closed at once is closed later, unless you resume first. The halt stays until you resume.",
    checks: scope.startsWith("key:") ? [] : [["account", "Also close what the accounts hold outside their pools"]],
    slippageLabel: "Farthest from the mark price, in %",
    withoutMaster: "Look at the positions: they may still be open.",
    command: ({slippage, account}) => ["flatten", ...words, account && "--account", "--slippage", slippage],
    request: ({slippage, account}) => ({
      method: "POST",
      path: api(["flatten"]),
      body: {...fields, slippage_percent: slippage, account: account || undefined},
    }),
  };
}

/** `halts` are all that are in force. */
export function resume({scope, flatten}: Halt, halts: Halt[]): Action {
  const {words, fields} = whose(scope);
  const others = halts.filter((each) => each.scope !== scope).map((each) => scopeName(each.scope));
  const listed =
    others.length > 5 ? `${others.slice(0, 5).join(", ")} and ${others.length - 5} more` : others.join(", ");
  return {
    title: `Resume ${scopeName(scope)}`,
    scope: "operate",
    effect:
      "This halt is lifted, and running strategies may place orders at once. Cancelled orders do not come back." +
      (listed && ` Other halts stay in force: ${listed}.`),
    isDestructive: flatten?.standing,
    consequence: flatten?.standing
      ? () => `${sentence(flatten.text)}. This ends it, and what is left stays open.`
      : undefined,
    command: () => ["resume", ...words],
    request: () => ({method: "POST", path: api(["resume"]), body: fields}),
  };
}

export function revokeKey(name: string): Action {
  return {
    title: `Revoke key ${name}`,
    scope: "operate",
    isDestructive: true,
    typeToConfirm: name,
    effect: "Its sockets are closed and its orders cancelled. Its secret never works again; a halt can be lifted.",
    consequence: () => "Its protective stops stay on the book, and can still trade.",
    command: () => ["key", "revoke", name],
    request: () => ({method: "DELETE", path: api(["keys", name])}),
  };
}
