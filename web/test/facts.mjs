// The page says what cafctl and the exchange say, also off the main path. Each step leaves the desk flat and resumed.
//
//   node test/facts.mjs [PATTERN]      only the steps whose names match
import assert from "node:assert/strict";
import {join} from "node:path";
import {fileURLToPath} from "node:url";
import {accessibilityFaults, eventually, launchBrowser, openTab, runSteps, screenshot} from "./browser.mjs";
import {BIN} from "./demo.mjs";
import {startDesk} from "./desk.mjs";

const [FIRST, VIEWER, THIRD] = ["tokyo-1", "singapore-1", "frankfurt-1"];
const BTC = "BTC-PERPETUAL";
const CLIENT = fileURLToPath(new URL("../../clients/python", import.meta.url));

const browser = await launchBrowser();
const desk = await startDesk([FIRST, VIEWER, THIRD]);
const {cafctl, read, simulator} = desk;
const tab = await openTab(browser, cafctl("ui --print", VIEWER).trim());
const {page} = tab;

const dialog = page.getByRole("dialog");
const banner = page.locator(".halt-banner");
const card = (name) => page.getByRole("region", {name, exact: true});
const rows = (table, text) => page.getByRole("table", {name: table, exact: true}).locator("tbody tr", {hasText: text});
const sees = (text, within = page.locator("main")) => within.getByText(text).first().waitFor();
const click = (name, within = page) => within.getByRole("button", {name, exact: true}).click();
const confirm = () => dialog.getByRole("button").last().click();
const book = () => simulator("/orders?account=sim-key-1");
const held = async () => Number((await simulator(`/books?account=sim-key-1&instrument=${BTC}`))[0]?.size ?? 0);
const connectionOf = async (name) => (await read("pools/quotes")).connections.find((each) => each.name === name);

async function check(name) {
  await page.getByText("Loading…").first().waitFor({state: "detached"});
  await screenshot(page, `facts-${name}`);
  assert.deepEqual(await accessibilityFaults(page), [], name);
}

async function search(label, text) {
  await page.getByLabel(label, {exact: true}).fill(text);
  await page.keyboard.press("Enter");
}

/** Gives the function with which that key trades. */
function createKey(name) {
  const {secret} = JSON.parse(cafctl(`key create ${name} --pool quotes --lease 5m -o json`));
  return async (method, terms) => {
    const answer = await desk.trade(name, secret, method, {instrument_name: BTC, ...terms});
    assert.ok(answer.result, JSON.stringify(answer));
  };
}

async function cellOf(row, column) {
  return row.locator(`td[data-label="${column}"]`).innerText();
}

