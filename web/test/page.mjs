// The page in Chromium, on the real nodes of scripts/run.sh. The steps build on each other.
//
//   node test/page.mjs [--short]      --short: only the first steps, and each view in one look
import assert from "node:assert/strict";
import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {accessibilityFaults, eventually, launchBrowser, openTab, runSteps, screenshot} from "./browser.mjs";
import {startDemo} from "./demo.mjs";
import {haltSteps, KEY, MARKUP} from "./halt_steps.mjs";
import {riskSteps} from "./risk_steps.mjs";

const VIEWER = "frankfurt-1";
const IS_SHORT = process.argv.includes("--short");
const LOOKS = [
  ["dark", "dark", 1440],
  ["light", "light", 1280],
  ["narrow", "dark", 390],
];
// An order of the killed master. Which connections that node gets depends on what the nodes measure.
let restoredOrder;
// name, route, and a text that only its live data has
const views = () => [
  ["map", "map", /is master/],
  ["node", "map?select=node:singapore-1", /To binance/],
  ["globe", "map?mode=globe&select=exchange:deribit", /Deribit in London/],
  ["okx", "map?select=exchange:okx", /OKX in Hong Kong/],
  ["table", "map?mode=table&select=link:singapore-1%2Btokyo-1", /Each node measures/],
  ["tree", "tree?node=singapore-1&select=singapore/deribit/prices/heartbeat_manager", /Supervised by prices/],
  ["pools", "pools", /live again within \d/],
  ["risk", "risk", /no stop/],
  ["strategies", "strategies", /At most 25 orders/],
  ["orders", `orders?order=${restoredOrder}`, /placed again/],
  ["fills", "fills", /taker/],
  ["history", "history", /taker/],
  ["events", "events", /connection lost/],
  ["failovers", "failovers", /restore \d+ orders?/],
  ["chaos", "chaos", /<img src=x>/],
  ["config", "config?node=singapore-1", /log\.level/],
];

const browser = await launchBrowser();
const demo = await startDemo();
const [link] = demo.addresses;
const tab = await openTab(browser, link);
const {page} = tab;

const marker = (name) => page.locator(`[data-marker$=":${name}"]`);
const sees = (text) => page.locator("main").getByText(text).first().waitFor();
const click = (name) => page.getByRole("button", {name, exact: true}).click();
const card = (name) => page.getByRole("region", {name, exact: true});

const token = readFileSync(join(demo.folder, "var/cluster/demo.token"), "utf8").trim();
const read = async (route) =>
  (await fetch(new URL(`/api/v1/${route}`, link), {headers: {Authorization: `Bearer ${token}`}})).json();
const snapshot = () => read("dashboard");

// The orders of strategies come and go, so the counts leave them out.
const keyedOrders = async () => (await read("orders?state=live")).orders.filter(({key}) => key);

async function liveOrdersOn(name) {
  const connections = (await snapshot()).pools.flatMap((pool) => pool.connections);
  const isThere = ({connection}) => connections.some((each) => each.name === connection && each.node === name);
  return (await read("orders?state=live")).orders.filter(isThere);
}

async function ordersOn(name) {
  const keyed = (await liveOrdersOn(name)).filter(({key}) => key);
  return Number(/(\d+) (pool )?orders?/.exec(await marker(name).innerText())[1]) - keyed.length;
}

async function exchangeOrders() {
  const keyed = (await keyedOrders()).map(({label}) => label);
  return (await demo.simulator("/orders?account=sim-key-1")).filter(({label}) => !keyed.includes(label)).length;
}

/** In both themes and on a phone. */
async function inEachLook(visit) {
  for (const [look, colorScheme, width] of IS_SHORT ? LOOKS.slice(0, 1) : LOOKS) {
    await page.emulateMedia({colorScheme});
    await page.setViewportSize({width, height: width < 500 ? 1400 : width < 1400 ? 720 : 900});
    await visit(async (name) => {
      await page.getByText("Loading…").first().waitFor({state: "detached"});
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
      await screenshot(page, `${name}-${look}`);
      assert.deepEqual(await accessibilityFaults(page), [], `${name}, ${look}`);
      assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `${name} is too wide`);
      if (width > 500) assert.ok((await page.locator(".top").boundingBox()).height < 60, `the header of ${name} wraps`);
    });
  }
  await page.setViewportSize({width: 1440, height: 900});
}

