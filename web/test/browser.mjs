// Debian's Chromium for the page's tests. CHROMIUM names another one.
import {existsSync, mkdirSync, readFileSync} from "node:fs";
import {createRequire} from "node:module";
import {delimiter, join} from "node:path";
import {chromium} from "playwright-core";

const SKIPPED = 77;
const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export function skip(why) {
  console.log(`skipped: ${why}`);
  process.exit(SKIPPED);
}

/** Ends the process as a skipped test where there is no browser. */
export function launchBrowser() {
  const executablePath =
    process.env.CHROMIUM ??
    process.env.PATH.split(delimiter)
      .map((folder) => join(folder, "chromium"))
      .find(existsSync);
  if (!executablePath) skip("there is no chromium; scripts/setup.sh --test installs it");
  // No name resolves, so the browser reaches nothing but this machine.
  return chromium.launch({
    executablePath,
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-proxy-server",
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
    ],
  });
}

/** A tab of its own, with its console errors and its requests to other places in `faults`. */
export async function openTab(browser, url, options = {}) {
  const context = await browser.newContext({viewport: {width: 1440, height: 900}, colorScheme: "dark", ...options});
  const page = await context.newPage();
  const {origin, host} = new URL(url);
  const faults = [];
  page.setDefaultTimeout(20_000);
  page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on("request", (request) => new URL(request.url()).host !== host && faults.push(request.url()));
  await page.goto(url);
  return {page, faults, show: (route) => page.goto(`${origin}/#/${route}`), close: () => context.close()};
}

/** What axe finds against WCAG 2.1 AA and its own best practices. */
export async function accessibilityFaults(page) {
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(AXE);
  const {violations} = await page.evaluate("axe.run({resultTypes: ['violations']})");
  return violations.map(({id, nodes}) => `${id}: ${nodes[0].html}: ${nodes[0].failureSummary}`);
}

export async function screenshot(page, name) {
  const folder = process.env.CAFNODE_SCREENSHOTS;
  if (!folder) return;
  mkdirSync(folder, {recursive: true});
  await page.screenshot({path: join(folder, `${name}.png`)});
}

/** Looks again until `look` gives something, and gives that. */
export async function eventually(what, look, seconds = 30) {
  for (const deadline = Date.now() + seconds * 1000; Date.now() < deadline;) {
    const found = await look();
    if (found) return found;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error(`never came true: ${what}`);
}

/** Runs the named steps in order, and stops at the first that fails. */
export async function runSteps(steps) {
  for (const [name, step] of Object.entries(steps)) {
    const began = Date.now();
    await step();
    console.log(`ok: ${name} (${Date.now() - began} ms)`);
  }
}
