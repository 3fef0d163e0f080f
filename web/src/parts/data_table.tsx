import type {ComponentChildren, VNode} from "preact";
import type {Table} from "../api/subscription";
import {count} from "../format";

export interface Column<Row> {
  name: string;
  cell: (row: Row) => ComponentChildren;
  kind?: "number" | "code" | "text" | "id";
}

interface Props<Row> {
  label: string;
  columns: Column<Row>[];
  rows: Row[];
  rowKey: (row: Row) => string;
  rowClass?: (row: Row) => string | undefined;
  empty: string; // why there may be nothing
  sources?: Table<unknown>[];
}

/** More rows than this would make the page slow to answer a click. */
const ROWS_MAX = 200;

/** A sentence of the node's. What it has between backticks is a command or a key. */
export function Problem({text}: {text: string}): VNode {
  return <p class="problem">{text.split("`").map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part))}</p>;
}

/** Says which views could not be read, so that a short list is not taken for the whole. */
export function Problems({sources}: {sources: Table<unknown>[]}): VNode {
  const texts = sources.flatMap(({node, error}) =>
    error ? [error.message.includes(node) ? error.message : `${node}: ${error.message}`] : [],
  );
  return (
    <>
      {[...new Set(texts)].map((text) => (
        <Problem key={text} text={text} />
      ))}
    </>
  );
}

export function DataTable<Row>({label, columns, rows, rowKey, rowClass, empty, sources = []}: Props<Row>): VNode {
  const awaited = sources.filter(({head, error}) => !head && !error);
  const isLoading = awaited.length > 0;
  const isUnread = sources.length > 0 && sources.every(({error}) => error);
  return (
    <>
      <Problems sources={sources} />
      {rows.length === 0 ? (
        !isUnread && <p class="empty">{isLoading ? "Loading…" : empty}</p>
      ) : (
        <div class="scroller" tabIndex={0} role="group" aria-label={label}>
          <table
            aria-label={label}
            class={columns.length > 3 || columns.some(({kind}) => kind === "text") ? "stacks" : undefined}
          >
            <thead>
              <tr>
                {columns.map(({name, kind}) => (
                  <th key={name} class={kind} scope="col">
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.slice(0, ROWS_MAX).map((row) => (
                <tr key={rowKey(row)} class={rowClass?.(row)}>
                  {columns.map(({name, kind, cell}) => (
                    <td key={name} class={kind} data-label={name}>
                      {cell(row)}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {rows.length > 0 && isLoading && <p class="empty">Loading… {awaited.map(({node}) => node).join(", ")}</p>}
      {rows.length > ROWS_MAX && (
        <p class="empty">
          The first {ROWS_MAX} of {count(rows.length)} rows are shown.
        </p>
      )}
    </>
  );
}

/** The rows of several views, each with the node that it came from. */
export function merged<Row>(tables: Table<Row>[]): (Row & {source: string})[] {
  return tables.flatMap(({node, rows}) => rows.map((row) => ({...row, source: node})));
}
