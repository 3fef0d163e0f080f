// Trades on exchange-sim with ccxt's Bybit client as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { protectPosition } from './ccxt_position_steps.mjs';
import { collect, key, load, pointed, secret, step, until } from './steps.mjs';

const ccxt = await load('ccxt/js/ccxt.js');
const bybit = new ccxt.pro.bybit({ apiKey: key, secret, timeout: 20_000, options: { recvWindow: 20_000 } });
bybit.urls.api = pointed(bybit.urls.api);
await bybit.loadHttpProxyAgent(); // for ws://

await step('markets and balance', async () => {
  await bybit.loadMarkets();
  assert.equal(bybit.market('BTC/USDT:USDT').precision.price, 0.1);
  assert.ok(bybit.market('BTC/USD:BTC').inverse && bybit.market('BTC/USDC:USDC').linear);
  assert.equal((await bybit.fetchBalance()).USDC.total, 5_000_000);
});

const orders = collect(() => bybit.watchOrders());
const fills = collect(() => bybit.watchMyTrades());
const order = (what, matches) => until(what, () => orders.find(matches));

// ccxt does not say when a subscription stands, so orders are placed until one is reported.
await step('private stream', async () => {
  await until('first order', async () => {
    await bybit.createOrder('ETH/USDT:USDT', 'limit', 'buy', 0.01, 2000);
    await bybit.sleep(200);
    return orders.length > 0;
  });
  await bybit.cancelAllOrders('ETH/USDT:USDT');
});

for (const [symbol, amount] of [
  ['BTC/USDT:USDT', 0.002],
  ['BTC/USD:BTC', 100],
  ['BTC/USDT', 0.002],
]) {
  await step(`${symbol}: book, ticker and trades`, async () => {
    for (let updates = 0; updates < 5; ++updates) {
      const book = await bybit.watchOrderBook(symbol);
      assert.ok(book.bids[0][0] < book.asks[0][0]);
    }
    assert.ok((await bybit.watchTrades(symbol))[0].price > 50_000);
    assert.ok((await bybit.watchTicker(symbol)).last > 50_000);
    assert.ok((await bybit.fetchTicker(symbol)).bid > 50_000);
    assert.equal((await bybit.fetchOrderBook(symbol, 5)).asks.length, 5);
  });

  await step(`${symbol}: place, amend and cancel on the socket`, async () => {
    const { id } = await bybit.createOrderWs(symbol, 'limit', 'buy', amount, 50_000, { postOnly: true });
    await order('open order', (it) => it.id === id && it.status === 'open' && it.symbol === symbol);
    await bybit.editOrderWs(id, symbol, 'limit', 'buy', amount, 50_001);
    await order('new price', (it) => it.id === id && it.price === 50_001);
    assert.equal((await bybit.fetchOpenOrders(symbol))[0].id, id);
    await bybit.cancelOrderWs(id, symbol);
    await order('cancelled order', (it) => it.id === id && it.status === 'canceled');
  });

  await step(`${symbol}: a market order over REST fills`, async () => {
    const { id } = await bybit.createOrder(symbol, 'market', 'sell', amount);
    await order('filled order', (it) => it.id === id && it.status === 'closed' && it.filled === amount);
    const fill = await until('fill', () => fills.find((it) => it.order === id));
    assert.ok((await bybit.fetchMyTrades(symbol)).some((it) => it.id === fill.id));
    if (!symbol.includes(':')) return;
    const position = await bybit.fetchPosition(symbol);
    assert.deepEqual([position.side, position.contracts], ['short', amount]);
  });
}

await step('errors have their types', async () => {
  await assert.rejects(bybit.cancelOrder('unknown', 'BTC/USDT:USDT'), ccxt.OrderNotFound);
  await assert.rejects(bybit.createOrder('BTC/USDT:USDT', 'limit', 'buy', 0.001, 100), /110094/);
});

await protectPosition(bybit, 0.002);

process.exit(0);