async function confirm(command) {
  const dialog = page.getByRole("dialog");
  assert.equal(await dialog.locator(".command").innerText(), command);
  await dialog.getByRole("button").last().click();
  await dialog.waitFor({state: "detached"});
}

async function clusterIsWell() {
  await tab.show("map");
  await eventually(
    "the cluster is well",
    async () => {
      const {nodes, pools} = await snapshot();
      return (
        nodes.every(({status, orders}) => status === "ok" && orders.in_doubt === 0) &&
        pools.every(({state}) => state === "healthy")
      );
    },
    60,
  );
  await page.getByRole("link", {name: /^Connections live (3\d|4\d) of \1$/}).waitFor();
}

const firstSteps = {
  async "run.sh prints one address, with three regions, their distances and their orders"() {
    assert.equal(demo.addresses.length, 1);
    await marker("tokyo-1").getByText("MASTER").waitFor();
    await page.getByRole("link", {name: /^2\d\d ms, frankfurt-1 to tokyo-1/}).waitFor();
    for (const [name, trip] of Object.entries({
      deribit: /^\d\d\sms/,
      bybit: /\d\sms/,
      okx: /\d\sms/,
      binance: /\d\sms/,
    }))
      await page.locator(`[data-marker="exchange:${name}"]`).getByText(trip).waitFor();
    await eventually("12 orders are open", async () =>
      page.getByRole("link", {name: `Orders open ${12 + (await keyedOrders()).length}`}).isVisible(),
    );
    await sees("All nodes are up, and all connections are live.");
    assert.equal(await page.locator(".marker").count(), 7);
    await eventually("all exchanges trade", async () => {
      const traded = (await read("fills")).fills.map(({instrument}) => instrument);
      return ["ETH_USDC-PERPETUAL", "BTCUSDT", "ETH-USDT-SWAP", "ETHUSDT"].every((name) => traded.includes(name));
    });
    assert.doesNotMatch(page.url(), /login/);
  },

  async "a link works once, and the page shows nothing without one, and only looks with a read-only one"() {
    const second = await openTab(browser, link);
    await second.page.getByText("This login link has been used").waitFor();
    await second.page.getByText("This node needs a login").waitFor();
    assert.equal(await second.page.locator(".marker").count(), 0);
    await second.page.goto(demo.cafctl(VIEWER, "ui", "--print", "--read-only").trim());
    await second.page.locator(".marker").first().waitFor();
    await second.show("map?select=node:tokyo-1");
    await second.page.getByText("Fitness for quotes").waitFor();
    await second.page.getByRole("button", {name: "Read-only"}).waitFor();
    assert.equal(await second.page.locator(".panel button").count(), 0);
    await second.page.getByRole("button", {name: "Read-only"}).click();
    await second.page.getByLabel("Token").fill(token);
    await second.page.keyboard.press("Enter");
    await second.page.getByRole("button", {name: "Drain"}).waitFor();
    await second.close();
  },

  async "the keyboard selects a node, and the selection holds in all three presentations"() {
    await marker("singapore-1").focus();
    await page.keyboard.press("Enter");
    await page.locator(".plot canvas").first().waitFor();
    await page.getByRole("link", {name: "Table", exact: true}).click();
    await page.locator("tr.selected").getByText("singapore-1").first().waitFor();
    await page.getByRole("link", {name: "Globe"}).click();
    await page.locator('[data-marker="node:singapore-1"][aria-current]').waitFor();
    const before = await marker("tokyo-1").boundingBox();
    await page.locator(".chart").press("ArrowRight");
    await eventually("the globe turns", async () => (await marker("tokyo-1").boundingBox()).x !== before.x);
    await page.locator(".panel").press("Escape");
    await sees("Latest changes");
  },

  async "a killed master moves its badge and its orders"() {
    await clusterIsWell();
    await eventually("it has orders", async () => (await ordersOn("tokyo-1")) >= 3);
    restoredOrder = (await liveOrdersOn("tokyo-1")).find(({id}) => id.startsWith("demo-")).id;
    const fills = async () =>
      parseInt(
        await page
          .getByRole("link", {name: /^Fills in/})
          .locator("b")
          .innerText(),
      );
    const fillsBefore = await fills();
    await click("Kill the master");
    await confirm("cafctl node kill tokyo-1");
    await demo.withoutRestarts(async () => {
      await marker("tokyo-1")
        .getByText(/DOWN|UNREACHABLE/)
        .waitFor();
      await page
        .locator(".marker.role-master")
        .getByText(/singapore-1|frankfurt-1/)
        .waitFor();
      await page.locator(".move").first().waitFor();
      await screenshot(page, "killed");
      await eventually(
        "its orders live elsewhere",
        async () =>
          (await ordersOn("tokyo-1")) === 0 &&
          (await ordersOn("singapore-1")) + (await ordersOn(VIEWER)) === 12 &&
          (await exchangeOrders()) === 12,
      );
      assert.ok(fillsBefore > 0 && (await fills()) >= fillsBefore);
      await tab.show("tree?node=tokyo-1");
      await sees("tokyo-1 does not answer");
    });
    await tab.show("failovers");
    for (const text of ["tokyo-1 was lost", "win the vote", "log in", /restore ([3-9]|\d\d) orders/]) await sees(text);
  },

  async "another node's actor is killed and restarted"() {
    const path = "singapore/deribit/prices/heartbeat_manager";
    await tab.show(`tree?node=singapore-1&mode=table&select=${path}`);
    await click("Kill");
    await confirm(`cafctl --node singapore-1 sup kill ${path}`);
    await page.locator("tr.selected").getByText(/kill/).waitFor();
    await click("Restart");
    await confirm(`cafctl --node singapore-1 sup restart ${path}`);
  },

  async "markup in the exchange's words, in a configuration and in the address stays text"() {
    const file = join(demo.folder, "changed.yaml");
    const text = readFileSync(join(demo.folder, "var/cluster/singapore-1.yaml"), "utf8");
    writeFileSync(file, `# ${MARKUP}\n${text}log: {level: warn}\nnode: {location: [13.76, 100.5]}\n`);
    demo.cafctl("singapore-1", "config", "apply", file, "--why", MARKUP);
    await tab.show("config?node=singapore-1");
    await sees(MARKUP);
    await eventually(
      "the new location counts at once",
      async () => (await snapshot()).nodes[1].location.latitude === 13.76,
    );
    demo.cafctl("singapore-1", "config", "rollback", "1");
    await clusterIsWell();
    await demo.simulator("/kill", {target: "sim-key", how: "code", code: 1008, reason: MARKUP});
    const name = encodeURIComponent(MARKUP);
    for (const route of ["pools", "events", `orders?order=${name}`, `tree?select=${name}`]) {
      await tab.show(route);
      await sees(MARKUP);
      assert.equal(await page.locator("main img").count(), 0);
    }
  },

  async "a new key appears with its limits"() {
    await clusterIsWell();
    await tab.show("strategies");
    await card("Pool quotes").waitFor();
    const hasKeys = (await read("strategies")).keys.length > 0;
    assert.equal(await page.getByText("No strategy has a key").isVisible(), !hasKeys);
    await screenshot(page, "strategies-at-first");
    const options = "--pool quotes --lease 5m --max-position 500 --max-amount 300 --max-rate 25".split(" ");
    demo.cafctl(VIEWER, "key", "create", KEY, "--secret-file", join(demo.folder, `${KEY}.secret`), ...options);
    for (const text of ["idle", "quotes", "500", "300"])
      await card(`Key ${KEY}`).getByText(text, {exact: true}).waitFor();
  },

  async "every view shows its data in both themes and on a phone, and is accessible"() {
    await clusterIsWell();
    const markup = "<img src=x>";
    const run = {id: "0123456789ab", run: "by-hand", script: markup, who: markup, via: VIEWER, state: "failed"};
    const steps = {why: markup, steps_total: 1, steps_done: 1, steps: [markup], step_states: ["failed"]};
    assert.equal(await demo.post("singapore-1", "/api/v1/chaos/runs", {...run, ...steps}), 200);
    await inEachLook(async (check) => {
      for (const [name, route, text] of views()) {
        await tab.show(route);
        await sees(text);
        await check(name);
      }
    });
  },
};

