// Trades on exchange-sim with ccxt's OKX client as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { protectPosition } from './ccxt_position_steps.mjs';
import { collect, key, load, pointed, secret, step, until } from './steps.mjs';

const ccxt = await load('ccxt/js/ccxt.js');
const okx = new ccxt.pro.okx({ apiKey: key, secret, password: 'sim-passphrase', timeout: 20_000 });
okx.urls.api = pointed(okx.urls.api);
await okx.loadHttpProxyAgent(); // for ws://

await step('markets and balance', async () => {
  await okx.loadMarkets();
  assert.equal(okx.market('BTC/USDT:USDT').contractSize, 0.01);
  assert.equal(okx.market('PEPE/USDT:USDT').precision.price, 1e-12);
  assert.ok(okx.market('BTC/USD:BTC').inverse && okx.market('BTC/USD:BTC-301227').future);
  assert.equal((await okx.fetchBalance()).USDC.total, 5_000_000);
  assert.equal((await okx.watchBalance()).USDC.total, 5_000_000);
});

const orders = collect(() => okx.watchOrders());
const fills = collect(() => okx.watchMyTrades());
const order = (what, matches) => until(what, () => orders.find(matches));

// ccxt does not say when a subscription stands, so orders are placed until one is reported.
await step('private channel', () =>
  until('first order', async () => {
    await okx.createOrder('ETH/USDT:USDT', 'limit', 'buy', 0.01, 2000);
    await okx.sleep(200);
    return orders.length > 0;
  }),
);

for (const [symbol, amount] of [
  ['BTC/USDT:USDT', 0.2],
  ['BTC/USD:BTC', 1],
  ['BTC/USD:BTC-301227', 1],
  ['BTC/USDT', 0.002],
]) {
  await step(`${symbol}: book, ticker and trades`, async () => {
    for (let updates = 0; updates < 5; ++updates) {
      const book = await okx.watchOrderBook(symbol);
      assert.ok(book.bids[0][0] < book.asks[0][0]);
    }
    assert.ok((await okx.watchTrades(symbol))[0].price > 50_000);
    assert.ok((await okx.watchTicker(symbol)).last > 50_000);
    assert.ok((await okx.fetchTicker(symbol)).bid > 50_000);
    assert.equal((await okx.fetchOrderBook(symbol, 5)).asks.length, 5);
  });

  await step(`${symbol}: place, amend and cancel on the socket`, async () => {
    const { id } = await okx.createOrderWs(symbol, 'limit', 'buy', amount, 50_000, { postOnly: true });
    await order('open order', (it) => it.id === id && it.status === 'open' && it.symbol === symbol);
    await okx.editOrderWs(id, symbol, 'limit', 'buy', amount, 50_001);
    await order('new price', (it) => it.id === id && it.price === 50_001);
    assert.equal((await okx.fetchOpenOrders(symbol))[0].id, id);
    await okx.cancelOrderWs(id, symbol);
    await order('cancelled order', (it) => it.id === id && it.status === 'canceled');
    assert.equal((await okx.fetchOrder(id, symbol)).status, 'canceled');
  });

  await step(`${symbol}: a market order over REST fills`, async () => {
    const { id } = await okx.createOrder(symbol, 'market', 'sell', amount);
    await order('filled order', (it) => it.id === id && it.status === 'closed' && it.filled === amount);
    const fill = await until('fill', () => fills.find((it) => it.order === id));
    assert.ok((await okx.fetchMyTrades(symbol)).some((it) => it.id === fill.id && it.fee.cost > 0));
    if (!symbol.includes(':')) return;
    const position = await okx.fetchPosition(symbol);
    assert.deepEqual([position.side, position.contracts], ['short', amount]);
  });
}

await step('errors have their types', async () => {
  await assert.rejects(okx.fetchOrder('1', 'BTC/USDT:USDT'), ccxt.OrderNotFound);
  await assert.rejects(okx.createOrder('BTC/USDT:USDT', 'limit', 'buy', 900_000, 50_000), ccxt.InsufficientFunds);
});

await protectPosition(okx, 0.2, { trigger: true, ordType: 'conditional' });

process.exit(0);
