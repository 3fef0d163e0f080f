// The page's pure modules, without a browser.
import assert from "node:assert/strict";
import {execFileSync} from "node:child_process";
import {test} from "node:test";
import {build} from "esbuild";

async function load(module) {
  const {
    outputFiles: [bundle],
  } = await build({entryPoints: [`src/${module}.ts`], bundle: true, write: false, format: "esm"});
  return import(`data:text/javascript;base64,${Buffer.from(bundle.contents).toString("base64")}`);
}

const {commandLine, cancelOrder, killActor, NO_OPTIONS} = await load("actions/catalogue");
const {flatten, halt, resume} = await load("actions/trading");
const {Subscription} = await load("api/subscription");
const {overlaps, placeCards, placePins, Room} = await load("map/layout");
const {flatLens, globeLens} = await load("map/projection");
const {labelledArcs} = await load("map/scene");
const {activeText, describeProxies, toneOfProxies} = await load("map/proxy_text");
const {causeOf, subjectOf, toneOfEvent} = await load("pages/event_text");
const {gapSentence, historyRequest} = await load("pages/history_query");
const {haltsAround, toneOfUse, widestFirst} = await load("strategies/rules");
const {latestRuns, RUNS_SHOWN, stepState} = await load("pages/chaos_runs");
const {outcomeOf} = await load("actions/outcome");
const {money, rounded, signed} = await load("format");
const {fillCount} = await load("map/problems");
const {lapseSentence, latestChanges, recentLapses, ROLE_CHANGES_READ} = await load("pages/lapses");
const {completeSince, withoutCopies} = await load("pages/event_list");
const {Playback} = await load("supervision/playback");
const {outcomeText, restartsOf} = await load("supervision/restarts");
const {triggerText} = await load("pages/order_terms");
const {openPositions, positionLimitUse, profitCurve, stopState} = await load("risk/figures");
const {orderFlow} = await load("risk/order_flow");

test("a name stays one word of a command", () => {
  const path = "a/it's $(echo x) `y`; z";
  const line = commandLine(killActor("n", path), {});
  assert.equal(execFileSync("sh", ["-c", `cafctl() { printf %s "$5"; }; ${line}`], {encoding: "utf8"}), path);
});

test("a snapshot drops what it lacks, and a view that is no longer read shows no rows", () => {
  const view = new Subscription("v", {view: "tree", node: "far"});
  view.apply({type: "snapshot", rows: {"#": {}, a: 1, b: 2}}, 0);
  view.apply({type: "delta", rows: {c: 3}, removed: ["a"]}, 0);
  assert.deepEqual(view.table(0).rows, [2, 3]);
  view.apply({type: "snapshot", rows: {"#": {}, d: 4}}, 0);
  assert.deepEqual(view.table(5000).rows, [4]);
  assert.deepEqual([view.table(5001).rows, view.table(5001).error.code], [[], "stale"]);
});

test("places on both sides of the Pacific are drawn next to each other", () => {
  const [tokyo, hawaii] = [139.7, -157.8].map((longitude) => ({latitude: 30, longitude}));
  const lens = flatLens([tokyo, hawaii], [1000, 700], {zoom: 1, x: 0, y: 0});
  assert.ok(lens.locate(tokyo)[0] < lens.locate(hawaii)[0]);
});

test("fifteen nodes of one place, or of none, fan out without covering each other", () => {
  for (const screen of [
    [1000, 700],
    [374, 448],
  ])
    for (const makeLens of [flatLens, globeLens])
      for (const place of [{latitude: 35.7, longitude: 139.7}, null]) {
        const markers = Array.from({length: 15}, (_, key) => ({key, place}));
        const lens = makeLens(place ? [place] : [], screen, {zoom: 1, x: 0, y: 0});
        const room = new Room(screen);
        const pins = [...placePins(markers, lens, room, screen).values()];
        placeCards(pins, [104, 40], room, []);
        const cards = pins.flatMap(({card}) => card ?? []);
        assert.ok(cards.length >= (screen[0] > 500 ? 15 : 8), `${cards.length} have room`);
        assert.ok(
          cards.every((one, at) => cards.slice(0, at).every((other) => !overlaps(one, other))),
          `${screen}`,
        );
      }
});

