// Trades on exchange-sim with the package `binance` as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { addEd25519Key, btc, chainedDiffs, far, market, stop, subscribed, update } from './binance_steps.mjs';
import { http, key, load, secret, step, until, ws } from './steps.mjs';

const { USDMClient, WebsocketAPIClient, WebsocketClient } = await load('binance/lib/index.js');
const logger = { trace() {}, info() {}, error() {} };
const addresses = { wsUrl: ws, restOptions: { baseUrl: http }, pongTimeout: 20_000 };
const rest = new USDMClient({ api_key: key, api_secret: secret, baseUrl: http, recvWindow: 20_000 });
const streams = new WebsocketClient({ api_key: key, api_secret: secret, ...addresses }, logger);
const events = [];
streams.on('message', (frame) => events.push(frame));

await step('REST: time, instruments, mode and balance', async () => {
  assert.ok(Math.abs((await rest.getServerTime()) - Date.now()) < 30_000);
  assert.equal((await rest.getExchangeInfo()).symbols[0].filters[0].tickSize, '0.10');
  assert.equal((await rest.getCurrentPositionMode()).dualSidePosition, false);
  assert.equal(Number((await rest.getBalanceV3()).find((it) => it.asset === 'USDC').balance), 5_000_000);
});

await step('user stream', async () => {
  await streams.subscribeUsdFuturesUserDataStream();
  await subscribed('user');
});

await step('REST: place, modify and cancel', async () => {
  const { orderId } = await rest.submitNewOrder(far);
  await rest.modifyOrder({ ...btc, orderId, side: 'BUY', quantity: 0.02, price: 50_001 });
  assert.equal((await rest.getAllOpenOrders(btc))[0].origQty, '0.020');
  assert.equal((await rest.cancelOrder({ ...btc, orderId })).status, 'CANCELED');
  await update(events, { i: orderId, x: 'AMENDMENT', p: '50001' });
  await update(events, { i: orderId, X: 'CANCELED' });
  await assert.rejects(rest.cancelOrder({ ...btc, orderId }), { code: -2011 });
});

for (const [kind, [api_key, api_secret]] of [
  ['HMAC', [key, secret]],
  ['Ed25519 and session.logon', await addEd25519Key()],
])
  await step(`order socket with ${kind}: place, modify, query, cancel and fill`, async () => {
    const options = { api_key, api_secret, ...addresses, attachEventListeners: false, muteLatencyWarning: true };
    const socket = new WebsocketAPIClient(options, logger);
    const ask = async (call, params) => (await socket[call]('usdm', { ...params, timestamp: Date.now() })).result;
    const { orderId } = await ask('submitNewFuturesOrder', far);
    await ask('modifyFuturesOrder', { ...btc, orderId, side: 'BUY', quantity: '0.01', price: '50002' });
    assert.equal((await ask('getFuturesOrderStatus', { ...btc, orderId })).price, '50002.0');
    await ask('cancelFuturesOrder', { ...btc, orderId });
    await update(events, { i: orderId, X: 'CANCELED' });
    const sold = await ask('submitNewFuturesOrder', market);
    const fill = await update(events, { i: sold.orderId, X: 'FILLED' });
    assert.ok((await rest.getAccountTrades({ ...btc, orderId: sold.orderId })).some((it) => it.id === fill.o.t));
    const session = await socket.getWSClient().sendWSAPIRequest('usdmWSAPI', 'session.status');
    assert.equal(session.result.apiKey, kind === 'HMAC' ? null : api_key);
  });

await step('a stop is placed and cancelled', async () => {
  const { algoId } = await rest.submitNewAlgoOrder(stop);
  assert.equal((await rest.getOpenAlgoOrders(btc))[0].algoId, algoId);
  await rest.cancelAlgoOrder({ algoId });
  await until('ALGO_UPDATE', () => events.some((it) => it.o?.aid === algoId && it.o.X === 'CANCELED'));
});

await step('the countdown cancels', async () => {
  const { orderId } = await rest.submitNewOrder(far);
  await rest.setCancelOrdersOnTimeout({ ...btc, countdownTime: 100 });
  await update(events, { i: orderId, X: 'CANCELED' });
  assert.equal((await rest.getPositionsV3(btc))[0].positionAmt, '-0.004');
});

await step('book, trades and mark price', async () => {
  await streams.subscribeDiffBookDepth('BTCUSDT', 100, 'usdm');
  await streams.subscribeAggregateTrades('BTCUSDT', 'usdm');
  await streams.subscribeMarkPrice('BTCUSDT', 'usdm', 1000);
  await chainedDiffs(events);
  assert.equal((await rest.getOrderBook({ symbol: 'BTCUSDT', limit: 5 })).asks.length, 5);
  for (const type of ['aggTrade', 'markPriceUpdate'])
    await until(type, () => events.some((it) => it.e === type && Number(it.p) > 50_000));
});

process.exit(0);
