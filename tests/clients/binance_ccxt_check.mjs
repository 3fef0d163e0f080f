// Trades on exchange-sim with ccxt's binanceusdm as it comes, only the addresses changed.
import assert from 'node:assert/strict';
import { subscribed } from './binance_steps.mjs';
import { protectPosition } from './ccxt_position_steps.mjs';
import { collect, key, load, pointed, secret, step, until } from './steps.mjs';

const ccxt = await load('ccxt/js/ccxt.js');
const binance = new ccxt.pro.binanceusdm({ apiKey: key, secret, timeout: 20_000, options: { recvWindow: 20_000 } });
binance.urls.api = pointed(binance.urls.api);
await binance.loadHttpProxyAgent(); // for ws://

await step('markets and balance', async () => {
  await binance.loadMarkets();
  assert.equal(binance.market('BTC/USDT:USDT').precision.price, 0.1);
  assert.equal((await binance.fetchBalance()).USDC.total, 5_000_000);
});

const orders = collect(() => binance.watchOrders());
const fills = collect(() => binance.watchMyTrades());
const order = (what, matches) => until(what, () => orders.find(matches));
await step('user stream', () => subscribed('user'));

for (const symbol of ['BTC/USDT:USDT', 'BTC/USDC:USDC']) {
  await step(`${symbol}: book, ticker and trades`, async () => {
    for (let updates = 0; updates < 10; ++updates) {
      const book = await binance.watchOrderBook(symbol);
      assert.ok(book.bids[0][0] < book.asks[0][0]);
    }
    assert.ok((await binance.watchTrades(symbol))[0].price > 50_000);
    assert.ok((await binance.watchTicker(symbol)).last > 50_000);
    assert.ok((await binance.watchTicker(symbol, { name: 'ticker' })).vwap > 50_000);
    assert.ok((await binance.fetchTicker(symbol)).last > 50_000);
  });

  await step(`${symbol}: place, edit and cancel on the socket`, async () => {
    const { id } = await binance.createOrderWs(symbol, 'limit', 'buy', 0.002, 50_000, { postOnly: true });
    const isIt = (it) => it.id === id && it.symbol === symbol;
    await order('open order', (it) => isIt(it) && it.status === 'open');
    await binance.editOrderWs(id, symbol, 'limit', 'buy', 0.002, 50_001);
    await order('new price', (it) => isIt(it) && it.price === 50_001);
    assert.equal((await binance.fetchOpenOrders(symbol))[0].id, id);
    await binance.cancelOrderWs(id, symbol);
    await order('cancelled order', (it) => isIt(it) && it.status === 'canceled');
  });

  await step(`${symbol}: a market order over REST fills`, async () => {
    const { id } = await binance.createOrder(symbol, 'market', 'sell', 0.002);
    await order('filled order', (it) => it.id === id && it.symbol === symbol && it.status === 'closed');
    const fill = await until('fill', () => fills.find((it) => it.order === id && it.symbol === symbol));
    assert.ok((await binance.fetchMyTrades(symbol)).some((it) => it.id === fill.id));
    const [position] = await binance.fetchPositions([symbol]);
    assert.deepEqual([position.side, position.contracts], ['short', 0.002]);
  });
}

await step('errors have their types', async () => {
  const symbol = 'BTC/USDT:USDT';
  await assert.rejects(binance.cancelOrder('1', symbol), ccxt.OrderNotFound);
  await assert.rejects(binance.createOrder(symbol, 'limit', 'buy', 0.001, 1_000), /-4164/);
  await assert.rejects(binance.createOrder(symbol, 'limit', 'buy', 0.001, 60_500, { postOnly: true }), /-5022/);
});

await protectPosition(binance, 0.002);

process.exit(0);