test("a halt's command and its request say the same, and its reason is one line", () => {
  const options = {...NO_OPTIONS, reduceOnly: true, reason: " it's\ttoo fast "};
  const action = halt("key:maker", false);
  assert.equal(commandLine(action, options), `cafctl halt --key maker --reduce-only --reason 'it'\\''s too fast'`);
  assert.deepEqual(action.request(options).body, {
    key: "maker",
    reduce_only: true,
    keep_orders: false,
    reason: "it's too fast",
  });
  const blank = {...NO_OPTIONS, keepOrders: true, reason: " "};
  assert.equal(commandLine(halt("all", false), blank), "cafctl halt --all --keep-orders");
  assert.equal(
    JSON.stringify(halt("all", false).request(blank).body),
    '{"all":true,"reduce_only":false,"keep_orders":true}',
  );
});

test("a resume names the halts that it leaves in force", () => {
  const halts = ["all", "pool:all", "key:maker"].map((scope) => ({scope}));
  const action = resume(halts[1], halts);
  assert.deepEqual(action.request(NO_OPTIONS).body, {pool: "all"});
  assert.match(action.effect, /stay in force: all trading, key maker\.$/);
  assert.doesNotMatch(resume(halts[0], [halts[0]]).effect, /in force/);
});

test("the widest halt comes first, and a key is told of the halts of its pools", () => {
  const halts = ["key:k", "pool:a", "pool:b", "all"].map((scope) => ({scope}));
  const scopes = (list) => list.map(({scope}) => scope).join();
  assert.equal(scopes(widestFirst(halts)), "all,pool:a,pool:b,key:k");
  assert.equal(scopes(haltsAround({pools: ["b"]}, halts)), "all,pool:b");
  assert.equal(scopes(haltsAround({pools: []}, halts)), "all,pool:a,pool:b");
});

test("a limit is nearly full from 80 %", () => {
  assert.deepEqual([79, 80, 99, 100, 250].map(toneOfUse), [undefined, "warn", "warn", "bad", "bad"]);
});

test("the end of a lease is a warning only if it cancels orders", () => {
  const read = (orders) => {
    const event = {kind: "lease_ended", subject: "key:k", cause: "it has left", fields: {orders_cancelled: orders}};
    return [subjectOf(event), causeOf(event), toneOfEvent(event)];
  };
  assert.deepEqual(read(0), ["key k", "it has left", "quiet"]);
  assert.deepEqual(read(2), ["key k", "it has left · 2 orders cancelled", "warn"]);
});

test("a chaos run is shown once, as the node with the latest report has it", () => {
  const stateOf = (...copies) =>
    latestRuns(copies.map(([state, elapsed]) => ({id: "a", began: "1", state, elapsed_ms: elapsed}))).map(
      ({state}) => state,
    );
  assert.deepEqual(stateOf(["abandoned", 3000], ["running", 15_000]), ["running"]);
  assert.deepEqual(stateOf(["running", 3000], ["abandoned", 3000]), ["abandoned"]);
  assert.deepEqual(stateOf(["passed", 3000], ["abandoned", 3000]), ["passed"]);
});

test("running chaos runs come first, then the newest, up to a bound", () => {
  const runs = Array.from({length: 30}, (_, at) => ({id: `${at}`, began: `${100 + at}`, state: "passed"}));
  runs[0].state = "running";
  const shown = latestRuns(runs).map(({id}) => id);
  assert.equal(shown.length, RUNS_SHOWN);
  assert.deepEqual(shown.slice(0, 3), ["0", "29", "28"]);
});

