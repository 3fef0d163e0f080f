import type {VNode} from "preact";
import {useMemo} from "preact/hooks";
import {ActionButton} from "../actions/dialog";
import {flatten} from "../actions/trading";
import {stream} from "../api/stream";
import type {AccountOverview, Accounts, Dashboard, History} from "../api/types";
import {memberNames, queryOf, useView, useViews} from "../api/views";
import {count, latency, money, percent, time, UNKNOWN} from "../format";
import {Problem, Problems} from "../parts/data_table";
import {Figure} from "../parts/figure";
import {LinePlot} from "../parts/plot";
import {useStrategies} from "../strategies/halts";
import {ALL, toneOfUse} from "../strategies/rules";
import {fullestUsage, hasStop, highest, marginedBalances, openPositions, profitCurve, toneOfMargin} from "./figures";
import {orderFlow} from "./order_flow";
import {OutsidePositions, outsidePositions} from "./outside";
import {Exposure, Gain, Holders, Margin, Positions} from "./tables";

const MISSING_SHOWN = 4;
const WARNINGS_SHOWN = 8;

function Figures({accounts}: {accounts: AccountOverview}): VNode {
  const {currency, profit, keys, pools} = accounts;
  const {head} = useStrategies();
  const positions = openPositions(pools);
  const unprotected = positions.filter((each) => !hasStop(each)).length;
  // A revoked key that holds nothing cannot come nearer to any limit.
  const isRevoked = (name: string): boolean => head?.keys.some((key) => key.name === name && key.revoked) ?? false;
  const keysAtRisk = keys.filter((key) => !isRevoked(key.name) || openPositions([key]).length > 0);
  const outside = outsidePositions(accounts).length;
  const andOutside = outside > 0 ? `+ ${count(outside)} outside` : "";
  const limit = highest([
    ...[...keysAtRisk, ...pools].map((each) => each.loss_percent),
    ...[...(head?.keys ?? []), ...(head?.pools ?? [])].map((each) => fullestUsage(each)?.used_percent),
  ]);
  const margin = highest(accounts.accounts.flatMap(marginedBalances).map((each) => each.margin_permille));
  const lacksLoss = [...keysAtRisk, ...pools].some((each) => each.loss_limit && each.loss === null);
  const lacksMargin = accounts.accounts.some((each) => each.trouble || !each.read_ms);
  return (
    <div class="figures-row">
      <Figure label={`Profit today, ${currency}`}>
        <Gain of={profit.day} currency={currency} />
      </Figure>
      <Figure label={`Open profit, ${currency}`}>
        <Gain of={profit.open} currency={currency} />
      </Figure>
      <Figure label={`Exposure, ${currency}`} tone={outside > 0 && "warn"} note={andOutside}>
        {money(accounts.exposure_value, currency)}
      </Figure>
      <Figure
        label="Without a stop"
        tone={unprotected + outside > 0 && "warn"}
        note={`of ${count(positions.length)} ${andOutside}`}
      >
        {count(unprotected)}
      </Figure>
      <Figure label="Fullest limit" tone={toneOfUse(limit ?? 0)} note={lacksLoss && "known"}>
        {limit === null ? UNKNOWN : `${limit} %`}
      </Figure>
      <Figure label="Highest margin" tone={toneOfMargin(margin)} note={margin !== null && lacksMargin && "known"}>
        {percent(margin)}
      </Figure>
    </div>
  );
}

function ProfitPlot({accounts, samples}: {accounts: Accounts; samples: History[]}): VNode {
  const points = profitCurve(
    samples.flatMap((each) => each.day_profit ?? []),
    accounts,
    stream.now - (stream.now % 1000),
  );
  const recordedFrom = time(1000 * (points[0]?.[0] ?? 0), stream.now, "s");
  return (
    <LinePlot
      key={accounts.currency}
      label="Profit over the day"
      note={`in ${accounts.currency}, recorded since ${recordedFrom} UTC`}
      seconds={points.map(([second]) => second)}
      lines={[{name: "all pools", values: points.map(([, profit]) => profit)}]}
      format={(value) => money(value, accounts.currency)}
      topMin={0.05}
      empty="The curve begins with the first trade. A node without a state folder records it only while it is watched."
    />
  );
}

/** `unknown` stands in for the plots' own words until every node has given its samples. */
function OrderPlots({samples, unknown}: {samples: History[]; unknown?: string}): VNode {
  const latest = samples.map(({at_ms: times}) => times.at(-1));
  const {seconds, ...lines} = useMemo(() => orderFlow(samples, highest(latest) ?? 0), [latest.join()]);
  return (
    <div class="columns thirds">
      <LinePlot
        label="Order latency"
        note="mean, to the exchange's answer"
        seconds={seconds}
        lines={lines.latency}
        format={latency}
        topMin={1000}
        empty={unknown ?? "No order was sent in the last minutes."}
      />
      <LinePlot
        label="Refusals"
        note="per minute"
        seconds={seconds}
        lines={lines.refusals}
        format={count}
        topMin={10}
        empty={unknown ?? "Nothing was refused in the last minutes."}
      />
      <LinePlot
        label="Rate budget"
        note="used, on the busiest node"
        seconds={seconds}
        lines={lines.budget}
        format={percent}
        topMin={1000}
        empty={unknown ?? "There are no samples yet."}
      />
    </div>
  );
}

export function RiskPage({dashboard}: {dashboard: Dashboard}): VNode {
  const view = useView<never, AccountOverview>({view: "accounts"});
  const histories = useViews<never, History>(
    memberNames(dashboard).map((node) => ({
      view: "history",
      node,
      query: queryOf({sample_profit: node === dashboard.cluster.node ? "1" : ""}),
    })),
  );
  const samples = histories.flatMap(({head}) => head ?? []);
  const accounts = view.head;
  const warnings = accounts?.warnings ?? [];
  const isLoading = histories.some(({head, error}) => !head && !error);
  const unknown = isLoading ? "Loading…" : samples.length < histories.length ? "Not known for all nodes." : undefined;
  const missing = accounts?.loading ? [] : (accounts?.missing ?? []);
  const more = missing.length > MISSING_SHOWN ? `; and ${missing.length - MISSING_SHOWN} more` : "";
  return (
    <>
      {accounts ? (
        <>
          <Figures accounts={accounts} />
          {warnings.slice(0, WARNINGS_SHOWN).map((text) => (
            <Problem key={text} text={text} />
          ))}
          {warnings.length > WARNINGS_SHOWN && (
            <Problem text={`And ${warnings.length - WARNINGS_SHOWN} more: \`cafctl account show\` lists all.`} />
          )}
          {missing.length > 0 && (
            <Problem
              text={`Some figures are not known. Missing: ${missing.slice(0, MISSING_SHOWN).join("; ")}${more}.`}
            />
          )}
          <OutsidePositions accounts={accounts} />
          <div class="columns even">
            <Exposure accounts={accounts} />
            <ProfitPlot accounts={accounts} samples={samples} />
          </div>
          <Positions accounts={accounts} />
          <Holders accounts={accounts} />
        </>
      ) : (
        <div class="card">
          {view.error ? <Problems sources={[view]} /> : <p class="empty">Loading…</p>}
          <ActionButton label="Flatten all" action={flatten(ALL)} />
        </div>
      )}
      <Problems sources={histories} />
      <OrderPlots samples={samples} unknown={unknown} />
      {accounts && <Margin accounts={accounts} />}
    </>
  );
}
