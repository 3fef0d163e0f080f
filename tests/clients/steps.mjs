// What the checks of public clients share. Arguments: the roots of the simulator's HTTP API and control API.
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

export const http = process.argv[2];
export const control = process.argv[3];
export const ws = http.replace('http', 'ws');
export const key = 'sim-key';
export const secret = 'sim-secret';

export async function load(file) {
  return (await import(pathToFileURL(`${process.env.CAFNODE_CLIENTS_DIR}/node_modules/${file}`))).default;
}

export function within(promise, what) {
  const late = sleep(30_000, null, { ref: false }).then(() => {
    throw new Error(`no ${what} within 30 s`);
  });
  return Promise.race([promise, late]);
}

/** Asks `find` until it gives something. */
export async function until(what, find) {
  for (const deadline = Date.now() + 30_000; Date.now() < deadline; await sleep(50)) {
    const found = await within(find(), what);
    if (found) return found;
  }
  throw new Error(`no ${what} within 30 s`);
}

export async function step(name, run) {
  await within(run(), `end of '${name}'`);
  console.log(`ok  ${name}`);
}

/** ccxt's `urls.api` with every origin replaced. */
export function pointed(urls) {
  if (typeof urls === 'string') return urls.replace(/^\w+:\/\/[^/]+/, urls.startsWith('ws') ? ws : http);
  return Object.fromEntries(Object.entries(urls).map(([name, each]) => [name, pointed(each)]));
}

/** Keeps all that a watch method gives. */
export function collect(watch) {
  const seen = [];
  (async () => {
    for (;;) seen.push(...(await watch()).map((each) => ({ ...each })));
  })();
  return seen;
}

/** Sets an instrument's prices, which fires the stops that they reach. */
export async function movePrice(instrument, price) {
  const body = JSON.stringify({ action: 'price', instrument, price, liquidity: 100 });
  const answer = await fetch(`${control}/market`, { method: 'POST', body });
  if (!answer.ok) throw new Error(await answer.text());
}
