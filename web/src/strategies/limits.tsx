// The limits of a key or a pool, and how much of them is used.
import type {VNode} from "preact";
import type {Limited, Limits, Usage} from "../api/types";
import {count, UNKNOWN} from "../format";
import {type Column, DataTable} from "../parts/data_table";
import {scopeName, toneOfUse} from "./rules";

function UseBar({usage: {used_percent: used, max_position: limit}}: {usage: Usage}): VNode {
  if (used === null) return <span class="muted">no limit</span>;
  return (
    <span class={`use ${toneOfUse(used) ?? ""}`}>
      <span class="bar" aria-hidden="true">
        <i style={{width: `${Math.min(100, used)}%`}} />
      </span>
      <span>
        <b>{count(used)} %</b> <span class="muted">of {limit}</span>
      </span>
    </span>
  );
}

function LimitTable({scope, limits}: {scope: string; limits: Limits[]}): VNode {
  const general = limits.find(({instrument}) => instrument === null);
  // An instrument has the general limit unless it has its own, and a zero lifts that.
  const column = (name: string, field: Exclude<keyof Limits, "instrument">, unit = ""): Column<Limits> => ({
    name,
    kind: "number",
    cell: (row) => {
      const limit = row[field] ?? general?.[field];
      return !limit ? UNKNOWN : limit === "0" ? "off" : limit + unit;
    },
  });
  return (
    <DataTable
      label={`Limits of ${scopeName(scope)}`}
      rows={limits}
      rowKey={({instrument}) => instrument ?? ""}
      empty=""
      columns={[
        {name: "Limits for", cell: ({instrument}) => instrument ?? "any instrument"},
        column("Amount", "max_amount"),
        column("Value", "max_value"),
        column("Collar", "collar_percent", " %"),
        column("Position", "max_position"),
      ]}
    />
  );
}

export function LimitsAndUse({scope, of: {limits, usage, max_rate: rate}}: {scope: string; of: Limited}): VNode {
  return (
    <div class="columns limits">
      <div>
        <DataTable
          label={`Use of ${scopeName(scope)}`}
          rows={usage}
          rowKey={({instrument, pool}) => `${instrument} ${pool ?? ""}`}
          empty="No position, and no open order."
          columns={[
            {name: "Instrument", cell: (row) => row.instrument},
            {name: "Pool", cell: (row) => row.pool ?? ""},
            {
              name: "Position",
              kind: "number",
              cell: (row) => (row.certain === false ? `${row.position} (uncertain)` : row.position),
            },
            {name: "Buying", kind: "number", cell: (row) => row.buying},
            {name: "Selling", kind: "number", cell: (row) => row.selling},
            {name: "At worst", kind: "number", cell: (row) => row.at_worst},
            {name: "Position limit used", cell: (row) => <UseBar usage={row} />},
          ]}
        />
      </div>
      <div>
        {limits.length > 0 && <LimitTable scope={scope} limits={limits} />}
        {rate !== null && <p class="rate">At most {count(rate)} orders and edits a second.</p>}
        {limits.length === 0 && rate === null && (
          <p class="empty">
            No limits of its own. <code>cafctl limit set --{scopeName(scope)}</code> sets them.
          </p>
        )}
      </div>
    </div>
  );
}
