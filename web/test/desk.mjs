// A small cluster for tests that need a quiet book: a simulated Deribit, the pool `quotes`, and on each node the
// connection `prices`. Nothing trades but the test.
import {execFileSync, spawn} from "node:child_process";
import {once} from "node:events";
import {mkdtempSync, rmSync, writeFileSync} from "node:fs";
import {createServer} from "node:net";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {eventually} from "./browser.mjs";
import {BIN} from "./demo.mjs";

export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const {port} = server.address();
  await once(server.close(), "close");
  return port;
}

function configOf({name, ports}, nodes, folder, exchangePort) {
  const auth = {client_id: "sim-key-1", client_secret: {from: "file", path: join(folder, "pool.secret")}};
  const pool = {name: "quotes", account: "pooled", count: 2, auth, pool: {durability: "direct"}};
  const token = join(folder, "token");
  return {
    apiVersion: "caf-node/v1",
    kind: "Node",
    node: {name, region: name.replace(/-1$/, "")},
    control: {port: ports.control, socket: join(folder, `${name}.sock`), tokens: {operate: token, trade: token}},
    gateway: {port: ports.gateway},
    // The nodes share their cores with a browser, so their failure detectors get more time.
    cluster: {
      port: ports.link,
      seeds: nodes.map((node) => `127.0.0.1:${node.ports.link}`),
      voters: nodes.length,
      lease: "1s",
      heartbeat: {interval: "100ms", timeout: "1s"},
    },
    exchanges: [
      {
        name: "deribit",
        venue: "deribit",
        url: `ws://127.0.0.1:${exchangePort}/ws/api/v2`,
        auth: {method: "none"},
        rate: {matching: {per_second: 100, burst: 100}},
        connections: [pool, {name: "prices"}],
      },
    ],
  };
}

export async function startDesk(names) {
  const folder = mkdtempSync(join(tmpdir(), "desk-"));
  const running = new Map();
  const launch = (name, program, words, env = {}) => {
    running.set(name, spawn(program, words, {env, stdio: ["ignore", "ignore", "inherit"]}));
  };
  const end = async (name, signal) => {
    const child = running.get(name);
    running.delete(name);
    if (child.kill(signal)) await once(child, "exit");
  };
  process.on("exit", () => running.forEach((child) => child.kill("SIGKILL")));
  const secrets = {"pool.secret": "sim-secret-1", token: crypto.randomUUID()};
  for (const [file, text] of Object.entries(secrets)) writeFileSync(join(folder, file), text, {mode: 0o600});

  const [exchangePort, simulatorPort] = [await freePort(), await freePort()];
  const simulatorWords = ["--port", exchangePort, "--control-port", simulatorPort, "--set", "credits=false"];
  launch("simulator", join(BIN, "exchange-sim"), simulatorWords);
  const nodes = [];
  for (const name of names)
    nodes.push({name, ports: {link: await freePort(), control: await freePort(), gateway: await freePort()}});
  const startNode = (name) => {
    const [config, state] = [join(folder, `${name}.yaml`), join(folder, name)];
    const node = nodes.find((each) => each.name === name);
    writeFileSync(config, JSON.stringify(configOf(node, nodes, folder, exchangePort)));
    launch(name, join(BIN, "caf-node"), [
      "--config",
      config,
      "--state",
      state,
      "--log-file",
      `${state}.log`,
      "--insecure-dev",
    ]);
  };
  names.forEach(startNode);

  const address = (node) => ["--addr", join(folder, `${node}.sock`)];
  const portsOf = (name) => nodes.find((node) => node.name === name).ports;
  const asJson = (answer) => answer.json();
  const desk = {
    folder,
    address,
    portsOf,
    launch,
    end,
    startNode,
    signal: (name, signal) => running.get(name).kill(signal),
    cafctl: (line, node = names[0], timeout = "20s") =>
      execFileSync(join(BIN, "cafctl"), [...address(node), "--timeout", timeout, ...line.split(" ")], {
        env: {},
        encoding: "utf8",
      }),
    read: (route, node = names[0]) =>
      fetch(`http://127.0.0.1:${portsOf(node).control}/api/v1/${route}`, {
        headers: {Authorization: `Bearer ${secrets.token}`},
      }).then(asJson, () => ({})),
    simulator: (path, body, method = body ? "POST" : "GET") =>
      fetch(`http://127.0.0.1:${simulatorPort}${path}`, {method, body: JSON.stringify(body)}).then(asJson),
    /** A request of Deribit's API over HTTP, at the gateway of the first node unless `port` is the exchange's. */
    trade: (key, secret, method, terms, port = nodes[0].ports.gateway) =>
      fetch(`http://127.0.0.1:${port}/api/v2/private/${method}?${new URLSearchParams(terms)}`, {
        headers: {Authorization: `Basic ${btoa(`${key}:${secret}`)}`},
      }).then(asJson),
    tradeByHand: (method, terms) => desk.trade("sim-key-1", secrets["pool.secret"], method, terms, exchangePort),
    isWell: () =>
      eventually(
        "the pool is healthy on all nodes",
        async () => {
          const all = await Promise.all(names.map((name) => desk.read("dashboard", name)));
          const isUp = ({state, answers}) => state === "up" && answers;
          return all.every(
            ({pools, nodes}) => pools?.[0]?.state === "healthy" && nodes.filter(isUp).length === names.length,
          );
        },
        90,
      ),
    async stop() {
      await Promise.all([...running.keys()].map((name) => end(name, "SIGKILL")));
      rmSync(folder, {recursive: true});
    },
  };
  await desk.isWell();
  return desk;
}
