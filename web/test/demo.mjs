// The cluster of scripts/run.sh, in a folder of its own, from the programs in CAFNODE_BIN.
import {execFileSync, spawn, spawnSync} from "node:child_process";
import {once} from "node:events";
import {cpSync, mkdtempSync, rmSync} from "node:fs";
import {request} from "node:http";
import {tmpdir} from "node:os";
import {join, resolve} from "node:path";
import {fileURLToPath} from "node:url";
import {eventually} from "./browser.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
export const BIN = resolve(process.env.CAFNODE_BIN ?? join(ROOT, "build/release/bin"));

export async function startDemo() {
  const folder = mkdtempSync(join(tmpdir(), "page-"));
  for (const part of ["scripts", "conf", "clients"]) cpSync(join(ROOT, part), join(folder, part), {recursive: true});
  const env = {PATH: process.env.PATH, CAFNODE_BIN: BIN, XDG_RUNTIME_DIR: folder};
  const launcher = spawn("bash", ["scripts/run.sh"], {cwd: folder, env, stdio: ["ignore", "pipe", "inherit"]});
  const ended = once(launcher, "exit");
  process.on("exit", () => launcher.kill("SIGINT"));
  let printed = "";
  launcher.stdout.on("data", (text) => (printed += text));
  await eventually("run.sh prints its ports", () => printed.includes("Bybit"));
  const socketOf = (node) => join(folder, node === "tokyo-1" ? "caf-node" : "var/cluster", `${node}.sock`);
  const cafctl = (node, ...words) =>
    execFileSync(join(BIN, "cafctl"), ["--addr", socketOf(node), ...words], {env, encoding: "utf8"});
  const simulatorPort = /Deribit \d+ and (\d+)/.exec(printed)[1];
  return {
    folder,
    cafctl,
    async post(node, path, body) {
      const asked = request({socketPath: socketOf(node), path, method: "POST", headers: {"X-Caf-Node": "1"}});
      const [answer] = await once(asked.end(JSON.stringify(body)), "response");
      return answer.resume().statusCode;
    },
    pidOf: (node) =>
      JSON.parse(spawnSync(join(BIN, "cafctl"), ["--addr", socketOf(node), "status", "-o", "json"], {env}).stdout).node
        .pid,
    addresses: printed.match(/http:\S+/g),
    simulator: (path, body, method = body ? "POST" : "GET") =>
      fetch(`http://127.0.0.1:${simulatorPort}${path}`, {method, body: JSON.stringify(body)}).then((answer) =>
        answer.json(),
      ),
    /** The launcher starts a killed node again after 10 s; while `steps` run, it does not. */
    async withoutRestarts(steps) {
      launcher.kill("SIGSTOP");
      try {
        await steps();
      } finally {
        launcher.kill("SIGCONT");
      }
    },
    async stop() {
      launcher.kill("SIGINT");
      await ended;
      rmSync(folder, {recursive: true});
    },
  };
}
