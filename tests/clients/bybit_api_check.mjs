// Trades on exchange-sim with bybit-api as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { http, key, load, secret, step, until, ws } from './steps.mjs';

const { RestClientV5, WebsocketClient } = await load('bybit-api/lib/index.js');
const rest = new RestClientV5({ key, secret, baseUrl: http, parseAPIRateLimits: true, recv_window: 20_000 });
const logger = { trace() {}, info() {}, error() {} };
const pushed = [];
const responses = [];

// `wsUrl` is the whole URL, so each socket needs a client of its own.
function socket(path) {
  const options = { key, secret, wsUrl: ws + path, restOptions: { baseUrl: http }, recvWindow: 20_000 };
  const client = new WebsocketClient({ ...options, pongTimeout: 20_000 }, logger);
  client.on('update', (frame) => pushed.push(frame));
  client.on('response', (frame) => responses.push(frame));
  client.on('exception', () => {}); // refusals also reject their request's promise
  return client;
}

async function result(call) {
  const answer = await call;
  assert.equal(answer.retCode, 0, JSON.stringify(answer));
  return answer.result ?? answer.data;
}

const rows = (topic) => pushed.filter((frame) => frame.topic === topic).flatMap((frame) => frame.data);
const row = (topic, wanted) =>
  until(`${topic} with ${JSON.stringify(wanted)}`, () =>
    rows(topic).find((each) => Object.entries(wanted).every(([name, value]) => each[name] === value)),
  );

const trade = socket('/v5/trade');
const send = (op, args) => trade.sendWSAPIRequest('v5PrivateTrade', op, args);
const btc = { category: 'linear', symbol: 'BTCUSDT' };
const far = { ...btc, side: 'Buy', orderType: 'Limit', qty: '0.01', price: '50000' };

await step('REST: time, instruments, key and wallet', async () => {
  assert.ok(Math.abs((await result(rest.getServerTime())).timeSecond - Date.now() / 1000) < 30);
  assert.equal((await result(rest.getInstrumentsInfo(btc))).list[0].priceFilter.tickSize, '0.10');
  assert.ok((await result(rest.getQueryApiKey())).userID > 0);
  const wallet = await result(rest.getWalletBalance({ accountType: 'UNIFIED', coin: 'USDT' }));
  assert.equal(wallet.list[0].coin[0].walletBalance, '1000000');
});

await step('REST: a wrong secret is refused', async () => {
  assert.equal((await new RestClientV5({ key, secret: 'wrong', baseUrl: http }).getAccountInfo()).retCode, 10004);
});

await step('public streams', async () => {
  socket('/v5/public/linear').subscribeV5(['orderbook.50.BTCUSDT', 'tickers.BTCUSDT', 'publicTrade.BTCUSDT'], 'linear');
  await until('deltas', () => rows('orderbook.50.BTCUSDT').length > 3 && rows('tickers.BTCUSDT').length > 1);
  rows('orderbook.50.BTCUSDT').forEach((each, i, all) => assert.equal(each.u, all[0].u + i));
  await row('publicTrade.BTCUSDT', { s: 'BTCUSDT' });
});

await step('private stream: login and subscription', async () => {
  socket('/v5/private').subscribeV5(['order', 'execution', 'position', 'wallet'], 'linear');
  await until('subscription', () => responses.some((it) => it.wsKey === 'v5Private' && it.op === 'subscribe'));
});

await step('trade socket: place, amend, cancel', async () => {
  const { orderId } = await result(send('order.create', { ...far, orderLinkId: 'api-1' }));
  await row('order', { orderId, orderLinkId: 'api-1', orderStatus: 'New' });
  await assert.rejects(send('order.create', { ...far, orderLinkId: 'api-1' }), { retCode: 110072 });
  await result(send('order.amend', { ...btc, orderId, price: '50001' }));
  await row('order', { orderId, price: '50001.0' });
  await result(send('order.cancel', { ...btc, orderLinkId: 'api-1' }));
  await row('order', { orderId, orderStatus: 'Cancelled', cancelType: 'CancelByUser' });
});

await step('trade socket: a market order fills', async () => {
  const { orderId } = await result(send('order.create', { ...btc, side: 'Buy', orderType: 'Market', qty: '0.002' }));
  await row('order', { orderId, orderStatus: 'Filled' });
  const { execId } = await row('execution', { orderId, execType: 'Trade' });
  await row('position', { symbol: 'BTCUSDT', side: 'Buy', size: '0.002' });
  await row('wallet', { accountType: 'UNIFIED' });
  assert.ok((await result(rest.getExecutionList({ ...btc, orderId }))).list.some((it) => it.execId === execId));
  assert.equal((await result(rest.getPositionInfo(btc))).list[0].size, '0.002');
});

await step('REST: place, read in pages, cancel all', async () => {
  for (const orderLinkId of ['api-2', 'api-3', 'api-4']) {
    const answer = await rest.submitOrder({ ...far, orderLinkId });
    assert.equal(answer.rateLimitApi.maxRequests, 10);
    await row('order', { orderLinkId });
  }
  const labels = [];
  let cursor;
  do {
    const page = await result(rest.getActiveOrders({ ...btc, limit: 2, ...(cursor && { cursor }) }));
    labels.push(...page.list.map((each) => each.orderLinkId));
    cursor = page.nextPageCursor;
  } while (cursor);
  assert.deepEqual(labels, ['api-4', 'api-3', 'api-2']);
  assert.equal((await result(rest.cancelAllOrders(btc))).list.length, 3);
  await until('history', async () => (await result(rest.getHistoricOrders({ ...btc, orderLinkId: 'api-4' }))).list[0]);
});

await step('a stop is placed, moved and cancelled', async () => {
  const stop = { ...far, side: 'Sell', triggerPrice: '55000', triggerDirection: 2, triggerBy: 'MarkPrice' };
  const { orderId } = await result(send('order.create', stop));
  await result(rest.amendOrder({ ...btc, orderId, triggerPrice: '54000' }));
  await row('order', { orderId, orderStatus: 'Untriggered', triggerPrice: '54000.0' });
  await result(rest.cancelOrder({ ...btc, orderId }));
  await row('order', { orderId, orderStatus: 'Deactivated' });
});

process.exit(0);
