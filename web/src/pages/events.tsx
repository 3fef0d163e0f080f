import type {VNode} from "preact";
import {useLayoutEffect, useState} from "preact/hooks";
import {stream} from "../api/stream";
import type {Table} from "../api/subscription";
import type {Dashboard, EventKindList, NodeEvent} from "../api/types";
import {memberNames, queryOf, useView, useViews} from "../api/views";
import {time, words} from "../format";
import {State} from "../parts/badges";
import {named, Search, Select} from "../parts/controls";
import {DataTable, merged} from "../parts/data_table";
import {roleChangesOf} from "../parts/verdict";
import {linkHere, parameter} from "../route";
import {completeSince, type ListedEvent, withoutCopies} from "./event_list";
import {causeOf, isAboutRules, subjectOf, toneOfEvent} from "./event_text";
import {lapseSentence, recentLapses, withoutLapses} from "./lapses";

const ROUTINE =
  /^((order|phase)_changed|fill_seen|reconciled|egress_rotated|child_(add|start[ei]|ready|stop|delet)|supervisor_st)/;
const SUPERVISOR_FIELDS = ["supervisor", "strategy", "children", "window_ms", "restarts_allowed", "child", "type"];

interface EventList {
  rows: ListedEvent[];
  sources: Table<NodeEvent>[];
  since?: string; // earlier events may be missing
}

function fieldsText(event: NodeEvent): string {
  const {fields} = event;
  return Object.entries(fields)
    .filter(([name]) => !("supervisor" in fields && SUPERVISOR_FIELDS.includes(name)))
    .filter(([name]) => !(isAboutRules(event) && name === "orders_cancelled"))
    .map(([name, value]) => `${name}=${value}`)
    .join(" ");
}

function searchedText(row: ListedEvent): string {
  return `${row.source} ${row.kind} ${words(row.kind)} ${subjectOf(row)} ${causeOf(row)} ${fieldsText(row)}`;
}

/** The usual list reads changes of role apart, so that the lapses among them push no other event out. */
function useEvents(dashboard: Dashboard, kinds: string[]): EventList {
  const [node, kind, text] = [parameter("node"), parameter("kind"), parameter("text").toLowerCase()];
  const usual = kinds.filter((each) => !ROUTINE.test(each) && each !== "role_changed");
  const wanted = kind === "all" ? "" : kind || usual.join();
  const names = kinds.length === 0 ? [] : node ? [node] : memberNames(dashboard);
  const limit = names.length > 5 ? 60 : 200;
  const sources = useViews<NodeEvent>(
    names.map((each) => ({view: "events", node: each, query: queryOf({kind: wanted, limit: String(limit)})})),
  );
  const roles = useViews<NodeEvent>(kind ? [] : names.map(roleChangesOf));
  const events = merged([...sources, ...roles.map((each) => ({...each, rows: withoutLapses(each.rows)}))]);
  return {
    rows: withoutCopies(events.filter((row) => !text || searchedText(row).toLowerCase().includes(text))),
    sources,
    since: completeSince(
      sources.map(({rows}) => rows),
      limit,
    ),
  };
}

/** Stands for the rows that the usual list leaves out. */
function Lapses({nodes}: {nodes: string[]}): VNode | null {
  const [worst] = useViews<NodeEvent>(nodes.map(roleChangesOf))
    .map(({node, rows}) => ({node, rows, lapses: recentLapses(rows, stream.now)}))
    .sort((a, b) => b.lapses.length - a.lapses.length);
  if (!worst?.lapses.length) return null;
  return (
    <p class="problem">
      {lapseSentence(worst.node, worst.rows, stream.now)} <a href={linkHere({kind: "role_changed"})}>Show each lapse</a>
    </p>
  );
}

export function EventsPage({dashboard}: {dashboard: Dashboard}): VNode {
  const listed = useView<never, EventKindList>({view: "event_kinds"});
  const kinds = listed.head?.kinds ?? [];
  const {rows, sources, since} = useEvents(dashboard, kinds);
  const [paused, setPaused] = useState<{rows: ListedEvent[]; at: number}>();
  useLayoutEffect(() => setPaused(undefined), [location.hash]);
  return (
    <section class="card" aria-label="Events">
      <div class="filters">
        <Select name="node" label="Node" choices={[["", "all"], ...named(memberNames(dashboard))]} />
        <Select name="kind" label="Kind" choices={[["", "all but routine"], ["all", "all"], ...named(kinds)]} />
        <Search name="text" label="Contains" hint="quotes-1" />
        <button class="button" onClick={() => setPaused(paused ? undefined : {rows, at: stream.now})}>
          {paused ? "Continue" : "Pause"}
        </button>
      </div>
      {!parameter("kind") && <Lapses nodes={parameter("node") ? [parameter("node")] : memberNames(dashboard)} />}
      {paused && <p class="problem">Paused at {time(paused.at, stream.now, "s")}: later events are not shown.</p>}
      {since && (
        <p class="muted">
          Events before {time(since, stream.now, "s")} UTC may be missing. Choose a kind to see further back.
        </p>
      )}
      <DataTable
        label="Events"
        rows={paused?.rows ?? rows}
        sources={[listed, ...sources]}
        rowKey={(row) => `${row.source}/${row.seq}`}
        empty="None of the nodes' latest events matches."
        columns={[
          {name: "Time, UTC", kind: "code", cell: (row) => time(row.at, stream.now)},
          {name: "Node", cell: (row) => row.source},
          {name: "Kind", cell: (row) => <State of={row.kind} tone={toneOfEvent(row)} />},
          {name: "Subject", cell: subjectOf},
          {
            name: "Details",
            kind: "text",
            cell: (row) => (
              <>
                {causeOf(row)} <code class="muted">{fieldsText(row)}</code>
              </>
            ),
          },
        ]}
      />
    </section>
  );
}
