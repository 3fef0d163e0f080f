// The limits of a key or a pool, and how much of them is used.
import type {VNode} from "preact";
import type {Limited, Limits} from "../api/types";
import {count, UNKNOWN} from "../format";
import {type Column, DataTable} from "../parts/data_table";
import {scopeName, toneOfUse} from "./rules";

/** `used` is in percent. */
export function UseBar({used, limit}: {used: number | null; limit: string | null}): VNode {
  if (limit === null) return <span class="muted">no limit</span>;
  if (used === null) return <span class="warn">unknown, of {limit}</span>;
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

type LimitField = "max_amount" | "max_value" | "collar_percent" | "max_position";

function LimitTable({scope, limits}: {scope: string; limits: Limits[]}): VNode {
  const general = limits.find(({instrument}) => instrument === null);
  // An instrument has the general limit unless it has its own, and a zero lifts that.
  const column = (name: string, field: LimitField, unitOf: (row: Limits) => string | undefined): Column<Limits> => ({
    name,
    kind: "number",
    cell: (row) => {
      const source = row[field] === null && general ? general : row;
      const limit = source[field];
      return !limit ? UNKNOWN : limit === "0" ? "off" : `${limit} ${unitOf(source) ?? ""}`.trim();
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
        column("Amount", "max_amount", (row) => row.amount_unit),
        column("Value", "max_value", (row) => row.value_unit),
        column("Collar", "collar_percent", () => "%"),
        column("Position", "max_position", (row) => row.position_unit),
      ]}
    />
  );
}

export function LimitsAndUse({
  scope,
  of: {limits, usage, max_rate: rate, loss_limit: loss},
}: {
  scope: string;
  of: Limited;
}): VNode {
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
            {name: "Position limit used", cell: (row) => <UseBar used={row.used_percent} limit={row.max_position} />},
          ]}
        />
      </div>
      <div>
        {limits.length > 0 && <LimitTable scope={scope} limits={limits} />}
        {rate !== null && <p class="rate">At most {count(rate)} orders and edits a second.</p>}
        {loss && (
          <p class="rate">
            After a loss of {loss.max_loss} {loss.currency} in a day it is{" "}
            {loss.flatten_percent ? "flattened" : "reduce-only"}.
          </p>
        )}
        {limits.length === 0 && rate === null && !loss && (
          <p class="empty">
            No limits of its own. <code>cafctl limit set --{scopeName(scope)}</code> sets them.
          </p>
        )}
      </div>
    </div>
  );
}