const riskSteps = {
  async "Risk says that it is loading, and not that no order was sent"() {
    const waiting = await openTab(browser, cafctl("ui --print", VIEWER).trim());
    await waiting.page.locator(".marker").first().waitFor();
    await waiting.page.routeWebSocket(/stream/, (socket) => {
      const server = socket.connectToServer();
      socket.onMessage((message) => message.includes('"history"') || server.send(message));
    });
    await waiting.show("risk");
    await waiting.page.reload();
    await sees("Loading…", waiting.page.getByRole("region", {name: "Order latency"}));
    await waiting.close();
  },

  async "Risk shows what is held outside the pools, and closes it"() {
    assert.ok((await desk.tradeByHand("buy", {instrument_name: BTC, amount: 30, type: "market"})).result);
    await tab.show("risk");
    await rows("Positions outside the pools", /deribit\/pooled.*\+30/).waitFor();
    assert.match(cafctl("account show"), /outside its pools, deribit\/pooled holds 30/);
    await sees("+ 1 outside", page.locator(".figure", {hasText: "Exposure"}));
    await check("outside");
    for (const button of ["Flatten all", "Flatten the accounts"]) {
      await click(button);
      await dialog.getByLabel("Type all").fill("all");
      await confirm();
      if (button === "Flatten all") {
        await sees(`30 ${BTC}`, dialog.getByRole("alert"));
        await check("flatten-left");
        await click("Close", dialog);
      }
      await dialog.waitFor({state: "detached"});
    }
    assert.equal(await held(), 0);
    await sees("the flatten is complete", banner);
    cafctl("resume --all");
    await card("Outside the pools").waitFor({state: "detached"});
  },

  async "Risk has the warnings of cafctl, and a revoked key keeps its protective stop"() {
    const trade = createKey("guarded");
    await trade("buy", {amount: 20, type: "market"});
    cafctl(`order place --id stop quotes sell 20 ${BTC} --trigger-price 100 --protective --key guarded`);
    cafctl(`order place quotes sell 10 ${BTC} --market --reduce-only --key guarded`);
    const warning = `key guarded counts 10 ${BTC} in quotes, and its stop-losses sell 20`;
    await tab.show("risk");
    await sees(warning);
    assert.ok(cafctl("account show").includes(warning));
    await check("warning");
    await tab.show("strategies");
    await click("Revoke", card("Key guarded"));
    await sees("protective stops stay", dialog);
    await dialog.getByRole("textbox").fill("guarded");
    await confirm();
    await sees("except for 1 protective stop, which stays", page.getByRole("status"));
    assert.equal((await book()).length, 1);
    cafctl("flatten --key guarded");
    cafctl("resume --key guarded");
  },

  async "the limit of a revoked, flat key is not the fullest"() {
    const trade = createKey("loser");
    cafctl("limit set --key loser --max-loss 0.001 --loss-currency USD --flatten-on-loss 5");
    await trade("buy", {amount: 100, type: "market"});
    await tab.show("risk");
    const figure = page.locator(".figure", {hasText: "Fullest limit"});
    await figure.locator(".bad").waitFor();
    await eventually("it is flat", async () => (await held()) === 0);
    cafctl("key revoke loser");
    await figure.locator(".bad").waitFor({state: "detached"});
    cafctl("limit clear --key loser");
    cafctl("resume --key loser");
  },

  async "a flatten that cannot trade goes on, and a resume says that it ends it"() {
    await createKey("stuck")("buy", {amount: 10, type: "market"});
    const {mark} = JSON.parse(cafctl(`market ticker ${BTC} -o json`));
    await simulator("/market", {action: "price", instrument: BTC, price: Number(mark), gap: true});
    await tab.show("risk");
    await click("Flatten", rows("Profit and limits", "Key stuck"));
    await confirm();
    await sees("Key stuck is halted, but not flat yet; the flatten goes on", dialog);
    await click("Close", dialog);
    await sees(`the flatten goes on until a resume: 10 of ${BTC}`, banner);
    assert.match(cafctl("key ls"), /the flatten goes on until a resume: 10 of/);
    await click("Resume", banner);
    await sees(/10 of BTC-PERPETUAL.*This ends it/, dialog);
    await check("resume-ends-flatten");
    await confirm();
    await sees(`this has ended its flatten, and 10 of ${BTC}`, dialog.getByRole("alert"));
    await click("Close", dialog);
    await simulator("/market", {action: "release", instrument: BTC});
    cafctl("flatten --key stuck --slippage 10");
    cafctl("resume --key stuck");
  },
};

