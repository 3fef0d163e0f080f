import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {stream} from "../api/stream";
import type {TreeRow} from "../api/types";
import {queryOf, useView} from "../api/views";
import {age, count} from "../format";
import {State} from "../parts/badges";
import {Pager} from "../parts/controls";
import {DataTable} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {budgetText, nameOf, obstacles, stateOf} from "./tree";

const lastExit = ({last_end: end}: TreeRow): string => end?.text ?? "";
const strategy = (row: TreeRow): string => (row.type === "supervisor" ? `${row.strategy} · ${budgetText(row)}` : "");

/** Every actor of a node, in pages. */
export function TreeTable({node}: {node: string}): VNode {
  const selected = parameter("select");
  const tree = useView<TreeRow>({
    view: "tree",
    node,
    query: queryOf({path: parameter("path"), after: parameter("after"), limit: "150"}),
  });
  const isFiltered = parameter("show") === "troubled";
  const [folded, setFolded] = useState<string[]>([]);
  const rows = tree.rows.filter((row) =>
    isFiltered
      ? stateOf(row) !== "running" || row.restarts > 0
      : !folded.some((above) => row.path.startsWith(`${above}/`)),
  );
  const depth = (path: string): number => path.split("/").length;
  const top = Math.min(...rows.map(({path}) => depth(path)));
  const actor = ({path, type}: TreeRow): VNode => {
    const isFolded = folded.includes(path);
    const fold = (): void => setFolded(isFolded ? folded.filter((each) => each !== path) : [...folded, path]);
    const isNamedInFull = isFiltered || depth(path) === top || path === rows[0]?.path;
    return (
      <span class={`actor ${type}`} style={{marginLeft: `${isFiltered ? 0 : (depth(path) - top) * 16}px`}}>
        {type === "supervisor" && !isFiltered && (
          <button aria-expanded={!isFolded} aria-label={`Children of ${path}`} onClick={fold}>
            {isFolded ? "▸" : "▾"}
          </button>
        )}
        <a href={linkHere({select: path})} title={path}>
          {isNamedInFull ? path : nameOf(path)}
        </a>
      </span>
    );
  };
  return (
    <>
      <DataTable
        label="Actors"
        rows={rows}
        sources={[tree]}
        rowKey={({path}) => path}
        rowClass={({path}) => (path === selected ? "selected" : undefined)}
        empty="All actors on this page run, and none has restarted."
        columns={[
          {name: "Actor", cell: actor},
          {name: "State", cell: (row) => <State of={stateOf(row)} />},
          {name: "For", kind: "number", cell: (row) => age(stream.now - Date.parse(row.since))},
          {name: "Restarts", kind: "number", cell: (row) => count(row.restarts)},
          {name: "Strategy", cell: (row) => <span class="muted">{strategy(row)}</span>},
          {name: "Back-off", cell: obstacles},
          {name: "Last exit", kind: "text", cell: lastExit},
        ]}
      />
      <Pager sources={[tree]} />
    </>
  );
}
