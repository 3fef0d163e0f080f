// The Supervision view in Chromium, on two real nodes. Only tokyo-1, which has 1,000 connections, allows chaos.
//
//   node test/supervision.mjs [--measure]
import assert from "node:assert/strict";
import {execFileSync, spawn} from "node:child_process";
import {once} from "node:events";
import {mkdtempSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {accessibilityFaults, eventually, launchBrowser, openTab, runSteps, screenshot} from "./browser.mjs";
import {BIN} from "./demo.mjs";
import {MARKUP} from "./halt_steps.mjs";

const CONNECTION = "tokyo/deribit/prices-777";
const WORKER = `${CONNECTION}/heartbeat_manager`;
const FIRST_PORT = 21_000 + (process.pid % 500) * 2;

const browser = await launchBrowser();
const folder = mkdtempSync(join(tmpdir(), "supervision-"));
const children = [];
process.on("exit", () => {
  children.forEach((child) => child.kill("SIGKILL"));
  rmSync(folder, {recursive: true, maxRetries: 3});
});

function start(program, ...words) {
  children.push(
    spawn(join(BIN, program), words, {
      env: {},
      stdio: ["ignore", program === "exchange-sim" ? "pipe" : "ignore", "inherit"],
    }),
  );
  return children.at(-1);
}

function startNode(region, number, count, ...flags) {
  const config = {
    apiVersion: "caf-node/v1",
    kind: "Node",
    log: {level: "error"},
    node: {name: `${region}-1`, region, io_threads: 1},
    control: {port: 0, socket: join(folder, `${region}.sock`)},
    cluster: {
      port: FIRST_PORT + number,
      seeds: [`127.0.0.1:${FIRST_PORT + 1 - number}`],
      lease: "1s",
      orders_need_lease: false,
      heartbeat: {interval: "100ms", timeout: "1s"},
    },
    exchanges: [
      {
        name: "deribit",
        venue: "deribit",
        url: `ws://127.0.0.1:${exchangePort}/ws/api/v2`,
        auth: {method: "none"},
        rate: {other: {credits: 10_000_000, per_second: 10_000_000}},
        connections: [{name: "prices", account: "public", count}],
        restart: {intensity: 2, period: "10m"},
      },
    ],
  };
  writeFileSync(join(folder, `${region}.yaml`), JSON.stringify(config));
  const state = join(folder, `${region}.state`);
  return start("caf-node", "--config", join(folder, `${region}.yaml`), "--state", state, "--insecure-dev", ...flags);
}

const cafctl = (region, ...words) =>
  execFileSync(join(BIN, "cafctl"), ["--addr", join(folder, `${region}.sock`), ...words], {
    env: {},
    encoding: "utf8",
    stdio: "pipe",
  });

const simulator = start(
  "exchange-sim",
  ..."--port 0 --control-port 0 --set connections_per_ip_max=0 --set credits=false --set step_ms=1000".split(" "),
);
const [, exchangePort] = /:(\d+)/.exec(await once(simulator.stdout, "data"));
startNode("tokyo", 0, 1000, "--allow-chaos");
const london = startNode("london", 1, 2);
const link = await eventually("tokyo-1 answers", () => {
  try {
    return /http:\S+/.exec(cafctl("tokyo", "ui", "--print"))[0];
  } catch {
    return undefined;
  }
});
const tab = await openTab(browser, link);
const {page} = tab;

const actor = (path, state = "") => page.locator(`.tree-actor[data-path="${path}"]${state}`);
const region = (name) => page.getByRole("region", {name, exact: true});
const restart = (text) => region("Latest restarts").getByRole("link", {name: text});
const button = (name) => page.getByRole("button", {name, exact: true});
const sees = (text) => page.locator("main").getByText(text).first().waitFor();

async function find(text) {
  await page.getByLabel("Find").fill(text);
  await page.keyboard.press("Enter");
}

/** Medians of 15: reading the outline, and the page's processor time for a selection until its panel is filled. */
async function measure() {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", {timeDomain: "threadTicks"});
  const workMs = async () =>
    1000 * (await devtools.send("Performance.getMetrics")).metrics.find(({name}) => name === "TaskDuration").value;
  const median = async (clock, work) => {
    const times = [];
    for (let round = 0; round < 15; ++round) {
      const before = await clock();
      await work(round);
      times.push((await clock()) - before);
    }
    return Math.round(times.sort((a, b) => a - b)[7]);
  };
  const headers = {Authorization: `Bearer ${await page.evaluate("sessionStorage.getItem('caf-node.token')")}`};
  for (const route of ["dashboard/tree?siblings=12", "tree?limit=10000"]) {
    const read = async () => (await fetch(new URL(`/api/v1/${route}`, link), {headers})).text();
    console.log(route, {bytes: (await read()).length, ms: await median(() => performance.now(), read)});
  }
  const select = async (round) => {
    await page.locator(".tree-actor").nth(round).dispatchEvent("click");
    await page.locator(".supervisor-settings").waitFor();
  };
  console.log({select_ms: await median(workMs, select), drawn: await page.locator(".tree-actor").count()});
  await tab.show("tree");
}

const steps = {
  async "a thousand healthy connections are folded, and Find reaches any of them"() {
    await page.getByRole("link", {name: "Connections live 1,002 of 1,002"}).waitFor({timeout: 90_000});
    await tab.show("tree");
    await page.getByRole("link", {name: "988 more none in trouble"}).waitFor();
    assert.equal(await actor(CONNECTION).count(), 0);
    if (process.argv.includes("--measure")) await measure();
    await find("PRICES-777");
    await actor(CONNECTION).getByText("0/2").waitFor();
    assert.equal(await page.locator(".tree-actor.supervisor").count(), 3);
  },

  async "the keyboard selects a supervisor, whose panel has the settings in force"() {
    await actor("tokyo").focus();
    for (const key of ["ArrowRight", "ArrowRight", "ArrowRight", "ArrowLeft", "Enter"]) await page.keyboard.press(key);
    for (const text of ["0 of 2 in 10 min", "rest_for_one", /\d m?s to \d+ s/])
      await region("Settings in force").getByText(text).waitFor();
    await page.keyboard.press("Escape");
    await actor(CONNECTION, ":focus").waitFor();
  },

  async "a kill uses the budget, and brings its connection out of the fold"() {
    await actor(WORKER).click();
    await button("Kill").click();
    await button(`Kill ${WORKER}`).click();
    await actor(WORKER, "[data-part=failed]").waitFor();
    await tab.show("tree");
    await sees("988 more");
    await actor(CONNECTION).getByText("1/2").waitFor();
  },

  async "a supervisor that gives up is part of the same restart, which plays again on request"() {
    cafctl("tokyo", "sup", "kill", WORKER);
    await actor(CONNECTION).locator(".budget.tone-bad").waitFor();
    await restart(/killed, .*back in .* 1 earlier/).waitFor();
    cafctl("tokyo", "sup", "kill", WORKER);
    await restart(/heartbeat_manager.*killed, prices-777 gave up, \d actors back in/).click();
    await actor(CONNECTION, "[data-part=gave_up].down").waitFor();
    await actor(CONNECTION, "[data-part=gave_up]:not(.down)").waitFor();
    await actor(WORKER, "[data-part=failed]").waitFor();
    assert.ok((await page.locator("[data-part=stopped]").count()) > 0);
    await actor("tokyo/deribit").getByText("1/10").waitFor();
  },

  async "it is accessible in both themes and on a phone"() {
    await page.goto(`${page.url()}&select=${WORKER}`);
    await sees("Supervised by prices-777");
    for (const [colorScheme, width] of [
      ["dark", 390],
      ["light", 1280],
      ["dark", 1440],
    ]) {
      await page.emulateMedia({colorScheme, reducedMotion: "reduce"});
      await page.setViewportSize({width, height: width < 500 ? 1600 : 900});
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
      await screenshot(page, `supervision-${width}`);
      assert.deepEqual(await accessibilityFaults(page), []);
      assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `wider than ${width}`);
    }
  },

  async "another node's restarts are listed by their cause"() {
    cafctl("london", "sup", "kill", "london/deribit/prices-1");
    await restart(/^prices-1.*london-1.*killed, \d actors back in/).waitFor();
    cafctl("london", "sup", "restart", "london/deribit/prices-2");
    await restart(/^prices-2.*london-1.*stopped by its supervisor, \d actors back in/).waitFor();
    cafctl("london", "sup", "kill", "london/deribit");
    await restart(/^deribit.*london-1.*killed, \d+ actors back in/).click();
    await actor("london/deribit", "[data-part=failed]").waitFor();
    assert.equal(await restart(/london-1/).count(), 3);
  },

  async "without chaos the picture says why it has no Kill, and the table has one"() {
    await actor("london/deribit/prices-1").click();
    await sees("london-1 runs without --allow-chaos");
    assert.equal(await button("Kill").count(), 0);
    await page.getByRole("link", {name: "the table"}).click();
    await page.locator("tr.selected").getByText("prices-1").waitFor();
    await button("Kill").waitFor();
  },

  async "markup stays text"() {
    await tab.show(`tree?${new URLSearchParams({path: MARKUP, select: MARKUP, find: MARKUP})}`);
    await region("Supervision tree").getByText("<img").waitFor();
    assert.equal(await page.locator("main img").count(), 0);
  },

  async "a node that is down has no picture"() {
    await tab.show("tree?node=london-1");
    await actor("london").waitFor();
    london.kill("SIGKILL");
    await region("Supervision tree").getByText("london-1 does not answer").waitFor();
    assert.equal(await page.locator(".tree-actor").count(), 0);
    await screenshot(page, "supervision-down");
  },

  async "a fold says when it hides trouble"() {
    simulator.kill("SIGKILL");
    await tab.show("tree");
    await page.getByRole("link", {name: /^988 more \d+ in trouble/}).waitFor();
    await restart(/peer unavailable/)
      .first()
      .waitFor();
    await screenshot(page, "supervision-outage");
  },
};

try {
  await runSteps(steps);
  assert.deepEqual(tab.faults, []);
} catch (error) {
  await screenshot(page, "failed");
  console.error(await page.locator("body").innerText(), tab.faults);
  throw error;
} finally {
  await browser.close();
  children.forEach((child) => child.kill("SIGKILL"));
}