test("no step of an abandoned run is still running", () => {
  const states = ["done", "running", "waiting"].map((state) => stepState({state: "abandoned"}, {state}));
  assert.deepEqual(states, ["done", "abandoned", "skipped"]);
});

test("a line sums up the proxies that it does not name, and a ban is bad news", () => {
  const shown = [
    {id: "a", state: "banned", active: false},
    {id: "b", state: "ready", active: true},
  ];
  const link = {proxies: 1000, ready: 999, active: 40, waiting: 1, serving: true, shown};
  assert.equal(activeText(link), "b +39");
  assert.equal(
    describeProxies(link),
    "999 of 1,000 proxies ready, a banned, b ready and active, 998 more, 1 connection waiting",
  );
  assert.deepEqual([toneOfProxies(link), toneOfProxies({...link, serving: false})], ["warn", "bad"]);
  assert.equal(toneOfEvent({kind: "egress_banned", fields: {}}), "bad");
  assert.equal(toneOfEvent({kind: "egress_changed", fields: {to: "ejected"}}), "bad");
});

test("with many arcs, only those between nodes have labels, and with more none", () => {
  const arcsOf = (nodes, exchanges) =>
    nodes.flatMap((from, at) => [
      ...nodes.slice(at + 1).map((to) => ({from, to, toExchange: false})),
      ...exchanges.map((to) => ({from, to, toExchange: true})),
    ]);
  assert.equal(labelledArcs(arcsOf([..."abc"], [..."wx"])).length, 9);
  assert.equal(labelledArcs(arcsOf([..."abc"], [..."wxyz"])).length, 3);
  assert.equal(labelledArcs(arcsOf([..."abcde"], [..."w"])).length, 0);
});

test("a short lapse is no change of master, and a node is down from when it was lost", () => {
  const role = (master, epoch) => ["role_changed", {master, epoch}];
  const events = [
    [0, role("a", 1)],
    [10, role("none", 1)],
    [11, role("a", 1)],
    [20, role("none", 1)],
    [40, role("a", 1)], // too long to leave out
    [50, ["node_changed", {from: "up", to: "suspect"}]],
    [51, role("none", 2)],
    [52, role("b", 2)],
    [55, ["node_changed", {from: "suspect", to: "down"}]],
  ].map(([seq, [kind, fields]]) => ({seq, kind, fields, subject: "a", at: new Date(seq * 1000).toISOString()}));
  assert.equal(
    latestChanges(events)
      .map(({seq, fields}) => `${seq} ${fields.master ?? fields.to}`)
      .join(),
    "52 b,51 none,50 down,40 a,20 none,0 a",
  );
  assert.deepEqual(
    [60_000, 700_000].map((now) => recentLapses(events, now).length),
    [1, 0],
  );
});

test("the pools' fills count once, whichever node is lost", () => {
  const nodes = [
    {self: true, orders: {pool_fills: 300, own_fills: 1}},
    {orders: {pool_fills: 300, own_fills: 2}},
    {orders: {pool_fills: null, own_fills: null}},
  ];
  assert.equal(fillCount({nodes}), 303);
});

test("latency is weighted by the answers of all nodes, and the budget is that of the busiest", () => {
  const node = (answers, us, used) => ({
    at_ms: [9000, 19_000],
    exchanges: [{name: "x", answers: [answers, 0], answers_us: [us, 0], budget_permille: [used, 0]}],
    refusals: [{at_ms: 19_000, reason: "no_funds", count: 1}],
  });
  assert.deepEqual(orderFlow([node(1, 9000, 100), node(3, 3000, 700)], 21_000), {
    seconds: [10, 20],
    latency: [{name: "x", values: [3000, null]}],
    budget: [{name: "x", values: [700, 0]}],
    refusals: [{name: "no funds", values: [0, 12]}],
  });
});

test("a position limit shows while nothing uses it", () => {
  assert.deepEqual(positionLimitUse({usage: [], limits: [{max_position: "500"}]}), {used: 0, limit: "500"});
  assert.equal(positionLimitUse({usage: [], limits: [{max_position: null}]}).limit, null);
});

