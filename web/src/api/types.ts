// The parts of the control API's responses that the page reads. Prices and amounts are strings, and stay strings.

export type Scope = "read" | "operate" | "trade";
export type Role = "MASTER" | "HEDGE" | "STANDBY";

export interface ApiError {
  code: string;
  message: string;
  hint?: string;
}
export interface Place {
  name: string | null;
  latitude: number;
  longitude: number;
}

export interface Cluster {
  node: string;
  clustered: boolean;
  insecure: boolean;
  master: string | null;
  epoch: number | null;
  why_not: string | null;
  trouble: string | null;
  backend?: "embedded" | "etcd" | null;
  etcd?: {takeover_us: number} | null;
}

export interface NodeLink {
  node: string;
  how: "alive" | "silent" | "cut_off";
  round_trip_us: number | null;
}

/** A measurement of a node that rises towards its limit. */
export interface Forecast {
  trend: string;
  seconds_left: number;
  action: "watch" | "advise" | "common_cause" | "over_budget" | "evacuate";
  text: string;
}

export interface ClusterNode {
  forecasts?: Forecast[];
  name: string;
  region: string;
  address: string;
  version: string;
  self: boolean;
  suffrage: string | null;
  state: "up" | "draining" | "suspect" | "unreachable" | "down" | "left";
  role: Role | null;
  location: Place | null;
  answers: boolean;
  status: string | null;
  why: string[];
  started: string | null;
  chaos_allowed: boolean;
  clock_ahead_us: number | null;
  links: NodeLink[];
  health: {
    cpu_permille: number;
    memory_permille: number;
    disk_permille: number;
    connections: number;
    live: number;
  } | null;
  orders: {
    sent: number | null;
    fills: number | null;
    deserted: number | null;
    known_open: number;
    known_in_doubt: number;
  };
  alarm: {count: number; last: NodeEvent} | null;
  egress?: ProxyCounts;
}

export interface ProxyCounts {
  proxies: number;
  ready: number;
  active: number;
  waiting: number;
  serving: boolean;
}

export interface LinkProxies extends ProxyCounts {
  shown: {id: string; state: string; active: boolean}[]; // a few: the active ones first, then those in trouble
}

export interface ExchangeLink {
  node: string;
  connections: number | null;
  live: number | null;
  round_trip_us: number | null;
  egress?: LinkProxies;
}

export interface Exchange {
  name: string;
  venue: string | null;
  location: Place | null;
  links: ExchangeLink[];
}

export interface PoolConnection {
  name: string;
  state: string;
  node: string;
  open: number;
  in_doubt: number;
  to_place_again: number;
}

export interface PoolSummary {
  name: string;
  state: string;
  account: string;
  total_connections: number;
  healthy_connections: number;
  open: number;
  in_doubt: number;
  connections: PoolConnection[];
}

export interface Dashboard {
  cluster: Cluster;
  nodes: ClusterNode[];
  exchanges: Exchange[];
  pools: PoolSummary[];
}

export interface Factor {
  name: string;
  measured: number;
  unit: string;
  utility_permille: number;
  weight_permille: number;
}

export interface Pool extends PoolSummary {
  strategy: string;
  durability: string;
  after_loss: string;
  orders_outlive_node?: boolean;
  troubles: string[];
  connections: (PoolConnection & {
    for_ms: number;
    epoch: number;
    order_latency_us: number;
    trouble: string;
    to: string;
  })[];
  losses: {
    of: string;
    name: string;
    why_not: string;
    proven_ms?: number;
    live_again_ms?: number;
    live_again_at_worst_ms?: number;
  }[];
  nodes: {name: string; why_not: string; fitness_permille: number; factors: Factor[]}[];
}

export interface Connection {
  name: string;
  exchange: string;
  path: string;
  phase: string;
  since: string;
  cause: string;
  opens: number;
  last_close: {cause: string; code: number; text: string; at: string} | null;
  last_frame_ago_ms: number | null;
  heartbeats: {missed: number; round_trip_us: {count: number; p50: number}};
  orders: {open: number; in_doubt: number; restored_within_ms: number};
}

