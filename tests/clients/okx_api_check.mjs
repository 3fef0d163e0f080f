// Trades on exchange-sim with okx-api as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { control, http, key, load, secret, step, until, ws } from './steps.mjs';

const { RestClient, WebsocketClient } = await load('okx-api/dist/cjs/index.js');
const account = { apiKey: key, apiSecret: secret, apiPass: 'sim-passphrase' };
const rest = new RestClient({ ...account, baseUrl: http });
const logger = { trace() {}, info() {}, error() {} };
const pushed = [];
const responses = [];

// `wsUrl` is the whole URL, so each socket needs a client of its own.
function socket(path, accounts) {
  const client = new WebsocketClient({ accounts, wsUrl: ws + path, pongTimeout: 20_000 }, logger);
  client.on('update', (frame) => pushed.push(frame));
  client.on('response', (frame) => responses.push(frame));
  client.on('exception', () => {}); // refusals also reject their request's promise
  return client;
}

const rows = (channel) => pushed.filter((frame) => frame.arg?.channel === channel).flatMap((frame) => frame.data);
const row = (channel, wanted) =>
  until(`${channel} with ${JSON.stringify(wanted)}`, () =>
    rows(channel).find((each) => Object.entries(wanted).every(([name, value]) => each[name] === value)),
  );

const instId = 'BTC-USDT-SWAP';
const [listed] = await rest.getInstruments({ instType: 'SWAP', instId });
const { instIdCode } = listed;
const trade = socket('/ws/v5/private', [account]);
const send = async (op, args) => (await trade.sendWSAPIRequest('prodPrivate', op, args)).data[0];
const far = { tdMode: 'cross', side: 'buy', ordType: 'limit', sz: '1', px: '50000' };

await step('REST: time, instruments, configuration and balance', async () => {
  assert.ok(Math.abs((await rest.getServerTime()) - Date.now()) < 30_000);
  assert.equal(listed.ctVal, '0.01');
  assert.equal((await rest.getAccountConfiguration())[0].posMode, 'net_mode');
  assert.equal((await rest.getBalance({ ccy: 'USDT' }))[0].details[0].cashBal, '1000000');
});

await step('REST: a wrong secret or passphrase is refused', async () => {
  const balance = (wrong) => new RestClient({ ...account, ...wrong, baseUrl: http }).getBalance();
  await assert.rejects(balance({ apiSecret: 'wrong' }), { code: '50113' });
  await assert.rejects(balance({ apiPass: 'wrong' }), { code: '50105' });
});

await step('public channels', async () => {
  socket('/ws/v5/public').subscribe(['books', 'tickers', 'trades'].map((channel) => ({ channel, instId })));
  await until('updates', () => rows('books').length > 3 && rows('tickers').length > 1);
  rows('books').forEach((each, i, all) => assert.equal(each.prevSeqId, i === 0 ? -1 : all[i - 1].seqId));
  await row('trades', { instId });
});

await step('private channels: login and subscription', async () => {
  trade.subscribe(['orders', 'positions'].map((channel) => ({ channel, instType: 'ANY' })));
  await until('subscription', () => responses.some((it) => it.event === 'subscribe' && it.arg.channel === 'positions'));
});

await step('socket: place, amend, cancel', async () => {
  const { ordId } = await send('order', { ...far, instIdCode, clOrdId: 'api1' });
  await row('orders', { ordId, clOrdId: 'api1', state: 'live' });
  await assert.rejects(send('order', { ...far, instIdCode, clOrdId: 'api1' }), (it) => it.data[0].sCode === '51016');
  await send('amend-order', { instIdCode, ordId, newPx: '50001', reqId: 'r1' });
  await row('orders', { ordId, px: '50001', reqId: 'r1', amendResult: '0' });
  await send('cancel-order', { instIdCode, clOrdId: 'api1' });
  await row('orders', { ordId, state: 'canceled', cancelSource: '1' });
});

await step('socket: a market order fills', async () => {
  const { ordId } = await send('order', { instIdCode, tdMode: 'cross', side: 'buy', ordType: 'market', sz: '0.2' });
  const { tradeId } = await row('orders', { ordId, state: 'filled' });
  await row('positions', { instId, pos: '0.2' });
  assert.ok((await rest.getFills({ ordId })).some((it) => it.tradeId === tradeId && it.fee < 0));
  assert.equal((await rest.getPositions({ instId }))[0].pos, '0.2');
});

await step('REST: place, read in pages, cancel by the timer', async () => {
  for (const clOrdId of ['api2', 'api3', 'api4']) {
    await rest.submitOrder({ ...far, instId, clOrdId });
    await row('orders', { clOrdId });
  }
  const first = await rest.getOrderList({ limit: '2' });
  const second = await rest.getOrderList({ limit: '2', after: first[1].ordId });
  assert.equal([...first, ...second].map((each) => each.clOrdId).join(), 'api4,api3,api2');
  await rest.cancelAllAfter({ timeOut: '60' });
  assert.ok((await fetch(`${control}/faults`, { method: 'POST', body: '{"type":"fire_timers"}' })).ok);
  await row('orders', { clOrdId: 'api4', cancelSource: '20' });
  assert.equal((await rest.getOrderDetails({ instId, clOrdId: 'api4' }))[0].state, 'canceled');
});

await step('a stop is placed, moved and cancelled', async () => {
  socket('/ws/v5/business', [account]).subscribe({ channel: 'orders-algo', instType: 'ANY' });
  await until('subscription', () => responses.some((it) => it.arg?.channel === 'orders-algo'));
  const stop = { instId, tdMode: 'cross', side: 'sell', ordType: 'trigger', sz: '0.2' };
  const [{ algoId }] = await rest.placeAlgoOrder({ ...stop, triggerPx: '55000', orderPx: '-1' });
  await rest.amendAlgoOrder({ instId, algoId, newTriggerPx: '54000', newOrdPx: '53900' });
  await row('orders-algo', { algoId, triggerPx: '54000', ordPx: '53900', amendResult: '0' });
  await rest.cancelAlgoOrder([{ instId, algoId }]);
  await row('orders-algo', { algoId, state: 'canceled' });
});

process.exit(0);
