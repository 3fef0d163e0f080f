// The page on 15 real nodes with 5,000 connections and 20,000 orders: how soon it answers a click, and if it grows.
//
//   node test/scale.mjs [MINUTES]      a measurement of that length; without it, a test of one minute
import assert from "node:assert/strict";
import {spawn} from "node:child_process";
import {once} from "node:events";
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {Agent, request} from "node:http";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {eventually, launchBrowser, openTab, screenshot} from "./browser.mjs";
import {BIN} from "./demo.mjs";

const [NODES, CONNECTIONS, ORDERS] = [15, 5000, 20_000];
const POOLS = [1, 2, 3];
const REGIONS = ["tokyo", "singapore", "frankfurt", "london", "us-east-1"];
const SENDERS = 40;
const CLICK_MS_MAX = 200;
const GROWTH_MAX = 1.1;
const minutes = Number(process.argv[2] ?? 1);

const DWELL_MS = minutes >= 10 ? 5000 : 0; // a long run also watches each view follow its updates

const folder = mkdtempSync(join(tmpdir(), "scale-"));
const children = [];
const agent = new Agent({keepAlive: true});
process.on("exit", () => children.forEach((child) => child.kill("SIGKILL")));

function start(program, words, stdout = "ignore") {
  const options = {env: {}, detached: true, stdio: ["ignore", stdout, "ignore"]};
  children.push(spawn("nice", ["-n", "10", join(BIN, program), ...words], options));
  return children.at(-1);
}

/** An operator's browser does not share its cores with fifteen nodes, so they stand still for that moment. */
async function withOwnCores(work) {
  children.forEach((child) => child.kill("SIGSTOP"));
  try {
    return await work();
  } finally {
    children.forEach((child) => child.kill("SIGCONT"));
  }
}

function ask(node, method, path, body) {
  return new Promise((resolve) => {
    const socketPath = join(folder, `${node}.sock`);
    request({socketPath, agent, method, path: `/api/v1/${path}`, headers: {"X-Caf-Node": "1"}}, async (answer) => {
      resolve(JSON.parse(Buffer.concat(await answer.toArray())));
    })
      .on("error", () => resolve({}))
      .end(body && JSON.stringify(body));
  });
}

const shareOf = (total, node) => Math.floor(total / NODES) + (node < total % NODES ? 1 : 0);

function startNode(node, exchangePort, firstPort) {
  const region = REGIONS[node % REGIONS.length];
  const config = {
    apiVersion: "caf-node/v1",
    kind: "Node",
    log: {level: "error"},
    node: {name: `${region}-${Math.floor(node / REGIONS.length) + 1}`, region, io_threads: 1},
    control: {port: 0, socket: join(folder, `${node}.sock`)},
    // Fifteen nodes share this machine's cores, so their failure detectors get more time.
    cluster: {
      port: firstPort + node,
      seeds: [`127.0.0.1:${firstPort + (node ? 0 : 1)}`],
      lease: "1s",
      heartbeat: {interval: "100ms", timeout: "1s"},
    },
    exchanges: [
      {
        name: "deribit",
        venue: "deribit",
        url: `ws://127.0.0.1:${exchangePort}/ws/api/v2`,
        auth: {method: "none"},
        rate: {matching: {per_second: 10_000, burst: 10_000}, other: {credits: 10_000_000, per_second: 10_000_000}},
        limits: {frame_max: "16MiB"},
        connections: [
          {name: "prices", account: "public", count: shareOf(CONNECTIONS - POOLS.length, node)},
          // An account of Deribit has at most 10,000 open orders.
          ...POOLS.map((number) => ({
            name: `orders${number}`,
            account: `account${number}`,
            pool: {lost_after: "30s", rebalance: false},
            auth: {
              client_id: `sim-key-${number}`,
              client_secret: {from: "file", path: join(folder, `${number}.secret`)},
            },
          })),
        ],
      },
    ],
  };
  writeFileSync(join(folder, `${node}.yaml`), JSON.stringify(config));
  start("caf-node", [
    "--config",
    join(folder, `${node}.yaml`),
    "--state",
    join(folder, `${node}.state`),
    "--insecure-dev",
  ]);
}

/** Many at a time, since all nodes read each entry of the log, and an entry can hold many orders. */
async function placeOrders(sender) {
  for (let number = sender; number < ORDERS; number += SENDERS) {
    const order = {
      id: `o-${number}`,
      connection: `orders${POOLS[number % POOLS.length]}`,
      side: "buy",
      instrument: "BTC-PERPETUAL",
      amount: "10",
      price: String(20_000 + number),
    };
    let answer;
    const isPlaced = async () => (answer = await ask(0, "POST", "orders", order)).outcome;
    await eventually(`${order.id} is placed`, isPlaced).catch((cause) => {
      throw new Error(`the last answer was ${JSON.stringify(answer)}`, {cause});
    });
  }
}

