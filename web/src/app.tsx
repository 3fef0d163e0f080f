import type {VNode} from "preact";
import {ActionDialog} from "./actions/dialog";
import {stream} from "./api/stream";
import type {Dashboard} from "./api/types";
import {currentDashboard} from "./api/views";
import {age, time} from "./format";
import {MapPage} from "./map/page";
import {ChaosPage} from "./pages/chaos";
import {ConfigPage} from "./pages/config";
import {EventsPage} from "./pages/events";
import {FailoversPage} from "./pages/failovers";
import {FillsPage} from "./pages/fills";
import {HistoryPage} from "./pages/history";
import {OrdersPage} from "./pages/orders";
import {PoolsPage} from "./pages/pools";
import {Access, LoginEndBanner, LoginForm} from "./parts/access";
import {Verdict} from "./parts/verdict";
import {RiskPage} from "./risk/page";
import {linkTo, page} from "./route";
import {HaltBanner, HaltButton, type StrategiesView, useStrategies} from "./strategies/halts";
import {StrategiesPage} from "./strategies/page";
import {ALL, haltSentence} from "./strategies/rules";
import {TreePage} from "./supervision/page";
import {chooseTheme, theme} from "./theme";

const PAGES: {name: string; label: string; View: (props: {dashboard: Dashboard}) => VNode}[] = [
  {name: "map", label: "Map", View: MapPage},
  {name: "tree", label: "Supervision", View: TreePage},
  {name: "pools", label: "Connections", View: PoolsPage},
  {name: "risk", label: "Risk", View: RiskPage},
  {name: "strategies", label: "Strategies", View: StrategiesPage},
  {name: "orders", label: "Orders", View: OrdersPage},
  {name: "fills", label: "Fills", View: FillsPage},
  {name: "history", label: "History", View: HistoryPage},
  {name: "events", label: "Events", View: EventsPage},
  {name: "failovers", label: "Failovers", View: FailoversPage},
  {name: "chaos", label: "Chaos", View: ChaosPage},
  {name: "config", label: "Configuration", View: ConfigPage},
];

interface FrameProps {
  dashboard?: Dashboard;
  strategies: StrategiesView;
}

function Header({dashboard, strategies}: FrameProps): VNode {
  const other = theme() === "dark" ? "light" : "dark";
  return (
    <header class="top">
      <button class="button skip" onClick={() => document.querySelector("main")?.focus()}>
        Skip to the view
      </button>
      <a class="brand" href={linkTo("map")}>
        <img src="/ui/icon.svg" alt="" width="26" height="26" />
        <span>caf-node</span>
      </a>
      {dashboard && <Verdict dashboard={dashboard} />}
      <nav aria-label="Views">
        {PAGES.map(({name, label}) => (
          <a key={name} href={linkTo(name)} aria-current={name === page() ? "page" : undefined}>
            {label}
          </a>
        ))}
      </nav>
      <div class="tools">
        {dashboard && (
          <span class="clock">
            via {dashboard.cluster.node}
            <br />
            {time(stream.now, stream.now, "s")} UTC
          </span>
        )}
        <HaltButton scope={ALL} halts={strategies.halts} label="Halt all" />
        {dashboard && <Access />}
        <button
          class="button"
          aria-label={`Switch to the ${other} theme`}
          title={`Switch to the ${other} theme`}
          onClick={() => {
            chooseTheme(other);
            stream.onChange();
          }}
        >
          <svg viewBox="-8 -8 16 16" aria-hidden="true">
            <circle r="6.5" fill="none" stroke="currentColor" stroke-width="1.5" />
            <path d="M0-6.5a6.5 6.5 0 0 1 0 13z" fill="currentColor" />
          </svg>
        </button>
      </div>
    </header>
  );
}

function Banners({dashboard, strategies}: FrameProps): VNode {
  const silence = performance.now() - stream.newsAt;
  const isStale = !stream.isLive && !stream.needsToken && silence > (dashboard ? 1000 : 3000);
  return (
    <section class="banners" aria-label="Notices">
      {isStale && (
        <p class="banner stale-banner">
          <b role="alert">No news from {dashboard?.cluster.node ?? "the node"}.</b>
          {dashboard && ` What you see is ${age(silence)} old.`} Reconnecting…
        </p>
      )}
      {dashboard && <HaltBanner view={strategies} />}
      {dashboard && <LoginEndBanner />}
      {stream.notice && (
        <p class="banner">
          <span role="alert">{stream.notice}</span>
          <button
            class="button"
            onClick={() => {
              stream.notice = undefined;
              stream.onChange();
            }}
          >
            Dismiss
          </button>
        </p>
      )}
    </section>
  );
}

export function App(): VNode {
  const dashboard = stream.needsToken ? undefined : currentDashboard();
  const shown = PAGES.find(({name}) => name === page());
  const strategies = useStrategies();
  const [halt] = strategies.halts;
  const warning = !dashboard ? "" : !stream.isLive ? "(no news) " : halt ? `(${haltSentence(halt)}) ` : "";
  document.title = `${warning}${shown?.label ?? "Not found"} · caf-node`;
  return (
    <>
      <Header dashboard={dashboard} strategies={strategies} />
      <Banners dashboard={dashboard} strategies={strategies} />
      <main tabIndex={-1} class={`${shown?.name ?? "no"}-page${dashboard && !stream.isLive ? " stale" : ""}`}>
        <h1 class="hidden">{shown?.label ?? "Not found"}</h1>
        {stream.needsToken ? (
          <section class="card login">
            <h2>This node needs a login</h2>
            <LoginForm />
          </section>
        ) : !dashboard ? (
          <p class="empty">Connecting…</p>
        ) : shown ? (
          <shown.View dashboard={dashboard} />
        ) : (
          <p class="empty">There is no such view. Choose one above.</p>
        )}
      </main>
      <ActionDialog />
    </>
  );
}
