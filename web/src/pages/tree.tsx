import type {VNode} from "preact";
import {useState} from "preact/hooks";
import {killActor, restartActor} from "../actions/catalogue";
import {ActionButton} from "../actions/dialog";
import {stream} from "../api/stream";
import type {Dashboard, TreeDetail, TreeRow} from "../api/types";
import {memberNames, queryOf, useView} from "../api/views";
import {age, count, span, time, UNKNOWN, words} from "../format";
import {State} from "../parts/badges";
import {Facts, named, Pager, Panel, Search, Select} from "../parts/controls";
import {DataTable, Problems} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {toneOfEvent} from "./event_text";

const stateOf = (row: TreeRow): string => (row.gave_up ? "gave_up" : row.state);
const lastExit = ({last_end: end}: TreeRow): string => end?.text ?? "";

function strategy(row: TreeRow): string {
  return row.type === "supervisor"
    ? `${row.strategy} · ${row.restarts_in_window} of ${row.restarts_allowed} in ${age(row.window_ms ?? 0)}`
    : "";
}

function backOff(row: TreeRow): string {
  const circuit = row.circuit === "closed" ? "" : `circuit ${words(row.circuit)}`;
  return [row.restart_in_ms !== undefined && `restarts in ${span(row.restart_in_ms)}`, circuit, row.fault]
    .filter(Boolean)
    .join(", ");
}

function ActorPanel({node, path}: {node: string; path: string}): VNode {
  const actor = useView<never, TreeDetail>({view: "actor", node, query: {path, events: "20"}});
  const row = actor.head?.row;
  return (
    <Panel title={path.slice(path.lastIndexOf("/") + 1)} closes={{select: ""}}>
      <p class="muted">
        <code>{path}</code>
      </p>
      <Problems sources={[actor]} />
      {row && (
        <>
          <p class="standing">
            <State of={stateOf(row)} />
            <span class="muted">
              {row.type} on {node}
            </span>
          </p>
          <div class="buttons leading">
            {path.includes("/") && <ActionButton label="Restart" action={restartActor(node, path)} />}
            <ActionButton label="Kill" action={killActor(node, path)} />
            {row.type === "supervisor" && (
              <a class="button" href={linkHere({path, after: ""})}>
                Show only this
              </a>
            )}
          </div>
          <Facts
            of={[
              ["Restarts", count(row.restarts)],
              ["Mailbox", count(row.mailbox)],
              ["Back-off", backOff(row) || UNKNOWN],
            ]}
          />
          <h3>Last exit</h3>
          <p>{row.last_end ? row.last_end.text : "It has never ended."}</p>
          <h3>History</h3>
          <ol class="timeline">
            {[...(actor.head?.events ?? [])].reverse().map((event) => (
              <li key={event.seq} class={`tone-${toneOfEvent(event)}`}>
                <time>{time(event.at, stream.now)}</time>
                {words(event.kind)}
                {event.cause && `: ${event.cause}`}
              </li>
            ))}
          </ol>
        </>
      )}
    </Panel>
  );
}

export function TreePage({dashboard}: {dashboard: Dashboard}): VNode {
  const [node, selected] = [parameter("node", dashboard.cluster.node), parameter("select")];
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
          {isNamedInFull ? path : path.slice(path.lastIndexOf("/") + 1)}
        </a>
      </span>
    );
  };
  return (
    <div class="split">
      <section class="card" aria-label="Supervision tree">
        <div class="filters">
          <Select
            name="node"
            label="Node"
            value={node}
            choices={named(memberNames(dashboard))}
            resets={{select: "", path: ""}}
          />
          <Search name="path" label="Below" hint="cluster/pools" />
          <Select
            name="show"
            label="Show"
            choices={[
              ["", "all"],
              ["troubled", "restarted or not running"],
            ]}
          />
        </div>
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
            {name: "Back-off", cell: backOff},
            {name: "Last exit", kind: "text", cell: lastExit},
          ]}
        />
        <Pager sources={[tree]} />
      </section>
      {selected && <ActorPanel node={node} path={selected} />}
    </div>
  );
}
