import type {VNode} from "preact";
import {useEffect, useRef} from "preact/hooks";
import {stream} from "../api/stream";
import type {Table, ViewRequest} from "../api/subscription";
import type {
  ClusterConfigStatus,
  ClusterConfigVersion,
  RolloutNode,
  ConfigDiff,
  ConfigStatus,
  ConfigVersion,
  ConfigVersionText,
  Dashboard,
} from "../api/types";
import {memberNames, useView, useViews} from "../api/views";
import {counted, time, UNKNOWN, words} from "../format";
import {State} from "../parts/badges";
import {named, Select} from "../parts/controls";
import {type Column, DataTable, Problems} from "../parts/data_table";
import {linkHere, linkTo, parameter} from "../route";

type Version = ConfigVersion | ClusterConfigVersion;

// In this file, the node "" stands for the cluster, which counts its versions apart.
const viewOf = (view: string, node: string, query?: Record<string, string>): ViewRequest =>
  node ? {view, node, query} : {view: `cluster_${view}`, query};
const versionName = (node: string, version: number): string => `${node ? "Node" : "Cluster"} version ${version}`;

function rolloutColumns(nodes: RolloutNode[]): Column<{node: string}>[] {
  const of = (name: string): RolloutNode | undefined => nodes.find(({node}) => node === name);
  return [
    {name: "Cluster version", kind: "number", cell: ({node}) => of(node)?.version || UNKNOWN},
    {name: "Rollout", cell: ({node}) => <State of={of(node)?.state ?? "unknown"} />},
  ];
}

interface RunningProps {
  dashboard: Dashboard;
  chosen: string;
  cluster: Table<never, ClusterConfigStatus>;
}

function Running({dashboard, chosen, cluster}: RunningProps): VNode {
  const latest = cluster.head?.version ? cluster.head : undefined;
  const sources = useViews<never, ConfigStatus>(memberNames(dashboard).map((node) => ({view: "config", node})));
  const rows = sources.flatMap(({node, head}) => (head ? [{...head, node}] : []));
  const remarks = (row: ConfigStatus & {node: string}): string =>
    [
      row.file_edited && `its file was edited: ${row.drift}`,
      row.trouble,
      latest?.nodes.find(({node}) => node === row.node)?.reason,
      row.after_restart.length > 0 && `${counted(row.after_restart.length, "change")} after a restart`,
    ]
      .filter(Boolean)
      .join("; ");
  return (
    <section class="card">
      <header>
        <h2>Running versions</h2>
        {latest && (
          <>
            <a href={linkTo("config")}>{versionName("", latest.version)}</a>
            <State of={latest.state} />
          </>
        )}
      </header>
      <DataTable
        label="Running versions"
        rows={rows}
        sources={cluster.error ? [...sources, cluster] : sources}
        rowKey={({node}) => node}
        empty="No node answers."
        rowClass={({node}) => (node === chosen ? "selected" : undefined)}
        columns={[
          {name: "Node", cell: ({node}) => <a href={linkTo("config", {node})}>{node}</a>},
          ...(latest ? rolloutColumns(latest.nodes) : []),
          {name: "Node version", kind: "number", cell: (row) => row.version},
          {name: "Remarks", kind: "text", cell: (row) => <span class="warn">{remarks(row)}</span>},
        ]}
      />
      {cluster.head && (
        <p class="muted">
          {latest
            ? "A node also counts its own versions. Commands with "
            : "The cluster has no shared configuration yet. Commands with "}
          <code>--cluster</code> {latest ? "take the cluster's numbers." : "make one."}
        </p>
      )}
    </section>
  );
}

function Differences({node, to, versions}: {node: string; to: Version; versions: Version[]}): VNode {
  const before = versions.find(({version, undone_why: undone}) => version < to.version && !undone);
  const from = parameter("from", String(before?.version ?? ""));
  const diff = useView<never, ConfigDiff>(
    from ? viewOf("config_diff", node, {from, to: String(to.version)}) : undefined,
  );
  const text = useView<never, ConfigVersionText>(viewOf("config_version", node, {version: String(to.version)}));
  const card = useRef<HTMLElement>(null);
  // The history can be longer than the window, and then the chosen version is out of sight.
  useEffect(() => {
    if (parameter("version")) card.current?.querySelector("header")?.scrollIntoView({block: "center"});
  }, [to.version]);
  return (
    <section class="card" ref={card}>
      <header>
        <h2>
          {versionName(node, to.version)}
          {node && ` of ${node}`}
        </h2>
      </header>
      {to.undone_why && <p class="problem">Undone: {to.undone_why}</p>}
      {versions.length > 1 && (
        <div class="filters">
          <Select
            name="from"
            label="Compared with"
            value={from}
            choices={named(versions.filter((each) => each !== to).map(({version}) => String(version)))}
          />
        </div>
      )}
      {from ? (
        <DataTable
          label="Differences"
          rows={diff.head?.changes ?? []}
          sources={[diff]}
          rowKey={({path}) => path}
          empty="No key differs."
          columns={[
            {name: "Key", kind: "code", cell: ({path}) => path},
            {
              name: "Before",
              kind: "text",
              cell: ({before: old, kind}) => (kind === "added" ? UNKNOWN : <del>{old || "present"}</del>),
            },
            {
              name: "After",
              kind: "text",
              cell: ({after, kind}) => (kind === "removed" ? UNKNOWN : <ins>{after || "added"}</ins>),
            },
            {name: "Effect", cell: ({effect}) => words(effect)},
          ]}
        />
      ) : (
        <p class="empty">There is no earlier version to compare it with.</p>
      )}
      <Problems sources={[text]} />
      <details open={!from}>
        <summary>The whole text</summary>
        <pre tabIndex={0}>{text.head?.text}</pre>
      </details>
    </section>
  );
}

export function ConfigPage({dashboard}: {dashboard: Dashboard}): VNode {
  const cluster = useView<never, ClusterConfigStatus>(dashboard.cluster.clustered ? viewOf("config", "") : undefined);
  const node = parameter("node", cluster.head?.version ? "" : dashboard.cluster.node);
  const history = useView<Version>(viewOf("config_history", node));
  const versions = history.rows.sort((a, b) => b.version - a.version);
  const wanted = parameter("version");
  const chosen = wanted ? versions.find(({version}) => String(version) === wanted) : versions[0];
  return (
    <div class="columns even">
      <div class="stack">
        <Running dashboard={dashboard} chosen={node} cluster={cluster} />
        <section class="card">
          <header>
            <h2>History of {node || "the cluster"}</h2>
          </header>
          <DataTable
            label="Versions"
            rows={versions}
            sources={[history]}
            rowKey={({version}) => String(version)}
            rowClass={(row) => (row === chosen ? "selected" : undefined)}
            empty="No version is stored."
            columns={[
              {
                name: "Version",
                cell: ({version}) => (
                  <a href={linkHere({version: String(version), from: ""})}>{versionName(node, version)}</a>
                ),
              },
              {name: "State", cell: ({state}) => <State of={state} />},
              {name: "Time, UTC", kind: "code", cell: ({at}) => time(at, stream.now, "s")},
              {name: "By", kind: "text", cell: ({who, source}) => who || source},
              {
                name: "Reason",
                kind: "text",
                cell: ({why}) => why.replace(/^(cluster version \d+): (.*)/, "takes $1 ($2)"),
              },
            ]}
          />
        </section>
      </div>
      {chosen && <Differences node={node} to={chosen} versions={versions} />}
      {!chosen && wanted && history.head && (
        <p class="card empty">
          {node || "The cluster"} keeps no version {wanted}.
        </p>
      )}
    </div>
  );
}