const orderSteps = {
  async "a halt is changed from what it is, and the header's button stays a full halt"() {
    cafctl("halt --pool quotes --reduce-only --reason careful");
    cafctl("halt --all --reduce-only");
    await tab.show("strategies");
    await click("Change halt", card("Pool quotes"));
    await sees("cafctl halt --pool quotes --reduce-only --reason careful", dialog);
    assert.ok(await dialog.getByLabel("Let reduce-only orders pass").isChecked());
    await click("Go back");
    await click("Halt all");
    assert.equal(await dialog.locator(".command").innerText(), "cafctl halt --all");
    await click("Go back");
    cafctl("resume --all");
    cafctl("resume --pool quotes");
  },

  async "a key's count leads to its orders, and an order is found by the ID that its strategy gave"() {
    await createKey("named")("buy", {amount: 10, price: 100});
    cafctl(`order place --id keyless quotes buy 10 ${BTC} --price 100`);
    const {id} = (await read("orders?key=named")).orders[0];
    await tab.show("strategies");
    await card("Key named").getByRole("link", {name: "1", exact: true}).click();
    await rows("Orders", id).waitFor();
    assert.equal(await rows("Orders", "").count(), 1);
    await search("Find an ID", id.replace("@named", ""));
    await sees("sent: 10 at 100", page.locator(".panel"));
    cafctl("order cancel --all");
  },

  async "an order's story is that of cafctl, keeps its attempts, and says what it leaves out"() {
    cafctl(`order place --id long quotes-2 buy 2000 ${BTC} --price 100`);
    await simulator("/kill", {target: "sim-key-1"});
    await eventually("it is placed again", async () => (await read("orders/long")).attempts?.[1]?.standing === "open");
    await desk.isWell();
    for (let price = 101; price <= 107; ++price) cafctl(`order edit long --price ${price}`);
    await simulator("/market", {action: "fill_partly", count: 110, amount: 10});
    await eventually("all fills are known", async () => (await read("orders/long")).fills.length === 110);
    cafctl("halt --all --keep-orders --reason a-reason-that-takes-a-line-of-its-own-on-a-phone");
    await tab.show("orders?order=long");
    const panel = page.locator(".panel");
    await sees("leaves out its first 10 fills", panel);
    const told = cafctl("order show long").replace(/\s+/g, " ");
    for (const text of [
      "sent: 2000 at 100",
      "its connection was lost",
      "placed again",
      "2 earlier edits are not shown",
    ]) {
      await sees(text, panel);
      assert.ok(told.includes(text), text);
    }
    await check("story");
    await page.setViewportSize({width: 390, height: 450});
    await tab.show("orders");
    await banner.waitFor();
    await rows("Orders", "long").getByRole("link").click();
    await sees("leaves out", panel);
    const [head, cover] = [await panel.locator("h2").boundingBox(), await banner.boundingBox()];
    await check("story-narrow");
    assert.ok(head.y >= cover.y + cover.height, "the banner covers the order's name");
    await page.setViewportSize({width: 1440, height: 900});
    cafctl("flatten --all --slippage 10");
    cafctl("resume --all");
  },

  async "History says when it was read, reads again, and takes the words that people use"() {
    const id = "an-id-that-is-far-too-long-for-a-narrow-column-0123456789";
    await tab.show("history?instrument=ETH-PERPETUAL");
    await sees(/^0 rows, as read at/);
    cafctl(`order place --id ${id} quotes buy 5 ETH-PERPETUAL --market`);
    const recorded = async () => (await read("history/fills?instrument=ETH-PERPETUAL", VIEWER)).fills[0];
    const fill = await eventually("the history has it", recorded);
    await search("Instrument", "ETH-PERPETUAL");
    const row = rows("Past fills", id);
    for (const text of ["5 USD", fill.trade_id]) await sees(text, row);
    assert.ok(await row.getByText(id).evaluate((cell) => cell.scrollWidth <= cell.clientWidth), "the ID is cut");
    await check("history");
    for (const from of ["today", "yesterday", await cellOf(row, "Time, UTC")]) {
      await tab.show("fills");
      await tab.show(`history?instrument=ETH-PERPETUAL&from=${encodeURIComponent(from)}`);
      await sees(/^1 row, as read at/);
    }
    await search("To, UTC", "2020-01-01");
    await sees("The time in To is before the time in From.");
    cafctl("order place quotes sell 5 ETH-PERPETUAL --market --reduce-only");
  },

  async "an order in doubt stands first, and says what it waits for"() {
    cafctl(`order place --id resting quotes-1 buy 10 ${BTC} --price 100`);
    await tab.show("orders");
    const faults = [];
    for (const type of ["drop_acks", "mute"]) faults.push(await simulator("/faults", {type, target: "sim-key-1"}));
    assert.throws(() => cafctl(`order place --id doubted quotes-2 buy 10 ${BTC} --price 100`, FIRST, "2s"));
    const doubted = rows("Orders", /doubted.*in doubt/);
    await doubted.waitFor();
    // The silence may have put the older order in doubt too. Only then may it stand above.
    assert.match(await rows("Orders", "").first().innerText(), /in doubt/);
    await doubted.getByRole("link").click();
    await sees("It waits for the exchange to say whether it has this order", page.locator(".panel"));
    for (const {id} of faults) await simulator(`/faults/${id}`, undefined, "DELETE");
    await desk.isWell();
    cafctl("order cancel --all");
  },

  async "a connection that is closed has its orders in doubt, and no latency"() {
    for (const id of "abc") cafctl(`order place --id doubted-${id} quotes-1 buy 10 ${BTC} --price 100`);
    await tab.show("pools");
    const row = rows("Connections of quotes", "quotes-1");
    await eventually("it has a latency", async () => (await cellOf(row, "Latency")) !== "–");
    const refusal = await simulator("/faults", {type: "refuse_upgrade", target: "all"});
    await simulator("/kill", {target: "sim-key-1"});
    for (const shown of [row, rows("Connections", "quotes-1")])
      await eventually("3 are in doubt", async () => (await cellOf(shown.first(), "In doubt")) === "3");
    assert.equal(await cellOf(row, "Latency"), "–");
    await check("closed");
    await simulator(`/faults/${refusal.id}`, undefined, "DELETE");
    await desk.isWell();
    cafctl("order cancel --all");
  },

  async "a move says which orders it will cancel, and then that it has"() {
    cafctl(`order place --id bound quotes-2 buy 10 ${BTC} --price 100 --after-loss cancel`);
    await tab.show("pools");
    const row = rows("Connections of quotes", "quotes-2");
    await eventually("the page has the order", async () => (await cellOf(row, "Open")) === "1");
    await click("Move", row);
    await sees("It is refused, because of 1 order", dialog);
    await confirm();
    await sees("a move would cancel", dialog.getByRole("alert"));
    assert.ok(
      await dialog.getByRole("alert").evaluate((alert) => alert === document.activeElement),
      "the focus is lost",
    );
    await dialog.getByLabel("Even if").check();
    await sees("This cancels 1 order", dialog);
    await check("move");
    await confirm();
    await sees("cancelled with their session: 1", page.getByRole("status"));
    await eventually("the book is empty", async () => (await book()).length === 0);
  },
};

