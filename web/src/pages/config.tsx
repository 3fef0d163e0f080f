import type {VNode} from "preact";
import {stream} from "../api/stream";
import type {ConfigDiff, ConfigStatus, ConfigVersion, ConfigVersionText, Dashboard} from "../api/types";
import {memberNames, useView, useViews} from "../api/views";
import {counted, time, UNKNOWN, words} from "../format";
import {State} from "../parts/badges";
import {named, Select} from "../parts/controls";
import {DataTable, Problems} from "../parts/data_table";
import {linkHere, linkTo, parameter} from "../route";

function Running({dashboard, chosen}: {dashboard: Dashboard; chosen: string}): VNode {
  const sources = useViews<never, ConfigStatus>(memberNames(dashboard).map((node) => ({view: "config", node})));
  const rows = sources.flatMap(({node, head}) => (head ? [{...head, node}] : []));
  const remarks = (row: ConfigStatus): string =>
    [
      row.drift && "its file differs, or has errors",
      row.trouble,
      row.after_restart.length > 0 && `${counted(row.after_restart.length, "change")} after a restart`,
    ]
      .filter(Boolean)
      .join("; ");
  return (
    <section class="card">
      <header>
        <h2>Running versions</h2>
      </header>
      <DataTable
        label="Running versions"
        rows={rows}
        sources={sources}
        rowKey={({node}) => node}
        empty="No node answers."
        rowClass={({node}) => (node === chosen ? "selected" : undefined)}
        columns={[
          {name: "Node", cell: ({node}) => <a href={linkTo("config", {node})}>{node}</a>},
          {name: "Node version", kind: "number", cell: (row) => row.version},
          {name: "Remarks", kind: "text", cell: (row) => <span class="warn">{remarks(row)}</span>},
        ]}
      />
      <p class="muted">
        Each node counts its own versions. For those of the cluster, which <code>--cluster</code> takes, see{" "}
        <code>cafctl config status --cluster</code>.
      </p>
    </section>
  );
}

function Differences({node, to, versions}: {node: string; to: ConfigVersion; versions: ConfigVersion[]}): VNode {
  const before = versions.find(({version, undone_why: undone}) => version < to.version && !undone);
  const from = parameter("from", String(before?.version ?? ""));
  const diff = useView<never, ConfigDiff>(
    from ? {view: "config_diff", node, query: {from, to: String(to.version)}} : undefined,
  );
  const text = useView<never, ConfigVersionText>({view: "config_version", node, query: {version: String(to.version)}});
  return (
    <section class="card">
      <header>
        <h2>
          Version {to.version} of {node}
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
  const node = parameter("node", dashboard.cluster.node);
  const history = useView<ConfigVersion>({view: "config_history", node});
  const versions = history.rows.sort((a, b) => b.version - a.version);
  const chosen = versions.find(({version}) => String(version) === parameter("version")) ?? versions[0];
  return (
    <div class="columns even">
      <div class="stack">
        <Running dashboard={dashboard} chosen={node} />
        <section class="card">
          <header>
            <h2>History of {node}</h2>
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
                cell: ({version}) => <a href={linkHere({version: String(version), from: ""})}>Version {version}</a>,
              },
              {name: "State", cell: ({state}) => <State of={state} />},
              {name: "Time, UTC", kind: "code", cell: ({at}) => time(at, stream.now, "s")},
              {name: "By", kind: "text", cell: ({who, source}) => who || source},
              {name: "Reason", kind: "text", cell: ({why}) => why},
            ]}
          />
        </section>
      </div>
      {chosen && <Differences node={node} to={chosen} versions={versions} />}
    </div>
  );
}