const laterSteps = {
  async "a connection moves, the master is transferred, and a node is drained"() {
    await clusterIsWell();
    await tab.show("pools");
    const row = page
      .getByRole("table", {name: "Connections of quotes"})
      .locator("tr", {hasText: /quotes-\d/})
      .first();
    await row.getByRole("button", {name: "Move"}).click();
    await screenshot(page, "dialog");
    assert.deepEqual(await accessibilityFaults(page), []);
    const [target] = await page.getByRole("dialog").getByRole("combobox").selectOption({index: 2});
    await confirm(`cafctl conn move quotes-1 ${target}`);
    await row.getByText(target, {exact: true}).waitFor();
    await tab.show("map?select=node:singapore-1");
    await click("Make master");
    await confirm("cafctl master transfer singapore-1");
    await marker("singapore-1").getByText("MASTER").waitFor();
    await click("Drain");
    await confirm("cafctl node drain singapore-1");
    await marker("singapore-1").getByText("0 orders", {exact: true}).waitFor();
    await click("Undrain");
    await confirm("cafctl node undrain singapore-1");
  },

  async "there was no console error, and no request left the node"() {
    assert.deepEqual(tab.faults, []);
  },

  async "a frozen node gets a banner after 3 s, and the page outlives its node's restart"() {
    const pid = demo.pidOf(VIEWER);
    const banner = page.getByText(`No news from ${VIEWER}`);
    process.kill(pid, "SIGSTOP");
    const frozen = Date.now();
    await eventually("the banner", () => banner.isVisible());
    const after = Date.now() - frozen;
    await screenshot(page, "stale");
    process.kill(pid, "SIGKILL");
    assert.ok(after > 2000 && after < 4000, `the banner came after ${after} ms`);
    assert.ok(await page.getByRole("button", {name: "Kill node"}).isDisabled());
    await banner.waitFor({state: "detached"});
    await page.getByRole("button", {name: "May operate and trade"}).waitFor();
    assert.deepEqual(
      tab.faults.filter((text) => !/ERR_CONNECTION_|ERR_EMPTY_RESPONSE|WebSocket connection/.test(text)),
      [],
    );
  },

  async "without a majority the orders are shown as last known, and the demo goes on"() {
    await clusterIsWell();
    const pids = ["tokyo-1", "singapore-1"].map((node) => demo.pidOf(node));
    pids.forEach((pid) => process.kill(pid, "SIGKILL"));
    await page.getByRole("link", {name: /Orders open .* when last known/}).waitFor();
    await tab.show("orders");
    await sees("open when last known");
    assert.equal(await page.locator("tbody .state.good").count(), 0);
    await screenshot(page, "no-majority");
    await tab.show("failovers");
    await sees(/(singapore|tokyo)-1 was lost/);
    await screenshot(page, "failovers-many");
  },

  async "cancel all empties the exchange's book"() {
    await clusterIsWell();
    await tab.show("orders");
    await click("Cancel all");
    await confirm("cafctl order cancel --all");
    await page
      .locator("tbody tr", {hasText: /demo-\d/})
      .first()
      .waitFor({state: "detached"});
    await eventually("the book is empty", async () => (await exchangeOrders()) === 0, 10);
  },

  ...haltSteps({browser, demo, tab, click, sees, card, confirm, read, inEachLook, views}),
  ...riskSteps({demo, tab, card, confirm, read, inEachLook}),

  async "the cluster's versions stand beside the nodes' own"() {
    demo.cafctl(VIEWER, "config", "apply", join(demo.folder, "var/cluster/cluster.yaml"), "--cluster");
    await tab.show("config");
    await page.getByRole("table", {name: "Versions", exact: true}).getByText("Cluster version 1").waitFor();
    await page.locator("tr", {hasText: "tokyo-1"}).getByText("synced").waitFor();
    await page.getByRole("link", {name: "singapore-1"}).click();
    await sees(/Node version \d+ of singapore-1/);
  },
};

try {
  await runSteps(firstSteps);
  assert.deepEqual(tab.faults, []);
  if (!IS_SHORT) await runSteps(laterSteps);
} catch (error) {
  await screenshot(page, "failed");
  console.error(await page.locator("body").innerText(), tab.faults);
  throw error;
} finally {
  await browser.close();
  await demo.stop();
}
