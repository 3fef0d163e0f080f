// A Deribit bot on ccxt as it comes, REST and pro. It does not know who answers it.
//
//   node ccxt_bot.mjs HTTP_ROOT WEBSOCKET KEY SECRET
//
// Prints one JSON line [step, result] a step. Of what the market moves it prints the names of the fields, and orders
// are numbered as they appear. After a line ["pause", name] it waits for a line on its standard input.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

const entry = pathToFileURL(process.env.CAFNODE_CLIENTS_DIR + '/node_modules/ccxt/js/ccxt.js');
const { default: ccxt } = await import(entry);
const [http, ws, apiKey, secret] = process.argv.slice(2);
const symbol = 'BTC/USD:BTC';
const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

function point(exchange) {
  exchange.urls = { api: { rest: http, ws } };
  return exchange;
}

const rest = point(new ccxt.deribit({ apiKey, secret }));
const pro = point(new ccxt.pro.deribit({ apiKey, secret }));

const say = (step, result) => console.log(JSON.stringify([step, result]));
const pick = (record, names) => Object.fromEntries(names.split(' ').map((name) => [name, record[name] ?? null]));
const fields = (record) => Object.keys(record).filter((name) => record[name] !== undefined).sort().join(' ');
const refusal = (request) => request.then(() => 'accepted', (error) => error.constructor.name);

const ids = [];
const numberOf = (id) => (ids.includes(id) ? ids.indexOf(id) + 1 : ids.push(id));

const ofOrder = (order) => ({
  order: numberOf(order.id),
  label: order.info.label,
  ...pick(order, 'symbol type side status amount filled remaining timeInForce postOnly'),
  // In cents: for an order that was placed again, a node's average is the arithmetic one and Deribit's the harmonic.
  ...(order.type === 'limit' ? { price: order.price, average: order.average?.toFixed(2) } : {}),
  trades: order.trades.length,
  fields: fields(order),
});

const ofTrade = (trade) => ({
  order: numberOf(trade.order),
  ...pick(trade, 'symbol type side amount takerOrMaker'),
  ...(trade.type === 'limit' ? pick(trade, 'price fee') : {}),
  fields: fields(trade),
});

const ofBook = (book) => ({ isOrdered: book.bids[1][0] < book.bids[0][0] && book.bids[0][0] < book.asks[0][0] });

async function pause(name) {
  say('pause', name);
  await input.next();
}

async function until(what, holds) {
  for (const deadline = Date.now() + 20_000; !holds(); await sleep(5))
    if (Date.now() > deadline) throw new Error(`never came true: ${what}`);
}

/** Keeps each update as it was on arrival. An error of the socket ends the bot. */
function record(watch) {
  const updates = [];
  (async () => {
    for (;;) updates.push(...structuredClone([...(await watch())]));
  })();
  return updates;
}

async function readMarket() {
  const markets = await rest.loadMarkets();
  say('markets', Object.values(markets).map((each) => pick(each, 'symbol type contractSize precision taker active')));
  say('ticker', fields(await rest.fetchTicker(symbol)));
  const book = await rest.fetchOrderBook(symbol, 5);
  say('book', { ...ofBook(book), bids: book.bids.length, asks: book.asks.length });
  say('balance', (await rest.fetchBalance()).total);
}

async function watchMarket(step) {
  say(`watch ticker ${step}`, fields(await pro.watchTicker(symbol)));
  for (let count = 0; count < 3; ++count) say(`watch book ${step}`, ofBook(await pro.watchOrderBook(symbol)));
  say(`watch trades ${step}`, fields((await pro.watchTrades(symbol))[0]));
}

await readMarket();
if (ws.startsWith('ws:')) await pro.loadHttpProxyAgent(); // ccxt asks for this before a plain WebSocket
await pro.loadMarkets();
await pro.authenticate();
const orders = record(() => pro.watchOrders(symbol));
const trades = record(() => pro.watchMyTrades(symbol));
const balance = pro.watchBalance();
await watchMarket('before'); // the socket has taken the subscriptions above when this is through

