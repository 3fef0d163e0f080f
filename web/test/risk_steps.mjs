// Steps of page.mjs: a position gets a stop, loses it, and is flattened.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {join} from "node:path";
import {screenshot} from "./browser.mjs";

const INSTRUMENT = "ETH-PERPETUAL"; // the demo does not trade it

export function riskSteps({demo, tab, card, confirm, read, inEachLook}) {
  const {page} = tab;
  const cafctl = (line) => demo.cafctl("tokyo-1", ...line.split(" "));
  const row = (table, text) => page.getByRole("table", {name: table, exact: true}).locator("tr", {hasText: text});
  const position = row("Positions", INSTRUMENT);
  return {
    async "a position shows its unit, its coin and whether it has a stop"() {
      cafctl("limit set --pool quotes --max-loss 5000 --loss-currency USD");
      cafctl(`order place --id entry quotes buy 40 ${INSTRUMENT} --market`);
      await tab.show("risk");
      for (const text of ["+40 USD", "no stop"]) await position.getByText(text).waitFor();
      await row("Exposure", "ETH")
        .getByText(/deribit \+0\.0/)
        .waitFor();
      await row("Profit and limits", "Pool quotes")
        .getByText(/% of 5000 USD/)
        .waitFor();
      await row("Margin", "deribit/").first().waitFor();
      cafctl(`order place --id exit quotes sell 40 ${INSTRUMENT} --trigger-price 100 --protective`);
      await position.getByText("protected").waitFor();
    },

    async "profit, latency, refusals and the rate budget are plotted"() {
      assert.throws(() => cafctl(`order place --id odd quotes buy 1 ${INSTRUMENT} --price 100.001`));
      await card("Refusals").getByText("off tick").waitFor();
      await card("Order latency")
        .getByText(/deribit [\d.]+\sms/)
        .waitFor();
      await card("Rate budget")
        .getByText(/okx [\d.]+\s%/)
        .waitFor();
      await card("Profit over the day").locator("canvas").waitFor();
      await inEachLook((check) => check("risk-with-stop"));
    },

    async "a stop is shown as such, and is cancelled alone"() {
      cafctl(`order place --id stays quotes buy 1 ${INSTRUMENT} --price 100`);
      await position.getByRole("link").click();
      const stop = row("Orders", "exit");
      for (const text of ["protective stop", "mark ≤ 100", "40 USD", "deribit"]) await stop.getByText(text).waitFor();
      await inEachLook((check) => check("orders-with-stop"));
      await stop.getByRole("button", {name: "Cancel"}).click();
      await page.getByRole("dialog").getByText("loses that protection").waitFor();
      await confirm(`cafctl order cancel --connection ${(await read("orders/exit")).connection} exit`);
      await stop.waitFor({state: "detached"});
      assert.equal((await read("orders/stays")).state, "open");
      await tab.show("risk");
      await position.getByText("no stop").waitFor();
    },

    async "a strategy's order is cancelled from its panel"() {
      await tab.show("orders");
      const secretFile = join(demo.folder, "by-hand.secret");
      cafctl(`key create by-hand --pool quotes --lease 5m --secret-file ${secretFile}`);
      const {host} = new URL(JSON.parse(cafctl("gateway -o json")).url);
      await fetch(`http://${host}/api/v2/private/buy?instrument_name=${INSTRUMENT}&amount=1&price=100`, {
        headers: {Authorization: `Basic ${btoa(`by-hand:${readFileSync(secretFile, "utf8").trim()}`)}`},
      });
      await page.getByRole("link", {name: "@by-hand"}).click();
      const {id, connection} = (await read("orders?state=live")).orders.find(({key}) => key === "by-hand");
      await card(id).getByRole("button", {name: "Cancel"}).click();
      await confirm(`cafctl order cancel --connection ${connection} ${id}`);
      await card(id).getByText("cancelled", {exact: true}).waitFor();
    },

    async "flatten refuses a bad slippage, closes the position, and the header says why the pool is halted"() {
      await tab.show("risk");
      const dialog = page.getByRole("dialog");
      await row("Profit and limits", "Pool quotes").getByRole("button", {name: "Flatten"}).click();
      await dialog.getByLabel("Farthest").fill("much");
      await dialog.getByRole("button").last().click();
      await dialog
        .getByRole("alert")
        .getByText(/slippage/)
        .waitFor();
      await screenshot(page, "flatten-dialog");
      await dialog.getByLabel("Farthest").fill("2");
      await confirm("cafctl flatten --pool quotes --slippage 2");
      await position.waitFor({state: "detached"});
      await page.locator(".verdict").click();
      await dialog.getByText("Pool quotes is halted").waitFor();
      await dialog.getByRole("button", {name: "Close"}).click();
    },
  };
}
