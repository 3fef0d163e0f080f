// A line's proxies in words. Pure.
import type {LinkProxies, ProxyCounts} from "../api/types";
import {count, counted} from "../format";
import type {Tone} from "../parts/badges";

export function toneOfProxy(state: string): Tone {
  if (state === "ready") return "good";
  if (["ejected", "banned", "refused"].includes(state)) return "bad";
  return ["removed", "unused"].includes(state) ? "quiet" : "warn";
}

export function toneOfProxies({proxies, ready, serving}: ProxyCounts): Tone {
  return !serving ? "bad" : ready < proxies ? "warn" : "good";
}

export function readyText({proxies, ready}: ProxyCounts): string {
  return `${count(ready)}/${count(proxies)} ready`;
}

export function activeText({active, shown}: LinkProxies): string {
  const [first] = shown.filter((each) => each.active);
  return first ? first.id + (active > 1 ? ` +${count(active - 1)}` : "") : "none active";
}

export function describeProxies({proxies, ready, waiting, shown}: LinkProxies): string {
  return [
    `${count(ready)} of ${count(proxies)} proxies ready`,
    ...shown.map(({id, state, active}) => `${id} ${state}${active ? " and active" : ""}`),
    ...(proxies > shown.length ? [`${count(proxies - shown.length)} more`] : []),
    ...(waiting > 0 ? [`${counted(waiting, "connection")} waiting`] : []),
  ].join(", ");
}
