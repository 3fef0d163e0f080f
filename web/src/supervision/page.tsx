import type {VNode} from "preact";
import {useEffect, useMemo, useRef} from "preact/hooks";
import {stream} from "../api/stream";
import type {ViewRequest} from "../api/subscription";
import type {Dashboard, NodeEvent} from "../api/types";
import {memberNames, queryOf, useView, useViews} from "../api/views";
import {count} from "../format";
import {Search, Select, Tabs} from "../parts/controls";
import {Problem, Problems} from "../parts/data_table";
import {linkHere, parameter} from "../route";
import {ActorPanel} from "./actor_panel";
import {NodeCard, type Outline} from "./node_card";
import {Legend, Picture} from "./picture";
import {type Frame, Playback} from "./playback";
import {RestartList} from "./restart_list";
import {causeText, outcomeText, RESTART_KINDS, restartsOf} from "./restarts";
import {TreeTable} from "./table";
import {nameOf} from "./tree";

const FRAME_MS = 200;

function outlineOf(node: string, filters: Record<string, string> = {}): ViewRequest {
  return {view: "tree_outline", node, query: queryOf({siblings: filters.path ? "50" : "12", limit: "350", ...filters})};
}

/** The last outline stays while that of another selection loads, so that the picture keeps its place and the focus. */
function useOutline(node: string, keep: string): Outline {
  const path = parameter("path").replace(/^\/+|\/+$/g, "");
  const troubled = parameter("show") === "troubled" ? "true" : "";
  const outline: Outline = useView(outlineOf(node, {path, match: parameter("find"), troubled, keep}));
  const last = useRef(outline);
  if (outline.head || outline.error || last.current.node !== node) last.current = outline;
  return last.current;
}

function Caption({frame: {restart}}: {frame: Frame}): VNode {
  return (
    <p class="tree-caption">
      {restart ? (
        <>
          <b>Slow motion</b>
          <span>
            {nameOf(restart.origin.subject)}: {causeText(restart)}, {outcomeText(restart)}
          </span>
          {parameter("restart") && <a href={linkHere({restart: ""})}>Back to live</a>}
        </>
      ) : (
        <span class="muted">Select an actor for its settings, or a restart to play it again.</span>
      )}
      {parameter("path") && <a href={linkHere({path: ""})}>Whole tree</a>}
    </p>
  );
}

function LivePicture({node, frame, keep}: {node: string; frame: Frame; keep: string}): VNode {
  const outline = useOutline(node, keep);
  const {head, rows, error} = outline;
  const isDrawn = rows.some(({path}) => path === keep);
  useEffect(() => {
    if (isDrawn && parameter("restart"))
      document.querySelector(`[data-path="${CSS.escape(keep)}"]`)?.scrollIntoView({block: "nearest"});
  }, [keep, isDrawn, parameter("restart")]);
  if (error) return <Problems sources={[outline]} />;
  if (!head) return <p class="empty">Loading…</p>;
  return (
    <>
      {head.partial && (
        <Problem text={`Only the first ${count(head.actors)} actors were read. Enter a path in Below.`} />
      )}
      <Caption frame={frame} />
      {rows.length > 0 ? (
        <Picture rows={rows} folds={head.folds} marks={frame.marks} />
      ) : (
        <p class="empty">{parameter("find") ? "No actor matches." : "No actor is in trouble or has restarted."}</p>
      )}
      <Legend />
    </>
  );
}

function Filters({isTable}: {isTable: boolean}): VNode {
  return (
    <div class="filters">
      {!isTable && <Search name="find" label="Find" hint="part of a name" />}
      <Search name="path" label="Below" hint="cluster/pools" />
      <Select
        name="show"
        label="Show"
        choices={[
          ["", "all"],
          ["troubled", "restarted or not running"],
        ]}
      />
      <Tabs
        name="mode"
        label="Presentation"
        choices={[
          ["", "Picture"],
          ["table", "Table"],
        ]}
      />
    </div>
  );
}

export function TreePage({dashboard}: {dashboard: Dashboard}): VNode {
  const [node, selected] = [parameter("node", dashboard.cluster.node), parameter("select")];
  const isTable = parameter("mode") === "table";
  const names = memberNames(dashboard);
  const outlines: Outline[] = useViews(names.map((name) => outlineOf(name)));
  const logs = useViews<NodeEvent>(
    names.map((name) => ({view: "events", node: name, query: {kind: RESTART_KINDS, limit: "300"}})),
  );
  const restarts = useMemo(
    () => logs.flatMap((log) => restartsOf(log.node, log.rows)),
    [logs.map(({rows}) => `${rows.length} ${rows.at(-1)?.steady_ns}`).join()],
  );
  const pinned = restarts.find((each) => each.node === node && String(each.origin.seq) === parameter("restart"));
  const playback = useMemo(() => new Playback(), []);
  const now = performance.now();
  playback.update(restarts, now, stream.now);
  const frameOf = (name: string): Frame =>
    playback.frame(
      restarts.filter((each) => each.node === name),
      now,
      name === node ? pinned : undefined,
    );
  const frame = frameOf(node);
  useEffect(() => {
    const timer = frame.isMoving ? setTimeout(stream.onChange, FRAME_MS) : undefined;
    return () => clearTimeout(timer);
  });
  const allowsChaos = dashboard.nodes.some((each) => each.name === node && each.chaos_allowed);
  return (
    <>
      <nav class="tree-nodes" aria-label="Nodes">
        {dashboard.nodes.map((each, at) => (
          <NodeCard
            key={each.name}
            node={each}
            outline={outlines[at]}
            marks={frameOf(each.name).marks}
            isSelected={each.name === node}
          />
        ))}
      </nav>
      <div class="tree-layout">
        <section class="card" aria-label="Supervision tree">
          <Filters isTable={isTable} />
          {isTable ? (
            <TreeTable node={node} />
          ) : (
            <LivePicture node={node} frame={frame} keep={pinned?.origin.subject ?? selected} />
          )}
        </section>
        <div class="tree-side">
          {selected && <ActorPanel node={node} path={selected} offersKill={allowsChaos || isTable} />}
          <RestartList
            restarts={restarts}
            sources={logs}
            playing={frame.restart}
            onReplay={(restart) => playback.replay(restart, performance.now())}
          />
        </div>
      </div>
    </>
  );
}