async function startCluster() {
  const settings = ["connections_per_ip_max=0", `accounts=${POOLS.length}`, "credits=false", "step_ms=1000"].flatMap(
    (each) => ["--set", each],
  );
  const [banner] = await once(
    start("exchange-sim", ["--port", "0", "--control-port", "0", ...settings], "pipe").stdout,
    "data",
  );
  for (const number of POOLS) writeFileSync(join(folder, `${number}.secret`), `sim-secret-${number}`, {mode: 0o600});
  const nodes = Array.from({length: NODES}, (_, node) => node);
  const firstPort = 18_000 + (process.pid % 100) * 20;
  nodes.forEach((node) => startNode(node, /:(\d+)/.exec(banner)[1], firstPort));
  const total = async (figure) =>
    ((await ask(0, "GET", "dashboard")).nodes ?? []).reduce((sum, each) => sum + figure(each), 0);
  await eventually(
    "all connections are live",
    async () => (await total(({health}) => health?.live ?? 0)) >= CONNECTIONS,
    180,
  );
  await Promise.all(Array.from({length: SENDERS}, (_, sender) => placeOrders(sender)));
  await eventually("all orders are open", async () => (await total(({orders}) => orders.open)) === ORDERS);
}

/** From the click until the next frame after the page has changed. */
async function timeClick(page, selector) {
  const target = page.locator(selector).first();
  await target.waitFor();
  const click = (element) =>
    new Promise((resolve) => {
      const began = performance.now();
      addEventListener(
        "hashchange",
        () => requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - began))),
        {once: true},
      );
      element.click();
    });
  return withOwnCores(() => target.evaluate(click));
}

// What to click, and what then has to appear.
const ROUND = [
  ['.top nav a[href="#/tree"]', ".tree-fold"],
  [".tree-actor.worker", ".panel .facts"],
  ['.tabs a[href*="table"]', "tbody tr:nth-child(150)"],
  ["tbody tr:nth-child(9) a", ".panel .facts"],
  ['.top nav a[href="#/pools"]', "tbody tr:nth-child(100)"],
  ['.top nav a[href="#/orders"]', "tbody tr:nth-child(150)"],
  ["tbody tr:nth-child(5) a", ".panel .timeline li"],
  ['.top nav a[href="#/events"]', "tbody tr"],
  ['.top nav a[href="#/failovers"]', "main .card"],
  ['.top nav a[href="#/map"]', ".marker"],
  ['[data-marker="node:tokyo-2"]', ".plot canvas"],
  ['.tabs a[href*="table"]', "tbody tr"],
  ['.tabs a[href*="globe"]', ".marker"],
];

async function metricsOf(devtools) {
  const {metrics} = await devtools.send("Performance.getMetrics");
  return (wanted) => metrics.find(({name}) => name === wanted).value;
}

const quantile = (times, part) => Math.round([...times].sort((a, b) => a - b)[Math.floor(part * (times.length - 1))]);

async function footprint(devtools) {
  await devtools.send("HeapProfiler.collectGarbage");
  const metric = await metricsOf(devtools);
  const nodeKb = Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${children[1].pid}/status`, "utf8"))[1]);
  return {
    heap_kb: Math.round(metric("JSHeapUsedSize") / 1000),
    dom_nodes: metric("Nodes"),
    listeners: metric("JSEventListeners"),
    node_kb: nodeKb,
  };
}

const browser = await launchBrowser();
try {
  await startCluster();
  const {page, faults} = await openTab(browser, (await ask(0, "POST", "ui/links", {})).url);
  page.setDefaultTimeout(120_000);
  await page.getByRole("link", {name: "Orders open 20,000"}).waitFor();
  await screenshot(page, "scale");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const [clicks, footprints] = [[], []];
  for (const end = Date.now() + minutes * 60_000; Date.now() < end || footprints.length < 8;) {
    for (const [selector, awaited] of ROUND) {
      clicks.push(await timeClick(page, selector));
      await page.locator(awaited).first().waitFor();
      await page.waitForTimeout(DWELL_MS);
    }
    footprints.push(await footprint(devtools));
  }
  const [warm, last] = [footprints[Math.max(5, Math.floor(footprints.length / 10))], footprints.at(-1)];
  console.log(
    JSON.stringify({
      minutes,
      clicks: clicks.length,
      p50_ms: quantile(clicks, 0.5),
      p99_ms: quantile(clicks, 0.99),
      max_ms: quantile(clicks, 1),
      slowest: ROUND[clicks.indexOf(Math.max(...clicks)) % ROUND.length][0],
      warm,
      last,
    }),
  );
  assert.deepEqual(faults, []);
  assert.ok(quantile(clicks, 1) <= CLICK_MS_MAX, "clicks are slow");
  assert.ok(
    last.heap_kb <= warm.heap_kb * GROWTH_MAX && last.dom_nodes <= warm.dom_nodes * GROWTH_MAX,
    "the page grows",
  );
} finally {
  await browser.close();
  agent.destroy();
  children.forEach((child) => child.kill("SIGKILL"));
  rmSync(folder, {recursive: true});
}
