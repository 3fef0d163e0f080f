import type {VNode} from "preact";
import type {Dashboard} from "../api/types";
import {Tabs} from "../parts/controls";
import {parameter} from "../route";
import {Chart} from "./chart";
import {ExchangePanel, LinkPanel} from "./link_panels";
import {NodePanel} from "./node_panel";
import {Figures, Overview} from "./overview";
import {exchangeKey, nodeKey} from "./scene";
import {Tables} from "./tables";

function Side({dashboard, selected}: {dashboard: Dashboard; selected: string}): VNode {
  const node = dashboard.nodes.find(({name}) => nodeKey(name) === selected);
  if (node) return <NodePanel node={node} dashboard={dashboard} />;
  const exchange = dashboard.exchanges.find(({name}) => exchangeKey(name) === selected);
  if (exchange) return <ExchangePanel exchange={exchange} />;
  const [one, other] = (/^link:(.*)\+(.*)$/.exec(selected)?.slice(1) ?? []).map((end) =>
    dashboard.nodes.find(({name}) => name === end),
  );
  return one && other ? <LinkPanel one={one} other={other} /> : <Overview dashboard={dashboard} />;
}

export function MapPage({dashboard}: {dashboard: Dashboard}): VNode {
  const [mode, selected] = [parameter("mode"), parameter("select")];
  return (
    <>
      <Figures dashboard={dashboard} />
      <section class="card stage" aria-label="Network">
        <Tabs
          name="mode"
          label="Presentation"
          choices={[
            ["", "Map"],
            ["globe", "Globe"],
            ["table", "Table"],
          ]}
        />
        {mode === "table" ? (
          <Tables dashboard={dashboard} selected={selected} />
        ) : (
          <Chart key={mode} dashboard={dashboard} isGlobe={mode === "globe"} selected={selected} />
        )}
      </section>
      <Side dashboard={dashboard} selected={selected} />
    </>
  );
}
