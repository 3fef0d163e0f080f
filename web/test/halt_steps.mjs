// The last steps of page.mjs: limits and halts.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {join} from "node:path";
import {eventually, openTab, screenshot} from "./browser.mjs";

export const MARKUP = "<img src=x onerror=alert(1)><b>bold</b>";
export const KEY = "page-test";

export function haltSteps({browser, demo, tab, click, sees, card, confirm, read, inEachLook, views}) {
  const {page} = tab;
  const cafctl = (line) => demo.cafctl("tokyo-1", ...line.split(" "));
  const haltBanner = page.locator(".halt-banner");
  const verdict = (text) => page.locator(".top .state").getByText(text, {exact: true}).waitFor();
  const halts = async () => (await read("status")).halts;
  return {
    async "a bar shows how much of a position limit is used"() {
      tab.faults.length = 0;
      cafctl("limit set --pool quotes --instrument ETH-PERPETUAL --max-position 100");
      cafctl("order place --id large quotes buy 85 ETH-PERPETUAL --price 100");
      await tab.show("strategies");
      const use = card("Pool quotes").locator(".use.warn", {hasText: "85 % of 100"});
      const [bar, filled] = [await use.locator(".bar").boundingBox(), await use.locator("i").boundingBox()];
      assert.equal(Math.round((100 * filled.width) / bar.width), 85);
    },

    async "a strategy's order shows its key, and the key its session and use"() {
      const secret = readFileSync(join(demo.folder, `${KEY}.secret`), "utf8").trim();
      const {host} = new URL(JSON.parse(cafctl("gateway -o json")).url);
      const order = new URLSearchParams({instrument_name: "BTC-PERPETUAL", amount: 200, price: 100, label: MARKUP});
      const answer = await fetch(`http://${host}/api/v2/private/buy?${order}`, {
        headers: {Authorization: `Basic ${btoa(`${KEY}:${secret}`)}`},
      });
      assert.ok(answer.ok, await answer.text());
      for (const text of ["active", "on tokyo-1", "40 % of 500"]) await card(`Key ${KEY}`).getByText(text).waitFor();
      await inEachLook((check) => check("strategies-in-use"));
      await tab.show("orders");
      await page.getByRole("link", {name: `@${KEY}`}).click();
      await page.locator(".panel").getByText(MARKUP).waitFor();
      await inEachLook((check) => check("order-of-key"));
      await page.getByRole("table").getByRole("link", {name: KEY, exact: true}).click();
      await card(`Key ${KEY}`).waitFor();
    },

    async "a key and a pool are halted, and markup in the reason stays text"() {
      const dialog = page.getByRole("dialog");
      await card(`Key ${KEY}`).getByRole("button", {name: "Halt"}).click();
      await dialog.getByLabel("Reason").fill(MARKUP);
      await dialog.getByLabel("Let reduce-only orders pass").check();
      await inEachLook((check) => check("halt-dialog"));
      await confirm(`cafctl halt --key ${KEY} --reduce-only --reason '${MARKUP}'`);
      await card(`Key ${KEY}`).locator(".state", {hasText: "reduce-only"}).waitFor();
      await haltBanner.getByText(MARKUP).waitFor();
      await sees(MARKUP);
      assert.equal(await page.locator("img[src=x]").count(), 0);
      await card("Pool quotes").getByRole("button", {name: "Halt"}).click();
      await dialog.getByLabel("Keep open orders").check();
      await confirm("cafctl halt --pool quotes --keep-orders");
      await haltBanner.getByRole("link", {name: "1 more halt"}).waitFor();
      await card(`Key ${KEY}`).locator(".state", {hasText: "halted"}).waitFor();
      assert.deepEqual(
        (await halts()).map((each) => [each.scope, each.mode, each.keep_orders, each.reason]),
        [
          [`key:${KEY}`, "reduce_only", false, MARKUP],
          ["pool:quotes", "halted", true, ""],
        ],
      );
      await sees("85 %");
    },

    async "every view has the halt button and says that all is halted, also to a read-only login"() {
      await tab.show("fills");
      await click("Halt all");
      const reason = "The exchange shows prices that nobody else has. ".repeat(4).trim();
      await page.getByRole("dialog").getByLabel("Reason").fill(reason);
      await confirm(`cafctl halt --all --reason '${reason}'`);
      await eventually("only protective stops are left", async () => {
        const stops = (await read("orders?state=live")).orders
          .filter((each) => each.protective)
          .map(({label}) => label);
        return (await demo.simulator("/orders?account=sim-key-1")).every(({label}) => stops.includes(label));
      });
      for (const [, route] of views()) {
        await tab.show(route);
        await haltBanner.getByText("All trading is halted").waitFor();
        await verdict("halted");
        // Until the log has the halt, the title adds that it holds on this node only.
        await eventually("the title says so", async () => (await page.title()).startsWith("(All trading is halted)"));
        assert.ok(await page.getByRole("button", {name: "Halt all"}).isEnabled());
      }
      await inEachLook(async (check) => {
        for (const name of ["strategies", "map"]) {
          await tab.show(name);
          await sees("All trading is halted");
          await check(`halted-${name}`);
        }
      });
      const onlooker = await openTab(browser, cafctl("ui --print --read-only").trim());
      await onlooker.page.locator(".marker").first().waitFor();
      await onlooker.show("strategies");
      await onlooker.page.locator(".halt-banner").waitFor();
      await onlooker.page.getByText("Halts in force").waitFor();
      assert.equal(await onlooker.page.getByRole("button", {name: /halt\b|resume|revoke/i}).count(), 0);
      await onlooker.close();
    },

    async "each halt is lifted on its own, a key is revoked, and the events tell it once"() {
      await tab.show("orders");
      await click("Resume all");
      await page.getByRole("dialog").getByText(`stay in force: pool quotes, key ${KEY}`).waitFor();
      await confirm("cafctl resume --all");
      await haltBanner.getByText("Pool quotes is halted").waitFor();
      await click("Resume");
      await confirm("cafctl resume --pool quotes");
      await tab.show("strategies");
      await card(`Key ${KEY}`).getByRole("button", {name: "Resume"}).click();
      await confirm(`cafctl resume --key ${KEY}`);
      await haltBanner.waitFor({state: "detached"});
      assert.deepEqual(await halts(), []);
      await card(`Key ${KEY}`).getByRole("button", {name: "Revoke"}).click();
      await page.getByRole("dialog").getByRole("textbox").fill(KEY);
      await confirm(`cafctl key revoke ${KEY}`);
      await card("Revoked keys").getByText(KEY).waitFor();
      await tab.show("events");
      await sees("key revoked");
      await page.getByText("Loading…").first().waitFor({state: "detached"});
      await screenshot(page, "halt-events");
      assert.equal(await page.locator("tr", {hasText: /halted\s*all trading.*\d+ orders? cancelled/}).count(), 1);
      await sees(`only reduce-only orders pass: ${MARKUP} · 1 order cancelled`);
      assert.equal(await page.locator("img[src=x]").count(), 0);
      assert.deepEqual(tab.faults, []);
    },

    async "the halt button works while the stream is late, and if it never opens"() {
      const late = await openTab(browser, cafctl("ui --print").trim());
      let isHeld = false;
      await late.page.routeWebSocket(/stream/, (socket) =>
        socket.connectToServer().onMessage((message) => isHeld || socket.send(message)),
      );
      await late.page.reload();
      await late.page.getByRole("button", {name: "May operate and trade"}).waitFor();
      isHeld = true;
      for (const name of ["late", "never-open"]) {
        await late.page.getByText("No news from").waitFor();
        await late.page.getByRole("button", {name: "Halt all"}).click();
        await screenshot(late.page, `halt-stream-${name}`);
        await late.page.getByRole("dialog").getByRole("button", {name: "Halt all trading"}).click();
        await late.page.getByRole("dialog").waitFor({state: "detached"});
        assert.deepEqual(
          (await halts()).map((each) => each.scope),
          ["all"],
        );
        cafctl("resume --all");
        await late.page.reload();
      }
      await late.close();
    },
  };
}