test("positions without a full stop come first, and a closed one needs none", () => {
  const positions = [
    ["-10", "10", 100],
    ["0", "0", 100],
    ["-10", "9.99", 99],
    ["5", "0", 0],
  ].map(([size, stop, share]) => ({size, protected: stop, protected_percent: share}));
  assert.deepEqual(
    openPositions([{positions}]).map((each) => stopState(each).of),
    ["stop for 99 %", "no stop", "protected"],
  );
});

test("a risk that is not known is never shown as none", () => {
  assert.deepEqual(
    [null, "-0.001", "1234.5"].map((each) => signed(money(each, "USDT"))),
    ["–", "0.00", "+1,234.50"],
  );
  assert.deepEqual([rounded("48999.99999999"), rounded("123456", 4)], ["49,000", "123,456"]);
});

test("the curve of profit has only today and one currency, and a gap where nobody looked", () => {
  const samples = [
    [1000, "USD"],
    [3000, "USD"],
    [4000, "USDT"],
  ].map(([at, currency]) => ({at_ms: at, currency, profit: "1"}));
  const curve = profitCurve(samples, {currency: "USD", day_start_ms: 2000, profit: {day: "2"}}, 2_000_000);
  assert.deepEqual(
    curve.map(([, profit]) => profit),
    [1, null, 2],
  );
});

test("a trigger says on which side it fires", () => {
  const texts = ["stop_loss", "take_profit"].flatMap((trigger) =>
    ["sell", "buy"].map((side) => triggerText({side, trigger, trigger_by: "mark", trigger_price: "5"})),
  );
  assert.deepEqual(texts, ["mark ≤ 5", "mark ≥ 5", "mark ≥ 5", "mark ≤ 5"]);
});

test("an action with a rest, a warning or a doubt is not done", () => {
  const after = (body) => outcomeOf(flatten("all"), {body: {text: "all is flat", ...body}}, 0);
  assert.deepEqual(after({flat: true, left: [], warnings: []}), {state: "done", text: "All is flat", warnings: []});
  assert.equal(after({warnings: ["a node is not reached"]}).state, "incomplete");
  const left = [{size: "5", instrument: "X", pool: "p", why: "no mark"}];
  assert.deepEqual(after({flat: false, left}).warnings, ["5 X in p: no mark"]);
  assert.match(after({matched: 3, left: 1, complete: false, warnings: []}).text, /^1 order left/);
  assert.match(outcomeOf(cancelOrder({id: "a"}), {body: {outcome: "in_doubt"}}, 0).text, /may still trade/);
  const refused = {status: 401, body: {}, error: {message: "unknown token", hint: "send Authorization"}};
  assert.match(outcomeOf(flatten("all"), refused, 0).text, /^The login has ended/);
});

test("lapses that fill their list are counted as at least so many", () => {
  const events = Array.from({length: ROLE_CHANGES_READ}, (_, seq) => ({
    seq,
    kind: "role_changed",
    at: new Date(seq).toISOString(),
    fields: {master: seq % 2 ? "none" : "a", epoch: 1},
  }));
  assert.match(lapseSentence("a", events, 1000), /lapsed at least 249 times/);
  assert.match(lapseSentence("a", events.slice(0, 5), 1000), /lapsed 2 times/);
});

test("what all nodes tell is listed once, from a node that saw it, and a full list says where it ends", () => {
  const events = [
    ["restarted", "connection_lost", "9", true],
    ["a", "connection_lost", "1"],
    ["b", "connection_lost", "2"],
    ["a", "link_closed", "3"],
    ["b", "link_closed", "4"],
  ].map(([source, kind, at, replayed]) => ({source, kind, at, subject: "q-1", cause: "", fields: {replayed}}));
  assert.equal(
    withoutCopies(events)
      .map(({at}) => at)
      .join(),
    "4,3,1",
  );
  assert.equal(completeSince([events.slice(1, 3), events.slice(3), events.slice(0, 1)], 2), "3");
  assert.equal(completeSince([events], 6), undefined);
});

