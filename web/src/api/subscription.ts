import type {ApiError} from "./types";

export interface ViewRequest {
  view: string;
  node?: string;
  query?: Record<string, string>;
}

export interface TableMessage {
  type: "snapshot" | "delta";
  rows: Record<string, unknown>;
  removed?: string[];
}

/** What a view shows now. Without `head` and `error` it is still loading. */
export interface Table<Row = never, Head = unknown> {
  node: string;
  rows: Row[];
  head?: Head & {next?: string | null};
  error?: ApiError;
}

/** A view is read every second; a far node's takes some round trips more. */
const VIEW_LIFETIME_MS = 5000;

/** The rows of one view, as its snapshot and deltas have left them. */
export class Subscription {
  readonly rows = new Map<string, unknown>();
  holders = 0;
  private receivedAt = 0;

  constructor(
    readonly id: string,
    readonly request: ViewRequest,
  ) {}

  apply(message: TableMessage, now: number): void {
    if (message.type === "snapshot") this.rows.clear();
    for (const key of message.removed ?? []) this.rows.delete(key);
    for (const [key, row] of Object.entries(message.rows)) this.rows.set(key, row);
    this.receivedAt = now;
  }

  refuse(error: ApiError): void {
    this.apply({type: "snapshot", rows: {"#": {error}}}, Infinity);
  }

  /** `now` is the time of the stream's last news: while that is old too, the banner says so for all views. */
  table<Row, Head>(now: number): Table<Row, Head> {
    const node = this.request.node ?? "";
    const head = this.rows.get("#") as (Head & {error?: ApiError; order?: string[]}) | undefined;
    if (!head) return {node, rows: []};
    if (head.error) return {node, rows: [], error: head.error};
    if (now - this.receivedAt > VIEW_LIFETIME_MS)
      return {node, rows: [], error: {code: "stale", message: `${node || "The node"} has not answered for 5 s`}};
    const keys = head.order ?? [...this.rows.keys()].filter((key) => !key.startsWith("#"));
    return {node, head: head as Table<Row, Head>["head"], rows: keys.map((key) => this.rows.get(key) as Row)};
  }
}
