// A login over TLS through nginx, with the lines that the manual gives, and how it ends.
import assert from "node:assert/strict";
import {execFileSync} from "node:child_process";
import {existsSync, readFileSync, writeFileSync} from "node:fs";
import {createConnection} from "node:net";
import {join} from "node:path";
import {accessibilityFaults, eventually, launchBrowser, openTab, runSteps, screenshot, skip} from "./browser.mjs";
import {freePort, startDesk} from "./desk.mjs";

const NGINX = "/usr/sbin/nginx";
const NODE = "tokyo-1";

if (!existsSync(NGINX)) skip("there is no nginx; scripts/setup.sh --full installs it");
const browser = await launchBrowser();
const desk = await startDesk([NODE]);

async function startProxy() {
  const port = await freePort();
  const [key, certificate, config] = ["tls.key", "tls.crt", "nginx.conf"].map((name) => join(desk.folder, name));
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=127.0.0.1";
  execFileSync("openssl", [...request.split(" "), "-keyout", key, "-out", certificate], {stdio: "ignore"});
  const guide = readFileSync(new URL("../../docs/guides/dashboard.md", import.meta.url), "utf8");
  const location = /```nginx\n([^`]+)```/.exec(guide)[1].replace("7601", desk.portsOf(NODE).control);
  const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((use) => `${use}_temp_path ${use};`);
  writeFileSync(
    config,
    `daemon off; master_process off; pid nginx.pid; events {}
    http {
      access_log off; ${folders.join(" ")}
      server { listen 127.0.0.1:${port} ssl; ssl_certificate ${certificate}; ssl_certificate_key ${key}; ${location} }
    }`,
  );
  desk.launch("nginx", NGINX, ["-p", desk.folder, "-c", config, "-e", "stderr"]);
  const listens = (resolve) => {
    const socket = createConnection(port, "127.0.0.1", () => resolve(socket.destroy()));
    socket.on("error", () => resolve(false));
  };
  await eventually("nginx listens", () => new Promise(listens));
  return `https://127.0.0.1:${port}/`;
}

const proxy = await startProxy();
const link = (options = "") => proxy + new URL(desk.cafctl(`ui --print${options}`).trim()).hash;
const {page, show} = await openTab(browser, `${proxy}#/orders?side=buy`, {ignoreHTTPSErrors: true});
const button = (name, within = page) => within.getByRole("button", {name, exact: true});
const mayWrite = button("May operate and trade");

async function isLoggedOut() {
  await page.getByText("This node needs a login").waitFor();
  assert.equal((await mayWrite.count()) + (await button("Halt all").count()), 0);
}

try {
  await runSteps({
    async "a link in another tab logs in over TLS, and leads to the view that was wanted"() {
      await isLoggedOut();
      const other = await page.context().newPage();
      await other.goto(link());
      await other.getByText("No order matches.").waitFor();
      assert.equal(other.url(), `${proxy}#/orders?side=buy`);
      await other.close();
    },

    async "the stream and an action pass the proxy, and the page says when the login ends"() {
      await show("strategies");
      await page.goto(link());
      await button("Halt all").click();
      await button("Halt all trading").click();
      await page.locator(".halt-banner").waitFor();
      assert.equal(page.url(), `${proxy}#/strategies`);
      await mayWrite.click();
      await page.getByText(/This login ends at .*\d\d:\d\d:\d\d UTC/).waitFor();
    },

    async "logging out does not wait for a frozen node"() {
      desk.signal(NODE, "SIGSTOP");
      await button("Log out").click();
      await isLoggedOut();
      desk.signal(NODE, "SIGCONT");
    },

    async "a login announces its end, and then shows it, also under an open dialog and at a frozen node"() {
      await page.goto(link(" --lasts 10s"));
      await page.getByText(/This login ends in \d+ s/).waitFor();
      const token = await page.evaluate("sessionStorage.getItem('caf-node.token')");
      await screenshot(page, "login-ends");
      await button("Halt all").click();
      desk.signal(NODE, "SIGSTOP");
      await page.getByText("The login has expired.", {exact: true}).waitFor();
      desk.signal(NODE, "SIGCONT");
      await isLoggedOut();
      assert.equal(await page.getByRole("dialog").count(), 0);
      await screenshot(page, "login-expired");
      assert.deepEqual(await accessibilityFaults(page), []);
      const ask = (bearer) =>
        fetch("/api/v1/status", {headers: {Authorization: `Bearer ${bearer}`}}).then(({status}) => status);
      assert.equal(await page.evaluate(ask, token), 401);
    },
  });
} catch (error) {
  await screenshot(page, "failed");
  console.error(await page.locator("body").innerText());
  throw error;
} finally {
  await browser.close();
  await desk.stop();
}