/** Events of the supervisor `top`, a millisecond apart, from lines of "KIND CHILD [STATE]". */
function supervisorEvents(strategy, ...lines) {
  return lines.map((line, seq) => {
    const [kind, child, state = kind === "started" ? "running" : "stopped"] = line.split(" ");
    const fields = {supervisor: "top", strategy, child, state, reason: "crashed"};
    return {
      seq,
      steady_ns: seq * 1e6,
      at: new Date(seq).toISOString(),
      kind: `child_${kind}`,
      subject: `top/${child}`,
      fields,
    };
  });
}

test("failures are one restart only where the strategy ties them, and a stop alone is none", () => {
  const outcomes = (...words) => restartsOf("n", supervisorEvents(...words)).map(outcomeText);
  const two = ["ended a", "ended b", "started a", "started b"];
  assert.deepEqual(outcomes("one_for_one", ...two), ["back in 2.0 ms", "back in 2.0 ms"]);
  assert.deepEqual(outcomes("one_for_all", ...two), ["2 actors back in 3.0 ms"]);
  assert.deepEqual(outcomes("one_for_all", ...two.slice(0, 3)), ["not back yet"]);
  assert.deepEqual(outcomes("one_for_one", "ended a", "deleted a gone"), ["removed"]);
  assert.deepEqual(outcomes("one_for_one", "stopped a", "deleted a gone", "started a", "stopped b"), []);
  assert.deepEqual(outcomes("one_for_one", "start_failed a running"), []);
});

test("a restart plays step by step and fades, and an old one plays only on request", () => {
  const restarts = restartsOf("n", supervisorEvents("rest_for_one", "ended a", "stopped b", "started a", "started b"));
  const shown = (playback, now, pinned) =>
    [...playback.frame(restarts, now, pinned).marks.values()].map(({part, isDown}) => (isDown ? part : "up")).join();
  const [live, late] = [new Playback(), new Playback()];
  live.update(restarts, 0, 900);
  assert.deepEqual(
    [0, 500, 1000, 9000, 11_000].map((now) => shown(live, now)),
    ["failed", "failed,stopped", "up,stopped", "up,up", ""],
  );
  late.update(restarts, 0, 60_000);
  assert.equal(shown(late, 0), "");
  late.replay(restarts[0], 0);
  assert.deepEqual(
    [0, 60_000].map((now) => shown(late, now, restarts[0])),
    ["failed", "up,up"],
  );
});

test("the history is asked for today unless times are given, and a day as an end includes itself", () => {
  const path = (given) => historyRequest("fills", (name) => given[name] ?? "", Date.UTC(2027, 0, 4, 9)).path;
  assert.match(path({}), new RegExp(`from_ms=${Date.UTC(2027, 0, 4)}&to_ms=&`));
  assert.match(path({to: "2027-01-02"}), new RegExp(`from_ms=0&to_ms=${Date.UTC(2027, 0, 3)}&`));
  assert.match(path({from: "2027-01-02 09:30", key: "a&b"}), new RegExp(`=${Date.UTC(2027, 0, 2, 9, 30)}&.*key=a%26b`));
  assert.match(path({from: "2027-01-02T09:30:00+09:00"}), new RegExp(`from_ms=${Date.UTC(2027, 0, 2, 0, 30)}&`));
  assert.match(
    path({from: "Yesterday", to: "08:30:00.250"}),
    new RegExp(`=${Date.UTC(2027, 0, 3)}&to_ms=${Date.UTC(2027, 0, 4, 8, 30, 0, 250)}&`),
  );
  assert.equal(path({from: "2027-02-30"}), undefined);
  assert.match(gapSentence({from_ms: 0, to_ms: Date.UTC(2027, 0, 2), reason: "expired"}), /before 2027-01-02 00:00:00/);
});
