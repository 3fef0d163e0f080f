// What ccxt does alike on Bybit, OKX and Binance with a position.
import assert from 'node:assert/strict';
import { movePrice, step, until } from './steps.mjs';

const symbol = 'BTC/USDT:USDT';

/** The account is short `amount`. `listing` holds the parameters that list its stops. */
export async function protectPosition(exchange, amount, listing = { trigger: true }) {
  const stops = () => exchange.fetchOpenOrders(symbol, undefined, undefined, listing);
  const position = async () => (await exchange.fetchPositions([symbol]))[0];
  const place = async (type, price, params) => {
    const { id } = await exchange.createOrder(symbol, type, 'buy', amount, price, { ...params, reduceOnly: true });
    await until('waiting stop', async () => (await stops()).some((it) => it.id === id));
    return id;
  };

  await step('leverage, funding rate and candles', async () => {
    await exchange.setLeverage(5, symbol);
    assert.equal((await exchange.fetchLeverage(symbol)).shortLeverage, 5);
    assert.ok((await position()).liquidationPrice > 60_000);
    assert.equal((await exchange.fetchFundingRate(symbol)).fundingRate, 0.0001);
    assert.ok((await exchange.fetchOHLCV(symbol, '1m'))[0][4] > 50_000);
    assert.ok((await exchange.watchOHLCV(symbol, '1m'))[0][4] > 50_000);
  });

  await step('a take-profit is placed and cancelled', async () => {
    await exchange.cancelOrder(await place('limit', 55_000, { takeProfitPrice: 55_000 }), symbol, { trigger: true });
    await until('cancel', async () => (await stops()).length === 0);
  });

  await step('a stop-loss fires and closes the position', async () => {
    await place('market', undefined, { stopLossPrice: 65_000 });
    await movePrice(exchange.market(symbol).id, 65_000);
    await until('flat position', async () => !(await position())?.contracts);
  });
}