/** Prints an order, and waits until the stream has said the same. */
async function confirm(step, order) {
  say(step, ofOrder(order));
  const isSame = (each) => ['id', 'status', 'amount', 'filled', 'price'].every((name) => each[name] === order[name]);
  await until(`the stream shows ${step}`, () => orders.some(isSame));
  return order;
}

const quote = await rest.createOrder(symbol, 'limit', 'buy', 30, 50_000, { postOnly: true, label: 'quote' });
await confirm('place', quote);
await confirm('edit', await rest.editOrder(quote.id, symbol, 'limit', 'buy', 40, 50_000.5));
await pause('fill');
await until('the fill arrives', () => trades.length === 1 && orders.at(-1).filled === 10);
await confirm('partly filled', await rest.fetchOrder(quote.id));

await pause('halfway');
say('open orders', (await rest.fetchOpenOrders(symbol)).map(ofOrder));
const moved = await confirm('edit again', await rest.editOrder(quote.id, symbol, 'limit', 'buy', 50, 50_001));
say('its age', { isKept: moved.timestamp === quote.timestamp });
await watchMarket('after');
await pause('fill');
await until('the second fill arrives', () => trades.length === 2 && orders.at(-1).filled === 20);
const { status, filled } = await confirm('cancel', await rest.cancelOrder(quote.id, symbol));
say('cancel again', [status, filled, await refusal(rest.cancelOrder(quote.id, symbol))]);

await confirm('market order', await rest.createOrder(symbol, 'market', 'sell', 10, undefined, { label: 'hedge' }));
await confirm('IOC', await rest.createOrder(symbol, 'limit', 'buy', 10, 50_000, { timeInForce: 'IOC' }));
await confirm('offer', await rest.createOrder(symbol, 'limit', 'sell', 10, 70_000, { reduceOnly: true }));
say('cancel all', (await rest.cancelAllOrders(symbol))[0].info.result);
await until('the stream shows the last cancel', () => orders.at(-1).status === 'canceled');
say('crossing post-only', await refusal(rest.createOrder(symbol, 'limit', 'buy', 10, 60_500, { postOnly: true })));
say('no such order', await refusal(rest.fetchOrder('1')));
say('wrong secret', await refusal(point(new ccxt.deribit({ apiKey, secret: 'wrong' })).privateGetGetPositions()));

say('open orders at the end', (await rest.fetchOpenOrders(symbol)).map(ofOrder));
say('closed orders', (await rest.fetchClosedOrders(symbol)).map(ofOrder));
say('own trades', (await rest.fetchMyTrades(symbol)).map(ofTrade));
const positions = await rest.fetchPositions([symbol]);
say('positions', positions.map((each) => [pick(each, 'symbol side contracts'), fields(each)]));
say('watch balance', fields((await balance).BTC));
say('watch orders', orders.map(ofOrder).map((each) => pick(each, 'order status amount filled price')));
say('watch own trades', trades.map(ofTrade));

const ofStop = (order) => ({ ...pick(order, 'type side status amount price'), at: Number(order.info.trigger_price) });
const protective = { stopLossPrice: 55_000, reduceOnly: true };
const stop = await rest.createOrder(symbol, 'market', 'sell', 10, undefined, protective);
say('stop', ofStop(stop));
say('take-profit', ofStop(await rest.createOrder(symbol, 'limit', 'sell', 10, 65_000, { takeProfitPrice: 65_000 })));
const higher = { trigger_price: 56_000 };
say('moved stop', ofStop(await rest.editOrder(stop.id, symbol, 'market', 'sell', 10, undefined, higher)));
say('open stops', (await rest.fetchOpenOrders(symbol)).map(ofStop));
await rest.cancelOrder(stop.id, symbol);
say('cancel all stops', (await rest.cancelAllOrders(symbol))[0].info.result);
process.exit(0);