const nodeSteps = {
  async "the cluster is healthy again soon after the exchange has stopped refusing"() {
    const refusal = await simulator("/faults", {type: "refuse_upgrade", target: "all"});
    await simulator("/kill", {target: "sim-key-1"});
    await tab.show("map");
    const isSetBack = async () => (await read("pools/quotes")).nodes.some(({setback}) => setback);
    await eventually("a node is the last resort", isSetBack, 60);
    await page.locator(".verdict").getByText("degraded").waitFor();
    await simulator(`/faults/${refusal.id}`, undefined, "DELETE");
    await page.locator(".verdict").getByText("healthy").waitFor({timeout: 90_000});
  },

  async "a program's copies show with its key, and its quotes keep their places when the home moves"() {
    const secret = join(desk.folder, "maker.secret");
    cafctl(`key create maker --pool quotes --exclusive --secret-file ${secret}`);
    const maker = ["/usr/bin/python3", "-B", join(CLIENT, "examples/market_maker.py"), "--spread", "2"];
    const {mark} = JSON.parse(cafctl(`market ticker ${BTC} -o json`));
    await simulator("/market", {action: "price", instrument: BTC, price: Number(mark)});
    for (const node of [FIRST, THIRD]) {
      const words = [...desk.address(node), "program", "serve", "maker", "--secret-file", secret, "--", ...maker];
      desk.launch(`runner-${node}`, join(BIN, "cafctl"), words, {PYTHONPATH: CLIENT});
    }
    await tab.show("strategies?key=maker");
    for (const text of ["holding", "waiting"]) await rows("Copies of maker", text).waitFor();
    await card("Key maker").getByText("held", {exact: true}).waitFor();
    assert.match(cafctl("key ls -o wide"), /^maker +held, 1 waiting +quotes +\d +2 +\S+ +\ds /m);
    await check("program");
    const quotes = async () => (await book()).map((order) => order.order_id).sort();
    const before = await eventually("it quotes", async () => (await quotes()).length === 2 && quotes());
    await rows("Copies of maker", "holding").getByRole("link").click();
    await sees("Restart budget", page.locator(".panel"));
    await check("program-tree");
    await tab.show("pools");
    await click("Move", rows("Connections of quotes", "quotes-1"));
    await sees("keep their place", dialog);
    const [target] = await dialog.getByRole("combobox").selectOption({index: 1});
    await confirm();
    await sees(`quotes-1 is live on ${target}`, page.getByRole("status"));
    await page.locator(".toast").waitFor({state: "detached"}); // by then the maker has followed its home
    assert.deepEqual(await quotes(), before);
    for (const node of [FIRST, THIRD]) await desk.end(`runner-${node}`, "SIGTERM");
    await simulator("/market", {action: "release", instrument: BTC});
    cafctl("order cancel --all");
  },

  async "an operator's restart is an event, Contains knows the node, and a pause ends with its filter"() {
    cafctl("sup restart prices/heartbeat_manager");
    await tab.show("events");
    await rows("Events", "restart asked").waitFor();
    await click("Pause");
    await search("Contains", THIRD.slice(0, -2));
    await rows("Events", "restart asked").waitFor({state: "detached"});
    await search("Contains", `${FIRST} restart_asked`);
    await rows("Events", "restart asked").waitFor();
    await search("Contains", "");
    await page.getByRole("button", {name: "Pause"}).waitFor();
    await tab.show("events?kind=all");
    await sees(/Events before .* may be missing/);
  },

  async "Back closes a dialog, the keyboard skips the header, and a narrow card has a wide thumbnail"() {
    await tab.show(`map?select=node:${FIRST}`);
    await sees("weight 0.35");
    await tab.show("orders");
    await click("Cancel all");
    await page.goBack();
    await dialog.waitFor({state: "detached"});
    await page.setViewportSize({width: 860, height: 900});
    await tab.show("tree");
    await page.reload();
    assert.ok((await page.locator(".tree-thumbnail").first().boundingBox()).width > 220);
    await sees(/\d+ actors/);
    await page.keyboard.press("Tab");
    await check("skip");
    await page.keyboard.press("Enter");
    assert.equal(await page.evaluate("document.activeElement.tagName"), "MAIN");
    await page.setViewportSize({width: 1440, height: 900});
  },

  async "a stopped voter is missed, and is not offered for a move"() {
    await desk.end(THIRD, "SIGTERM");
    await tab.show("map");
    await sees(`${THIRD} has stopped`);
    await page.getByRole("link", {name: "Nodes up 2 of 3"}).waitFor();
    const isRefused = async () =>
      (await read("pools/quotes", VIEWER)).nodes.find(({name}) => name === THIRD)?.why_not !== "";
    await eventually("the pool knows", isRefused);
    await tab.show("pools");
    await click("Move", rows("Connections of quotes", "quotes-1"));
    assert.equal(await dialog.getByRole("option", {name: THIRD}).count(), 0);
    await click("Go back");
    desk.startNode(THIRD);
    await desk.isWell();
  },

  async "a node that has restarted shows the loss that only the others have seen, once"() {
    cafctl(`conn move quotes-2 ${VIEWER}`);
    await desk.end(VIEWER, "SIGKILL");
    await eventually("it is replaced", async () => ![VIEWER, ""].includes((await connectionOf("quotes-2")).node));
    desk.startNode(VIEWER);
    await desk.isWell();
    const isOfThatLoss = ({subject, fields}) => subject === "quotes-2" && fields.node === VIEWER;
    const losses = (await read("events?kind=connection_lost")).events.filter(isOfThatLoss);
    await tab.show("events?kind=connection_lost");
    const shown = rows("Events", new RegExp(`quotes-2.*node=${VIEWER}`));
    await shown.first().waitFor();
    await page.getByText("Loading…").first().waitFor({state: "detached"});
    assert.equal(await shown.count(), losses.length);
    await check("events");
  },
};

try {
  const steps = Object.entries({...riskSteps, ...orderSteps, ...nodeSteps});
  await runSteps(Object.fromEntries(steps.filter(([name]) => new RegExp(process.argv[2] ?? "").test(name))));
} catch (error) {
  await screenshot(page, "failed");
  console.error(await page.locator("body").innerText(), tab.faults);
  throw error;
} finally {
  await browser.close();
  await desk.stop();
}
