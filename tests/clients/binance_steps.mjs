// What the checks of Binance's clients share.
import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { control, key, until } from './steps.mjs';

export const btc = { symbol: 'BTCUSDT', recvWindow: 20_000 };
export const far = { ...btc, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: 0.01, price: 50_000 };
export const market = { ...btc, side: 'SELL', type: 'MARKET', quantity: 0.002, newOrderRespType: 'RESULT' };
export const stop = { ...far, algoType: 'CONDITIONAL', type: 'STOP', triggerPrice: 65_000, price: 65_100 };

export async function tell(path, body) {
  const answer = await fetch(control + path, { method: 'POST', body: JSON.stringify(body) });
  assert.equal(answer.status, 200, await answer.text());
}

/** Gives the account a fresh Ed25519 key; its id and its private half as PEM. */
export async function addEd25519Key() {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519', {
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  await tell('/keys', { account: key, client_id: 'ed-key', client_secret: publicKey });
  return ['ed-key', privateKey];
}

/** Waits for an ORDER_TRADE_UPDATE among `events` that has the members of `wanted`. */
export function update(events, wanted) {
  const matches = (each) => Object.entries(wanted).every(([name, value]) => each.o[name] === value);
  return until(`update with ${JSON.stringify(wanted)}`, () =>
    events.find((each) => each.e === 'ORDER_TRADE_UPDATE' && matches(each)),
  );
}

/** Waits until the simulator has a connection that hears `channel`. */
export function subscribed(channel) {
  return until(`subscription to ${channel}`, async () => {
    const connections = await (await fetch(`${control}/connections`)).json();
    return connections.some((each) => each.channels.includes(channel));
  });
}

/** Waits for five diffs among `events`, each of which follows the one before. */
export async function chainedDiffs(events) {
  const diffs = () => events.filter((each) => each.e === 'depthUpdate');
  await until('five diffs', () => diffs().length >= 5);
  diffs().forEach((each, i, all) => assert.ok(i === 0 || each.pu === all[i - 1].u));
}
