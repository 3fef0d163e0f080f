// Trades on exchange-sim with Binance's own connector as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { addEd25519Key, btc, chainedDiffs, far, market, stop, subscribed, tell, update } from './binance_steps.mjs';
import { control, http, key, load, secret, step, until, ws } from './steps.mjs';

const connector = await load('@binance/derivatives-trading-usds-futures/dist/index.js');
const data = async (call) => (await call).data();

function client(credentials) {
  return new connector.DerivativesTradingUsdsFutures({
    configurationRestAPI: { ...credentials, basePath: http, timeout: 20_000, retries: 0 },
    configurationWebsocketAPI: { ...credentials, wsURL: `${ws}/ws-fapi/v1`, timeout: 20_000 },
    configurationWebsocketStreams: { wsURL: ws },
  });
}

const hmac = client({ apiKey: key, apiSecret: secret });
const [apiKey, privateKey] = await addEd25519Key();
const streams = await hmac.websocketStreams.connect();
const events = [];
const collect = (stream) => stream.on('message', (event) => events.push(event));

await step('user stream', async () => {
  const { listenKey } = await data(hmac.restAPI.startUserDataStream());
  assert.equal((await data(hmac.restAPI.keepaliveUserDataStream())).listenKey, listenKey);
  collect(streams.userData(listenKey));
  await subscribed('user');
});

for (const [kind, { restAPI, websocketAPI }] of [
  ['HMAC', hmac],
  ['Ed25519', client({ apiKey, privateKey })],
]) {
  await step(`REST with ${kind}: a market order fills, and the limits are told`, async () => {
    const answer = await restAPI.newOrder(market);
    const { orderId, status } = await answer.data();
    assert.equal(status, 'FILLED');
    assert.ok(answer.rateLimits.some((it) => it.rateLimitType === 'ORDERS' && it.count >= 1));
    const fill = await update(events, { i: orderId, X: 'FILLED' });
    assert.ok((await data(restAPI.accountTradeList(btc))).some((it) => it.id === fill.o.t));
    assert.ok((await data(restAPI.positionInformationV3(btc)))[0].positionAmt < 0);
  });

  await step(`order socket with ${kind}: place, modify, query and cancel`, async () => {
    const socket = await websocketAPI.connect();
    const { orderId } = (await socket.newOrder(far)).data;
    const change = { ...btc, orderId, side: 'BUY', quantity: 0.02, price: 50_001, modifyId: 7 };
    assert.equal((await socket.modifyOrder(change)).data.modifyId, 7);
    assert.equal((await socket.queryOrder({ ...btc, orderId })).data.origQty, '0.020');
    assert.equal((await socket.cancelOrder({ ...btc, orderId })).data.status, 'CANCELED');
    await update(events, { i: orderId, x: 'AMENDMENT', M: '7' });
    await update(events, { i: orderId, X: 'CANCELED' });
    await assert.rejects(socket.cancelOrder({ ...btc, orderId }), { code: -2011 });
  });
}

await step('a stop is placed and cancelled on the socket', async () => {
  const socket = await hmac.websocketAPI.connect();
  const { algoId } = (await socket.newAlgoOrder(stop)).data;
  await socket.cancelAlgoOrder({ algoId });
  assert.equal((await data(hmac.restAPI.queryAlgoOrder({ algoId }))).algoStatus, 'CANCELED');
});

await step('book, best prices and trades', async () => {
  collect(streams.diffBookDepthStreams({ symbol: 'btcusdt', updateSpeed: '100ms' }));
  collect(streams.individualSymbolBookTickerStreams({ symbol: 'btcusdt' }));
  collect(streams.aggregateTradeStreams({ symbol: 'btcusdt' }));
  await chainedDiffs(events);
  for (const type of ['bookTicker', 'aggTrade']) await until(type, () => events.some((it) => it.e === type));
});

await step('a socket that answers no ping is closed, and the connector stays', async () => {
  const WebSocket = await load('ws/index.js');
  await tell('/settings', { ping_every_ms: 100, pong_limit_ms: 4_000 });
  const [code] = await once(new WebSocket(`${ws}/public/ws`, { autoPong: false }), 'close');
  assert.equal(code, 1008);
  await tell('/faults', { type: 'expire_tokens' });
  await until('listenKeyExpired', () => events.some((it) => it.e === 'listenKeyExpired'));
  assert.equal((await (await fetch(`${control}/status`)).json()).connections_closed, 1);
});

await step('429 and 418 have their types', async () => {
  await tell('/settings', { warnings_max: 0, warning_grace_ms: 0 });
  await tell('/faults', { type: 'rate_limit', params: { retry_after_s: 60 }, count: 1 });
  await assert.rejects(hmac.restAPI.checkServerTime(), { name: 'TooManyRequestsError' });
  await assert.rejects(hmac.restAPI.checkServerTime(), { name: 'RateLimitBanError' });
});

process.exit(0);
