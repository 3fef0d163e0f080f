// The proxies of another node on the map and in its panel. tests/e2e/egress_operator.py starts the nodes: FAR has three
// proxies, of which socks5-13 is dead, and NEAR has none.
//
//   node test/proxies.mjs LINK NEAR FAR
import assert from "node:assert/strict";
import {accessibilityFaults, launchBrowser, openTab, runSteps, screenshot} from "./browser.mjs";

const [link, near, far] = process.argv.slice(2);
const browser = await launchBrowser();
const {page, faults, show} = await openTab(browser, link);
const label = page.locator(".arc-label.proxied");
const table = page.getByRole("table", {name: "Proxies"});

await runSteps({
  async "the line counts its proxies, and marks the dead and the active ones"() {
    await label.getByText("2/3 ready").waitFor();
    await label.locator("i.bad").waitFor();
    await label.locator("i.good.active").first().waitFor();
    assert.match(await label.getAttribute("title"), new RegExp(`${far} to deribit.*socks5-13 ejected`));
  },
  async "it leads to the node's table, in both themes"() {
    await label.click();
    await table.getByRole("row", {name: /socks5-13.*ejected/}).waitFor();
    assert.match(await table.innerText(), /127\.0\.0\.11[^]*ready[^]*\d\/\d sockets\s+\d+ requests/);
    for (const theme of ["dark", "light"]) {
      await page.emulateMedia({colorScheme: theme});
      await page.locator(`html[data-theme="${theme}"]`).waitFor();
      assert.deepEqual(await accessibilityFaults(page), []);
      await screenshot(page, `proxies-${theme}`);
    }
  },
  async "a node without proxies has no such table"() {
    await show(`map?select=node:${near}`);
    await page.getByRole("region", {name: near, exact: true}).waitFor();
    assert.equal(await page.locator(".proxies").count(), 0);
    assert.deepEqual(faults, []);
  },
});
await browser.close();