export interface TreeRow {
  path: string;
  type: "supervisor" | "worker";
  state: string;
  since: string;
  restarts: number;
  strategy?: string;
  restarts_in_window?: number;
  restarts_allowed?: number;
  window_ms?: number;
  gave_up?: boolean;
  restart_in_ms?: number;
  circuit: string;
  mailbox: number | null;
  fault?: string;
  last_end: {reason: string; text: string} | null;
}

export interface Fill {
  number?: number;
  connection?: string;
  id?: string;
  label?: string;
  instrument?: string;
  side?: string;
  trade_id: string;
  price: string;
  amount: string;
  fee: string;
  fee_currency: string;
  maker: boolean;
  at_ms: number;
}

export interface Order {
  connection: string;
  id: string;
  number: number;
  label: string;
  order_id: string;
  instrument: string;
  side: string;
  type: string;
  state: string;
  price: string;
  amount: string;
  filled: string;
  average_price: string;
  in_doubt: boolean;
  lost: boolean;
  waits_for: string | null;
  placed_ms: number;
  after_loss: string;
  note: string;
  refusal: string;
  deserted: boolean;
  key?: string;
  strategy_label?: string;
}

export interface Attempt {
  label: string;
  order_id: string;
  state: string;
  price: string;
  amount: string;
  filled: string;
  standing: string;
  ended_by: string;
  cancel_reason: string;
  refusal: string;
  planned_ms: number | null;
  created_ms: number;
  updated_ms: number;
}

export interface OrderDetail extends Order {
  attempts: Attempt[];
  fills: Fill[];
  edits?: {at_ms: number; amount: string; price: string}[];
}

export interface Position {
  account: string;
  instrument: string;
  ours: string;
  beside: string | null;
  exchange: string | null;
  agree: boolean | null;
  compared_ms: number | null;
}

export interface NodeEvent {
  seq: number;
  at: string;
  steady_ns: number;
  kind: string;
  subject: string;
  cause: string;
  fields: Record<string, string | number | boolean>;
}

export interface ConfigVersion {
  version: number;
  state: string;
  at: string;
  who: string;
  why: string;
  source: string;
  undone_why?: string;
}

export interface ConfigChange {
  path: string;
  kind: string;
  before: string;
  after: string;
  effect: string;
}

export interface History {
  at_ms: number[];
  cpu_permille: number[];
  memory_permille: number[];
  live: number[];
  round_trip_us: number[];
  orders_sent: number[];
}

export interface Halt {
  scope: string; // "all", "pool:NAME" or "key:NAME"
  mode: "halted" | "reduce_only";
  local?: boolean; // only the node that serves the page knows it so far
  keep_orders: boolean;
  reason: string;
  at_ms: number;
}

export interface Limits {
  instrument: string | null;
  max_amount: string | null;
  max_value: string | null;
  collar_percent: string | null;
  max_position: string | null;
}

export interface Usage {
  instrument: string;
  position: string;
  buying: string;
  selling: string;
  at_worst: string;
  max_position: string | null;
  used_percent: number | null;
  /** Nodes of an older version send neither. */
  pool?: string;
  certain?: boolean;
}

/** A key or a pool. */
export interface Limited {
  name: string;
  max_rate: number | null;
  limits: Limits[];
  usage: Usage[];
}

export interface StrategySession {
  name: string;
  lease: number;
  node_lost: boolean;
  nodes: string[];
}

export interface StrategyKey extends Limited {
  may_trade: boolean;
  revoked: boolean;
  pools: string[];
  lease_ms: number;
  sessions: StrategySession[];
  open_orders: number;
}

export interface Strategies {
  keys: StrategyKey[];
  pools: Limited[];
  halts: Halt[];
}
