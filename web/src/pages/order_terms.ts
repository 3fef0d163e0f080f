// Stops in words. Pure.
import type {Order} from "../api/types";

/** Whether it fires when the price falls to its trigger. */
const firesBelow = ({side, trigger}: Order): boolean => (side === "sell") !== (trigger === "take_profit");

export function stopKind({trigger, protective}: Order): string {
  return `${protective ? "protective " : ""}${trigger === "take_profit" ? "take-profit" : "stop"}`;
}

/** "mark ≤ 49000". */
export function triggerText(order: Order): string {
  const condition = `${order.trigger_by} ${firesBelow(order) ? "≤" : "≥"} ${order.trigger_price}`;
  return order.fired ? `fired at ${condition}` : condition;
}
