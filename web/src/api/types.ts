// The control API's responses. Prices and amounts are strings, and stay strings.

// The rest of this file is written by scripts/reference_pages.py.

export interface AccountBalance {
  currency: string;
  balance: string;
  equity: string;
  available: string;
  initial_margin: string | null;
  maintenance_margin: string | null;
  margin_permille: number | null;
}

export interface AccountOverview extends Accounts {
  exposure_value: string | null;
  exposure_by_exchange: ExchangeExposure[];
  warnings: string[];
}

export interface Accounts {
  currency: string;
  day_start_ms: number;
  profit: Profit;
  keys: Holder[];
  pools: Holder[];
  accounts: ExchangeAccount[];
  exposure: CoinExposure[];
  missing: string[];
  loading: boolean;
}

export interface ActorEnd {
  reason: "normal" | "shutdown" | "killed" | "crashed" | "start_failed" | "peer_unavailable" | "stuck" | "refused";
  text: string;
}

export interface AddressBan {
  exchange: string;
  address: string;
  proxy: string;
  status: number;
  left_ms: number;
  until: string;
  cause: string;
}

export interface AlarmTally {
  count: number;
  last: NodeEvent;
}

export interface AlarmsAcknowledged {
  node: string;
  count: number;
  latest: NodeEvent[];
}

export interface ApiError {
  code: string;
  message: string;
  hint?: string;
  details?: unknown;
}

export interface Attempt extends OrderReport {
  standing: "asked" | "open" | "in_doubt" | "over";
  ended_by: "none" | "told" | "refused" | "unsent" | "absent" | "forgotten";
  in_doubt: boolean;
  over: boolean;
  second: boolean;
  refusal: string;
  lacks_fills: boolean;
  planned_ms: number | null;
  valid_until_ms: number | null;
  edit: PendingEdit | null;
}

export interface BackupTaken {
  id: number;
  history_trouble?: string;
}

export interface CallerScopes {
  scopes: ("read" | "operate" | "trade")[];
  ends_ms?: number;
}

export interface CancelAllReport {
  complete: boolean;
  matched: number;
  left: number;
  protective_left: number;
  durable: boolean;
  left_orders: OrderLeft[];
  warnings: CancelWarning[];
}

export interface CancelWarning {
  message: string;
}

export interface ChaosCounts {
  allowed: boolean;
  faults: number;
}

export interface ChaosFault {
  id: number;
  run: string;
  type: string;
  target: string;
  targets: string[];
  state: "active" | "stuck";
  at: string;
  left_ms: number | null;
  text: string;
}

export interface ChaosFaultResult {
  id: number;
  targets: string[];
  at: string;
  steady_ns: number;
}

export interface ChaosHealResult {
  healed: number;
}

export interface ChaosHoldResult {
  held: boolean;
}

export interface ChaosHolder {
  run: string;
  left_ms: number;
}

export interface ChaosRenewResult {
  renewed: boolean;
}

export interface ChaosRun {
  id: string;
  run: string;
  script: string;
  who: string;
  via: string;
  began: string;
  state: "running" | "passed" | "failed" | "aborted" | "not_started" | "abandoned";
  sequence: number;
  elapsed_ms: number;
  why: string;
  steps_total: number;
  steps_done: number;
  faults: string[];
  steps: ChaosRunStep[];
}

export interface ChaosRunList {
  allowed: boolean;
  steady_ns: number;
  runs: ChaosRun[];
}

export interface ChaosRunResult {
  recorded: boolean;
}

export interface ChaosRunStep {
  number: number;
  text: string;
  state: string;
}

export interface ChaosState {
  allowed: boolean;
  held_by: ChaosHolder | null;
  faults: ChaosFault[];
}

export interface Cluster {
  node: string;
  master: string | null;
  epoch: number | null;
  why_not: string | null;
  backend: "embedded" | "etcd" | null;
  etcd: EtcdStatus | null;
  clustered: boolean;
  insecure: boolean;
  trouble: string | null;
}

export interface ClusterConfigHistory {
  versions: ClusterConfigVersion[];
}

export interface ClusterConfigPlan {
  index: number;
  hash: string;
  ok: boolean;
  changes: boolean;
  warnings: ConfigFault[];
  nodes: RolloutTrialNode[];
}

export interface ClusterConfigResult {
  result: "applied" | "unchanged" | "rolling";
  version: number;
  took_us: number;
  nodes: RolloutNode[];
  plan?: ClusterConfigPlan;
}

export interface ClusterConfigStatus {
  version: number;
  state: "none" | "rolling" | "committed" | "stable" | "undone" | "unknown";
  at?: string;
  who?: string;
  why?: string;
  source?: "pushed" | "rollback" | "undo" | "unknown";
  hash?: string;
  undone_why?: string;
  nodes: RolloutNode[];
}

export interface ClusterConfigVersion {
  version: number;
  state: "rolling" | "committed" | "stable" | "undone" | "unknown";
  at: string;
  who: string;
  why: string;
  source: "pushed" | "rollback" | "undo" | "unknown";
  hash: string;
  undone_why?: string;
}

export interface ClusterConfigVersionText extends ClusterConfigVersion {
  text: string;
}

export interface ClusterCounts {
  nodes: number;
  up: number;
  connections: number;
  role: "MASTER" | "HEDGE" | "STANDBY";
  epoch: number;
  master: string | null;
  live: number;
  insecure: boolean;
}

export interface ClusterHeartbeats {
  real_time: boolean;
  locked_memory: boolean;
  detection_us: number;
  lateness_us: number;
  sent: number;
  heard: number;
  refused: number;
  false_alarms: FalseAlarms;
}

export interface ClusterMember {
  name: string;
  region: string;
  address: string;
  version: string;
  state: "up" | "draining" | "suspect" | "unreachable" | "down" | "left";
  state_ms: number | null;
  self: boolean;
  life: number;
  incarnation: string;
  round_trip_us: number | null;
  role?: "MASTER" | "HEDGE" | "STANDBY";
  epoch?: number;
  suffrage?: "voter" | "staging" | "learner";
  health: MemberHealth;
  link?: MemberLink;
  sees: NodeLink[];
  seen_by: MemberWitness[];
}

export interface ClusterNode {
  name: string;
  region: string;
  address: string;
  version: string;
  state: "up" | "draining" | "suspect" | "unreachable" | "down" | "left";
  self: boolean;
  incarnation: string;
  role: "MASTER" | "HEDGE" | "STANDBY" | null;
  suffrage: "voter" | "staging" | "learner" | null;
  location: Place | null;
  answers: boolean;
  status: "ok" | "degraded" | "starting" | "draining" | null;
  why: string[];
  alarm: AlarmTally | null;
  started: string | null;
  chaos_allowed: boolean;
  clock_ahead_us: number | null;
  egress?: ProxyCounts;
  health: ClusterNodeHealth | null;
  orders: ClusterNodeOrders;
  forecasts: Forecast[];
  links: NodeLink[];
}

export interface ClusterNodeHealth {
  cpu_permille: number;
  memory_permille: number;
  disk_permille: number;
  connections: number;
  live: number;
  failed: number;
  lateness_us: number;
  clock_error_us: number | null;
}

export interface ClusterNodeOrders {
  sent: number | null;
  fills: number | null;
  own_fills: number | null;
  pool_fills: number | null;
  deserted: number | null;
  open: number | null;
  in_doubt: number | null;
  known_open: number;
  known_in_doubt: number;
}

export interface CoinExposure {
  coin: string;
  size: string | null;
  certain: boolean;
  value: string | null;
}

export interface ConfigAppliedCounts {
  started: number;
  stopped: number;
  restarted: number;
  changed: number;
  unchanged: number;
}

export interface ConfigChange {
  path: string;
  kind: "changed" | "added" | "removed";
  before: string;
  after: string;
  effect: "live" | "restart_child" | "restart_node";
}

export interface ConfigDiff {
  changes: ConfigChange[];
}

export interface ConfigFault {
  file: string;
  line: number;
  column: number;
  path: string;
  severity: "error" | "warning";
  code: "not_readable" | "not_a_file" | "empty" | "too_large" | "too_deep" | "bad_utf8" | "tab" | "syntax" | "anchor"
    | "tag" | "many_documents" | "duplicate_key" | "unknown_key" | "missing_key" | "wrong_type" | "bad_value"
    | "out_of_range" | "not_unique" | "secret_literal" | "wrong_version" | "contradiction" | "insecure"
    | "too_many_faults";
  message: string;
  hint: string;
  excerpt?: string;
  caret?: number;
  width?: number;
}

export interface ConfigHistory {
  versions: ConfigVersion[];
}

export interface ConfigPlan {
  node: string;
  index: number;
  hash: string;
  changes: boolean;
  counts: ConfigPlanCounts;
  disruption: ConfigPlanDisruption;
  node_changes: ConfigChange[];
  after_restart: ConfigChange[];
  pools: PlannedPool[];
  overridden: OverriddenConfigKey[];
  children: PlannedConnection[];
  children_left_out: number;
  tunings: PlannedTuning[];
  deletion?: PlannedDeletion;
}

export interface ConfigPlanCounts {
  start: number;
  stop: number;
  restart: number;
  replace: number;
  change: number;
  unchanged: number;
}

export interface ConfigPlanDisruption {
  connections: number;
  live: number;
  orders_open: number;
  orders_in_doubt: number;
}

export interface ConfigResult {
  result: "applied" | "unchanged";
  version: number;
  tried: number;
  why: string;
  connections: ConfigAppliedCounts;
  took_us: number;
  pools: PlannedPool[];
}

export interface ConfigStatus extends ConfigVersion {
  node: string;
  stage: "idle" | "check_logins" | "hold_orders" | "look_at_orders" | "change" | "tell" | "look_at_health" | "commit"
    | "undo" | "finish";
  proposed: number;
  trouble: string;
  store: string;
  file: string;
  drift: string;
  file_edited: boolean;
  after_restart: ConfigChange[];
}

export interface ConfigVersion {
  version: number;
  state: "proposed" | "committed" | "stable" | "undone";
  at: string;
  who: string;
  why: string;
  source: "pushed" | "file_at_start" | "sighup" | "undo" | "rollback";
  hash: string;
  undone_why?: string;
}

export interface ConfigVersionText extends ConfigVersion {
  text: string;
}

export interface Connection {
  name: string;
  exchange: string;
  path: string;
  phase: "idle" | "dialing" | "authenticating" | "subscribing" | "reconciling" | "live" | "draining" | "closed";
  since: string;
  in_phase_ms: number;
  cause: string;
  incarnation: number;
  obstacle: string;
  proxy: string | null;
  last_close: ConnectionClose | null;
  opens: number;
  lives: number;
  frames_in: number;
  bytes_in: number;
  frames_out: number;
  protocol_faults: number;
  faults: ProtocolFaultCounts;
  last_frame_ago_ms: number | null;
  heartbeats: ConnectionHeartbeats;
  orders: ConnectionOrderCounts;
}

export interface ConnectionClose {
  cause: "by_us" | "by_peer" | "reset" | "resolve_failed" | "refused" | "tls_failed" | "upgrade_refused" | "timed_out"
    | "protocol_error" | "frame_too_big" | "queue_full" | "silent" | "private stream silent" | "overdue" | "unavailable"
    | "no_credentials" | "proxy_failed" | "proxy_refused" | "closed by operator" | "banned" | "ending" | "proxy_changed"
    | "yielded";
  code: number;
  text: string;
  at: string;
}

export interface ConnectionCloseResult {
  connection: string;
  at: string;
  closed: boolean;
}

export interface ConnectionCounts {
  total: number;
  live: number;
  phases: PhaseCounts;
}

export interface ConnectionHeartbeats extends HeartbeatCounts {
  probes: number;
  answer_us: HeartbeatTimes;
  round_trip_us: HeartbeatTimes;
}

export interface ConnectionMoveResult {
  text: string;
}

export interface ConnectionOrderCounts {
  sent: number;
  open: number;
  in_doubt: number;
  restored_within_ms: number;
  matching_left: number;
  credits_left: number;
}

export interface ConnectionPage {
  connections: Connection[];
  next: string | null;
}

export interface ConnectionReconcileResult {
  connection: string;
  at: string;
  asked: boolean;
}

export interface Dashboard {
  cluster: Cluster;
  nodes: ClusterNode[];
  exchanges: Exchange[];
  pools: PoolSummary[];
  at_ms: number;
}

export interface DeadLetter {
  at: string;
  kind: "unexpected" | "error_answer" | "fenced" | "overflow" | "closed_mailbox";
  receiver: string;
  content: string;
}

export interface DeadLetters {
  unexpected: number;
  error_answer: number;
  fenced: number;
  overflow: number;
  closed_mailbox: number;
  total: number;
  samples: DeadLetter[];
}

export interface EgressCheck extends EgressResult {
  proxies: number;
}

export interface EgressLift extends EgressResult {
  lifted: number;
}

export interface EgressMoves extends EgressResult {
  connections: number;
}

export interface EgressResult {
  target: string;
  at: string;
}

export interface EgressStatus {
  share_percent: number;
  file: string;
  file_trouble: string;
  groups: ProxyGroup[];
  bans: AddressBan[];
  total: number;
  proxies: Proxy[];
}

export interface ErrorResponse {
  error: ApiError;
}

export interface EtcdStatus {
  endpoint: string;
  prefix: string;
  revision: number;
  takeover_us: number;
}

export interface EventKindList {
  kinds: string[];
}

export interface EventPage {
  events: NodeEvent[];
  last_seq: number;
  gap: boolean;
}

export interface EventPosition {
  last_seq: number;
}

export interface Exchange {
  name: string;
  venue: "deribit" | "bybit" | "okx" | "binance" | null;
  location: Place | null;
  links: ExchangeLink[];
}

export interface ExchangeAccount {
  name: string;
  pools: string[];
  profit: Profit;
  read_ms: number | null;
  trouble: string | null;
  total: AccountBalance | null;
  balances: AccountBalance[];
  positions: ExchangePosition[];
  outside: OutsidePosition[];
  wallet: WalletComparison[];
}

export interface ExchangeExposure {
  coin: string;
  exchange: string;
  size: string | null;
}

export interface ExchangeHistory {
  name: string;
  round_trip_us: number[];
  answers: number[];
  answers_us: number[];
  budget_permille: number[];
}

export interface ExchangeLatency {
  name: string;
  round_trip_us: number;
}

export interface ExchangeLink {
  node: string;
  connections: number | null;
  live: number | null;
  round_trip_us: number | null;
  egress?: LinkProxies;
}

export interface ExchangePosition {
  instrument: string;
  size: string;
  entry_price: string | null;
  mark_price: string | null;
  liquidation_price: string | null;
  leverage: string | null;
  open_profit: string | null;
}

export interface Factor {
  name: "network_latency" | "jitter" | "cpu_usage" | "active_connections" | "memory_usage" | "clock_error" | "history"
    | "egress";
  measured: number;
  unit: "us" | "permille" | "";
  utility_permille: number;
  weight_permille: number;
}

export interface Failover {
  number: number;
  node: string;
  what: string;
  why: string;
  at: string;
  recorder: string;
  state: "done" | "running" | "unfinished" | "no_master";
  took_us: number | null;
  lanes: FailoverLane[];
  lanes_left_out: number;
}

export interface FailoverLane {
  connection: string | null;
  node: string | null;
  orders: number;
  state: "done" | "running" | "unfinished" | "no_master";
  took_us: number;
  steps: FailoverStep[];
}

export interface FailoverList {
  failovers: Failover[];
}

export interface FailoverStep {
  name: string;
  from_us: number;
  to_us: number;
}

export interface FalseAlarms {
  count: number;
  last_hour: number;
  total_us: number;
  longest_us: number;
}

export interface Fill {
  trade_id: string;
  order_id: string;
  price: string;
  amount: string;
  fee: string;
  fee_currency: string;
  maker: boolean;
  at_ms: number;
}

export interface FillPage {
  fills: NumberedFill[];
  first: number;
  last: number;
  own_last?: number;
  numbered_since_ms: number | null;
  missed: boolean;
  next: string | null;
}

export interface FirstTerms {
  amount: string;
  price: string;
  trigger_price?: string;
}

export interface FlattenResult {
  scope: string;
  flat: boolean;
  running: boolean;
  slippage_percent: string;
  left: PositionLeft[];
  warnings: string[];
  standing?: boolean;
  text: string;
}

export interface Forecast {
  trend: "memory" | "disk" | "sync_time" | "lateness" | "latency" | "errors";
  exchange: string;
  seconds_left: number;
  action: "watch" | "advise" | "evacuate" | "common_cause" | "over_budget";
  text: string;
}

export interface GatewayMarket {
  exchange: string;
  state: "idle" | "dialing" | "live" | "relayed" | "down";
  channels: number;
  stale: number;
  relayed_by: string | null;
  trouble: string | null;
}

export interface GatewayQuota {
  pool: string;
  orders_left: number;
  edits_left: number;
}

export interface GatewayRelay {
  url: string;
  quotas: GatewayQuota[];
  token: string;
}

export interface GatewayStatus {
  url: string;
  sockets: number;
  sockets_max: number;
  unread_bytes: number;
  unread_dropped: number;
  markets: GatewayMarket[];
}

export interface Halt {
  scope: string;
  mode: "halted" | "reduce_only";
  keep_orders: boolean;
  reason: string;
  at_ms: number;
  local: boolean;
  flatten?: HaltFlatten;
}

export interface HaltFlatten {
  standing: boolean;
  text: string;
}

export interface HaltResult extends RuleChange {
  warnings: string[];
  text: string;
}

export interface HeartbeatCounts {
  asked: number;
  answered: number;
  missed: number;
  answered_by_client: number;
}

export interface HeartbeatTimes {
  count: number;
  p50: number;
  p99: number;
  max: number;
}

export interface History {
  at_ms: number[];
  cpu_permille: number[];
  memory_permille: number[];
  live: number[];
  round_trip_us: number[];
  orders_sent: number[];
  exchanges: ExchangeHistory[];
  refusals: RefusalSample[];
  day_profit: ProfitSample[];
}

export interface HistoryChange {
  at_ms: number;
  source: "own" | "pools";
  key: string;
  pool: string;
  instrument: string;
  cause: "fill" | "fee" | "liquidation" | "deleveraging" | "expiry" | "outside" | "set" | "moved" | "carried";
  change: string;
  price: string | null;
  reference: string;
  id: string;
}

export interface HistoryChangePage {
  changes: HistoryChange[];
  gaps: HistoryGap[];
  begins_ms: number;
  next: string | null;
}

export interface HistoryDay {
  at_ms: number;
  source: "own" | "pools";
  key: string;
  pool: string;
  instrument: string;
  profit: string | null;
  currency: string;
  as_of_ms: number;
}

export interface HistoryDayPage {
  days: HistoryDay[];
  gaps: HistoryGap[];
  begins_ms: number;
  next: string | null;
}

export interface HistoryFill {
  at_ms: number;
  source: "own" | "pools";
  number: number;
  key: string;
  pool: string;
  connection: string;
  instrument: string;
  side: "buy" | "sell";
  amount: string;
  price: string;
  fee: string;
  fee_currency: string;
  maker: boolean;
  id: string;
  label: string;
  order_id: string;
  exchange_label: string;
  exchange_order_id: string;
  trade_id: string;
}

export interface HistoryFillPage {
  fills: HistoryFill[];
  gaps: HistoryGap[];
  begins_ms: number;
  next: string | null;
}

export interface HistoryGap {
  from_ms: number;
  to_ms: number;
  source: "own" | "pools";
  reason: "missed" | "expired" | "pending";
}

export interface HistoryOrder {
  at_ms: number;
  source: "own" | "pools";
  placed_ms: number;
  key: string;
  pool: string;
  connection: string;
  instrument: string;
  side: "buy" | "sell";
  type: "limit" | "market";
  amount: string;
  price: string | null;
  trigger_price: string | null;
  filled: string;
  average_price: string | null;
  status: "filled" | "cancelled" | "rejected";
  reason: string;
  id: string;
  label: string;
  order_id: string;
  exchange_order_id: string;
}

export interface HistoryOrderPage {
  orders: HistoryOrder[];
  gaps: HistoryGap[];
  begins_ms: number;
  next: string | null;
}

export interface Holder {
  name: string;
  positions: Holding[];
  profit: Profit;
  loss_limit: LossLimit | null;
  loss: string | null;
  loss_percent: number | null;
}

export interface Holding {
  key: string | null;
  pool: string;
  exchange: string;
  account: string;
  instrument: string;
  size: string;
  unit: string | null;
  coin: string | null;
  coins: string | null;
  value: string | null;
  entry_price: string | null;
  mark_price: string | null;
  liquidation_price: string | null;
  liquidation_permille: number | null;
  protected: string;
  protected_percent: number;
  certain: boolean;
  cost_known: boolean;
  exact: boolean;
  currency: string | null;
  profit: Profit;
}

export interface Instrument {
  exchange: string;
  name: string;
  kind: string;
  state: "open" | "paused" | "over";
  currency: string;
  base_currency: string;
  quote_currency: string;
  settlement_currency: string;
  tick: string;
  tick_steps: TickStep[];
  amount_min: string;
  amount_step: string;
  contract: string;
  expires_ms: number | null;
  value_min: string | null;
  unit_size: string | null;
  inverse: boolean;
  unusable: string | null;
}

export interface InstrumentDetail extends Instrument {
  elsewhere: Instrument[];
}

export interface InstrumentPage {
  instruments: Instrument[];
  exchanges: InstrumentSource[];
  next: string | null;
}

export interface InstrumentSource {
  name: string;
  read_ms_ago: number | null;
  complete: boolean;
}

export interface KeyRotation {
  text: string;
}

export interface Leverage {
  pool: string;
  instrument: string;
  leverage: string;
}

export interface LimitChange extends RuleChange {
  warnings: string[];
}

export interface Limited {
  name: string;
  max_rate: number | null;
  limits: Limits[];
  loss_limit: LossLimit | null;
  usage: Usage[];
  halt: Halt | null;
  option_slippage_percent?: string;
}

export interface Limits {
  instrument: string | null;
  max_amount: string | null;
  max_value: string | null;
  collar_percent: string | null;
  max_position: string | null;
  amount_unit?: string;
  value_unit?: string;
  position_unit?: string;
}

export interface LinkProxies extends ProxyCounts {
  shown: ShownProxy[];
}

export interface Liveness {
  status: "ok";
}

export interface LogChange {
  revision: number;
  key: string;
  removed: boolean;
  value: string | null;
}

export interface LogChanges {
  changes: LogChange[];
  resume: number;
  gap: boolean;
}

export interface LogResult {
  epoch: number;
  revision: number;
  value: string | null;
  text: string;
}

export interface LogSeat {
  node: string;
  region: string;
  id: string;
  suffrage: "voter" | "staging" | "learner";
  role: "MASTER" | "HEDGE" | "STANDBY";
  heard: boolean;
  rank: number | null;
  vote: "granted" | "none" | "old_term" | "has_leader" | "has_voted" | "newer_log" | "refused" | null;
  last_term: number;
  last_index: number;
  durable: number | null;
  lag: number;
  lagging: boolean;
  installing: boolean;
  fitness: MasterFitness;
}

export interface LogStatus {
  id: string | null;
  recoveries: number;
  folder: string | null;
  snapshot_index: number;
  commit: number;
  durable: number;
  last_term: number;
  last_index: number;
  write_us: number;
  keys: number;
  bytes: number;
}

export interface LoginLink {
  url: string;
  code: string;
  valid_ms: number;
  scopes: ("read" | "operate" | "trade")[];
}

export interface LoginSession {
  token: string;
}

export interface LossLimit {
  max_loss: string;
  currency: string;
  flatten_percent: string | null;
  reached: boolean;
}

export interface MarketBook {
  exchange: string;
  instrument: string;
  at_ms: number;
  received_ms: number;
  snapshot: boolean;
  change: number;
  bids: string[][];
  asks: string[][];
  relayed_by: string | null;
}

export interface MarketTicker {
  exchange: string;
  instrument: string;
  at_ms: number;
  received_ms: number;
  bid: string | null;
  bid_amount: string | null;
  ask: string | null;
  ask_amount: string | null;
  last: string | null;
  mark: string | null;
  index: string | null;
  quote_at_ms: number | null;
  mark_at_ms: number | null;
  relayed_by: string | null;
}

export interface MasterFitness {
  preferred: boolean;
  draining: boolean;
  cut_off: boolean;
  quorum_trip_us: number;
  lateness_us: number;
  cpu_permille: number;
  failed: number;
  cost_us: number;
}

export interface MasterStatus {
  node: string;
  role: "MASTER" | "HEDGE" | "STANDBY";
  epoch: number;
  level: number;
  master: string | null;
  why_not: string | null;
  trouble: string | null;
  lease_us: number;
  lease_left_us: number;
  lease_lapses: number;
  wanted: string;
  by_hand: boolean;
  takeover?: MasterTakeover;
  backend: "embedded" | "etcd";
  etcd?: EtcdStatus;
  log: LogStatus;
  seats: LogSeat[];
  placements: VoterPlacement[];
}

export interface MasterTakeover {
  cause: string;
  age_us: number;
  steps: TakeoverStep[];
}

export interface MemberHealth {
  cpu_permille: number;
  memory_permille: number;
  disk_permille: number;
  connections: number;
  live: number;
  failed: number;
  answer_mean_us: number;
  answer_p99_us: number;
  lateness_us: number;
  clock_error_us: number | null;
  exchanges: ExchangeLatency[];
}

export interface MemberLink {
  second_stream: boolean;
  heartbeats_by: "udp" | "tcp";
  detection_us: number;
  clock_ahead_us: number | null;
}

export interface MemberWitness {
  node: string;
  how: "alive" | "silent" | "cut_off";
}

export interface NewKey extends RuleChange {
  key: string;
  secret: string;
  url: string | null;
  warnings: string[];
}

export interface NodeCommandResult {
  ok: boolean;
}

export interface NodeEvent {
  seq: number;
  at: string;
  steady_ns: number;
  kind: string;
  subject: string;
  cause: string;
  corr: string;
  fields: Record<string, string | number | boolean>;
}

export interface NodeFacts {
  name: string;
  region: string;
  version: string;
  pid: number;
  started: string;
  uptime_ms: number;
}

export interface NodeLink {
  node: string;
  how: "alive" | "silent" | "cut_off";
  round_trip_us: number | null;
}

export interface NodeList {
  clustered: boolean;
  backend?: "embedded" | "etcd";
  insecure: boolean;
  nodes: ClusterMember[];
  trouble: string | null;
  unreached: UnreachedAddress[];
  heartbeats: ClusterHeartbeats;
  unknown_parcels: number;
  messages_too_long: number;
}

export interface NodeOrderCounts {
  sent: number;
  open: number;
  in_doubt: number;
  deserted: number;
}

export interface NodeStatus {
  state: "ok" | "degraded" | "starting" | "draining";
  why: string[];
  config_refused?: string;
  node: NodeFacts;
  connections: ConnectionCounts;
  heartbeats: HeartbeatCounts;
  orders: NodeOrderCounts;
  supervision: SupervisionCounts;
  dead_letters: DeadLetters;
  halts: Halt[];
  restrictions: Restriction[];
  alarm?: AlarmTally;
  warning?: AlarmTally;
  rollback?: AlarmTally;
  egress?: ProxyCounts;
  chaos: ChaosCounts;
  cluster?: ClusterCounts;
  events: EventPosition;
}

export interface NodeSummary {
  name: string;
  started: string;
  location: Place | null;
  chaos_allowed: boolean;
  cpu_permille: number;
  memory_permille: number;
  state: "ok" | "degraded" | "starting" | "draining";
  why: string[];
  alarm?: AlarmTally;
  orders: NodeSummaryOrders;
  egress?: ProxyCounts;
  exchanges: NodeSummaryExchange[];
}

export interface NodeSummaryExchange {
  name: string;
  venue: "deribit" | "bybit" | "okx" | "binance";
  location: Place | null;
  connections: number;
  live: number;
  egress?: LinkProxies;
  round_trip_us: number | null;
}

export interface NodeSummaryOrders {
  sent: number;
  fills: number;
  own_fills: number;
  pool_fills: number;
  deserted: number;
  own_open: number;
  own_in_doubt: number;
}

export interface NumberedFill extends Fill {
  number: number;
  connection: string;
  id: string;
  label: string;
  instrument: string;
  side: "buy" | "sell";
}

export interface Order {
  connection: string;
  id: string;
  number: number;
  label: string;
  order_id: string;
  instrument: string;
  side: "buy" | "sell";
  type: "limit" | "market";
  trigger_price?: string;
  trigger?: "stop_loss" | "take_profit";
  trigger_by?: "mark" | "last";
  state: "open" | "untriggered" | "triggered" | "filled" | "cancelled" | "rejected" | "unknown";
  state_text: string;
  price: string;
  amount: string;
  filled: string;
  average_price: string | null;
  cancel_reason: string;
  created_ms: number;
  updated_ms: number;
  remainder: string;
  tif: "good_til_cancelled" | "good_til_day" | "fill_or_kill" | "immediate_or_cancel";
  post_only: boolean;
  reduce_only: boolean;
  protective?: boolean;
  fired?: boolean;
  pair_with?: string;
  after_loss: "restore" | "leave" | "cancel";
  wanted: boolean;
  in_doubt: boolean;
  lost: boolean;
  waits_for: "answer" | "evidence" | "place_again" | "cancel" | "edit" | "fills" | null;
  refusal: string;
  note: string;
  placed_ms: number;
  key?: string;
  strategy_label?: string;
  deserted: boolean;
}

export interface OrderConnection {
  name: string;
  phase: "idle" | "dialing" | "authenticating" | "subscribing" | "reconciling" | "live" | "draining" | "closed"
    | "cut_off" | "removed";
  in_phase_ms?: number;
}

export interface OrderDetail extends OrderWithAttempts {
  edit_count: number;
  edits: OrderEdit[];
  cancelled_as_absent: string[];
  connection_now: OrderConnection;
  story: StoryLine[];
  waiting: string | null;
}

export interface OrderEdit {
  at_ms: number;
  attempts: number;
  trigger_price?: string;
  amount: string;
  price: string;
}

export interface OrderLeft {
  connection: string;
  id: string;
}

export interface OrderOutcome {
  outcome: "done" | "in_doubt";
  code: number;
  text: string;
  id: string;
  connection: string;
  reason: "filled" | "cancelled" | "superseded" | "not_found" | "id_taken" | "bad_request" | "over_budget"
    | "too_many_requests" | "too_many_orders" | "not_live" | "not_master" | "config_changing" | "expired"
    | "not_durable" | "order_in_doubt" | "no_answer" | "off_tick" | "bad_amount" | "unknown_instrument"
    | "instrument_closed" | "would_cross" | "price_out_of_range" | "no_funds" | "not_reducing" | "not_permitted"
    | "halted" | "lease_ended" | "stale_mark" | "no_instrument_data" | "limit_amount" | "limit_value" | "limit_collar"
    | "limit_position" | "limit_rate" | "trigger_passed" | "fired" | "exchange_refused" | "other" | null;
  sent: "no" | "maybe" | "yes";
  why_there?: string;
  warning?: string;
  order: OrderReport;
}

export interface OrderPage {
  orders: (Order | OrderWithAttempts)[];
  connections: OrderConnection[];
  next: string | null;
}

export interface OrderReport {
  label: string;
  order_id: string;
  instrument: string;
  side: "buy" | "sell";
  type: "limit" | "market";
  trigger_price?: string;
  trigger?: "stop_loss" | "take_profit";
  trigger_by?: "mark" | "last";
  state: "open" | "untriggered" | "triggered" | "filled" | "cancelled" | "rejected" | "unknown";
  price: string;
  amount: string;
  filled: string;
  average_price: string | null;
  cancel_reason: string;
  created_ms: number;
  updated_ms: number;
}

export interface OrderWait {
  connection: string;
  total_us: number;
  forward_us: number;
  log_us: number;
  exchange_us: number;
  commit_us: number;
  text: string;
}

export interface OrderWithAttempts extends Order {
  asked: FirstTerms;
  attempts: Attempt[];
  fills: Fill[];
}

export interface OutsidePosition {
  instrument: string;
  size: string;
}

export interface OverriddenConfigKey {
  path: string;
  in_file: string;
  in_force: string;
  by: "env" | "flag";
}

export interface PendingEdit {
  amount: string;
  price: string;
  valid_until_ms: number;
}

export interface PhaseCounts {
  idle: number;
  dialing: number;
  authenticating: number;
  subscribing: number;
  reconciling: number;
  live: number;
  draining: number;
  closed: number;
}

export interface Place {
  name: string | null;
  latitude: number;
  longitude: number;
}

export interface PlannedConnection {
  effect: "start" | "stop" | "restart" | "replace" | "change";
  path: string;
  exchange: string;
  live: boolean;
  orders_open: number;
  orders_in_doubt: number;
  orders_known: boolean;
  cancels_orders: boolean;
  why: string[];
}

export interface PlannedDeletion {
  rows: number | null;
  obstacle: string;
}

export interface PlannedPool {
  name: string;
  effect: "add" | "remove" | "change" | "renew";
  connections_here: number;
  orders_here: number;
  orders_live: number;
  checks_login: boolean;
  needs_majority: boolean;
  obstacle: string;
  waits: string;
  why: string[];
}

export interface PlannedTuning {
  name: string;
  supervisors: number;
  nearest: string;
}

export interface Pool {
  name: string;
  state: "starting" | "healthy" | "degraded" | "down" | "removed" | "unknown";
  account: string;
  coordinator: string;
  strategy: "first_responder" | "distribute";
  durability: "quorum" | "global" | "direct";
  home: string;
  balance: "regions" | "nodes" | "none";
  after_loss: "restore" | "leave" | "cancel";
  cover: "none" | "on_loss" | "each_fill";
  predict: "off" | "advise" | "act";
  spares_max: number;
  spares_live: number;
  total_connections: number;
  healthy_connections: number;
  failed_connections: number;
  avg_response_time_us: number;
  p99_response_time_us: number;
  open: number;
  in_doubt: number;
  cover_owed: number;
  troubles: string[];
  format: PoolFormat;
  connections: PoolConnectionDetail[];
  orders_outlive_node: boolean;
  cancel_after_ms: number;
  cancel_bound_ms: number;
  cancels_overdue: number;
  hedges: PoolHedge[];
  losses: PoolLoss[];
  next_node: string;
  nodes: PoolCandidate[];
}

export interface PoolCandidate {
  name: string;
  region: string;
  why_not: string;
  setback: string;
  evacuated: boolean;
  forecasts: PoolForecast[];
  connections: number;
  share_permille: number;
  order_share_permille: number;
  order_wait?: OrderWait;
  fitness_permille: number;
  noise_permille: number;
  margin_permille: number;
  factors: Factor[];
}

export interface PoolConnection {
  name: string;
  state: "unplaced" | "starting" | "sweeping" | "live" | "blocked" | "moving" | "failed" | "unknown";
  node: string;
  open: number;
  in_doubt: number;
  to_place_again: number;
}

export interface PoolConnectionDetail {
  name: string;
  state: "unplaced" | "starting" | "sweeping" | "live" | "blocked" | "moving" | "failed";
  node: string;
  region: string;
  for_ms: number;
  epoch: number;
  from: string;
  to: string;
  why: string;
  trouble: string;
  order_latency_us: number;
  queue_wait_us: number;
  ends_with_session: number;
  adopted: number;
  open: number;
  in_doubt: number;
  to_place_again: number;
}

export interface PoolForecast {
  trend: "memory" | "disk" | "sync_time" | "lateness" | "latency" | "errors";
  exchange: string;
  value: number;
  limit: number;
  unit: "permille" | "us" | "per_hour";
  seconds_left: number;
  action: "watch" | "advise" | "evacuate" | "common_cause" | "over_budget";
  text: string;
}

export interface PoolFormat {
  level: number;
  newest: number;
  held_back_by: string[];
  not_reading: string[];
}

export interface PoolHedge {
  instrument: string;
  to_pool: string;
  to_instrument: string;
  size: string;
  order_max: string | "";
  removed: boolean;
  fills: number;
  orders: number;
  hedged: string;
  open: string;
  owed: string;
  waits_for: string;
  stuck: boolean;
}

export interface PoolList {
  behind: string;
  pools: Pool[];
}

export interface PoolLoss {
  of: "node" | "region";
  name: string;
  why_not: string;
  proven_ms?: number;
  live_again_ms?: number;
  proven_at_worst_ms?: number;
  live_again_at_worst_ms?: number;
}

export interface PoolSummary {
  name: string;
  state: "starting" | "healthy" | "degraded" | "down" | "removed" | "unknown";
  account: string;
  home: string;
  total_connections: number;
  healthy_connections: number | null;
  open: number;
  in_doubt: number;
  connections: PoolConnection[];
}

export interface Position {
  account: string;
  instrument: string;
  ours: string;
  beside: string | null;
  exchange: string | null;
  agree: boolean | null;
  agree_since_ms: number | null;
  compared_ms: number | null;
  compared_ago_ms: number | null;
  outdated_by: "liquidation" | "deleveraging" | "settlement" | null;
}

export interface PositionChange extends RuleChange {
  scope: string;
  pool: string;
  instrument: string;
  was: string;
  size: string;
  warnings: string[];
}

export interface PositionLeft {
  pool: string;
  instrument: string;
  size: string;
  why: string;
}

export interface PositionList {
  positions: Position[];
}

export interface Profit {
  realised: string | null;
  open: string | null;
  fees: string | null;
  funding: string | null;
  net: string | null;
  day: string | null;
}

export interface ProfitSample {
  at_ms: number;
  profit: string | null;
  currency: string;
}

export interface Program {
  name: string;
  hosts: ProgramHost[];
  failure: string | null;
}

export interface ProgramExit {
  how: string;
  at_ms: number;
  output: string;
}

export interface ProgramHost {
  node: string;
  state: "holding" | "waiting" | "starting" | "restarting" | "gone";
  version: string;
  last_exit: ProgramExit | null;
}

export interface Programs {
  programs: Program[];
}

export interface ProtocolFaultCounts {
  not_json?: number;
  wrong_shape?: number;
  unknown_reply?: number;
  foreign_channel?: number;
  bad_number?: number;
  unsolicited_error?: number;
  unknown_message?: number;
  unknown_word?: number;
}

export interface Proxy {
  id: string;
  group: string;
  exchange: string;
  type: "socks5" | "http" | "https" | "direct";
  endpoint: string;
  address: string;
  role: "primary" | "backup";
  residential: boolean;
  listed: boolean;
  state: "checking" | "ready" | "slow" | "ejected" | "banned" | "refused" | "draining" | "removed";
  cause: string;
  left_ms: number;
  active: boolean;
  check_due: boolean;
  score: ProxyScore;
  latency_us: number;
  success_permille: number;
  requests: number;
  failures: number;
  checks: number;
  budget_used_permille: number;
  sockets: number;
  sockets_max: number;
  sockets_shared: number;
  requests_per_minute_max: number;
  nodes: number;
  connections: string[];
  logins_accepted: string[];
  logins_refused: string[];
  waiting_for_orders: string[];
}

export interface ProxyCounts {
  proxies: number;
  ready: number;
  active: number;
  waiting: number;
  serving: boolean;
  failing: number;
}

export interface ProxyGroup {
  name: string;
  exchange: string;
  size: number;
  proxies: number;
  ready: number;
  waiting: number;
  rotations: number;
  trouble: string;
  list_trouble: string;
}

export interface ProxyScore {
  total: number;
  latency: number;
  success: number;
  budget: number;
}

export interface Readiness {
  status: "ok" | "degraded" | "starting" | "draining" | "not_ready";
  checks: ReadinessCheck[];
}

export interface ReadinessCheck {
  name: "stage" | "journal" | "trading" | "gateway";
  ok: boolean;
  why?: string;
}

export interface RefusalSample {
  at_ms: number;
  reason: string;
  count: number;
}

export interface RestartBackoff {
  first_ms: number;
  cap_ms: number;
  jitter_percent: number;
}

export interface RestartRecord {
  supervisor: string;
  child: string;
  incarnation: number;
  failed_at: string;
  reason: "normal" | "shutdown" | "killed" | "crashed" | "start_failed" | "peer_unavailable" | "stuck" | "refused";
  reason_text: string;
  restarted: string[];
  restarted_count: number;
  attempts: number;
  joined: number;
  away_ms: number;
  text: string;
}

export interface Restriction {
  scope: string;
  pool: string;
  instrument: string;
  cause: "liquidation" | "deleveraging" | "settlement" | "difference";
  change: string;
  at_ms: number;
  word: string | null;
}

export interface ResumeResult extends RuleChange {
  was_halted: boolean;
  warnings: string[];
  text: string;
}

export interface RevokeResult extends RuleChange {
  text: string;
}

export interface RoleCheck {
  role: "MASTER" | "HEDGE" | "STANDBY";
  epoch: number;
}

export interface RolloutNode {
  node: string;
  region: string;
  role: "MASTER" | "HEDGE" | "STANDBY";
  state: "synced" | "pending" | "applying" | "nack" | "differs" | "away";
  version: number;
  reason: string;
  after_restart: number;
}

export interface RolloutTrialNode {
  node: string;
  region: string;
  role: "MASTER" | "HEDGE" | "STANDBY";
  answer: "ack" | "nack" | "away";
  reason: string;
  plan: ConfigPlan | null;
}

export interface RuleChange {
  durable: boolean;
  halts: Halt[];
  restrictions: Restriction[];
}

export interface ShownProxy {
  id: string;
  state: "checking" | "ready" | "slow" | "ejected" | "banned" | "refused" | "draining" | "removed";
  active: boolean;
}

export interface StoryLine {
  at_ms: number | null;
  step: "sent" | "taken" | "changed" | "filled" | "ended";
  text: string;
}

export interface Strategies {
  keys: StrategyKey[];
  pools: Limited[];
  halts: Halt[];
  restrictions: Restriction[];
}

export interface StrategyKey extends Limited {
  may_trade: boolean;
  revoked: boolean;
  pools: string[];
  lease_ms: number;
  restore_within_ms: number;
  label_is_id: boolean;
  may_set_leverage: boolean;
  max_leverage?: string;
  flatten_on_lease_end_percent: string | null;
  created_ms: number;
  exclusive?: boolean;
  successor_within_ms?: number;
  saved_ms?: number;
  sessions: StrategySession[];
  open_orders: number;
  state: "revoked" | "read-only" | "halted" | "reduce-only" | "held" | "not held" | "active" | "node lost"
    | "cancelling" | "idle";
  lease_in_use_ms?: number;
}

export interface StrategySession {
  name: string;
  lease: number;
  timeout_ms: number;
  node_lost: boolean;
  nodes: string[];
  waiting?: boolean;
}

export interface SupervisionCounts {
  supervisors: number;
  workers: number;
  running: number;
  waiting: number;
  restarts: number;
  gave_up: number;
  circuits_open: number;
  zombies: number;
  dropped: number;
}

export interface TakeoverStep {
  name: "suspected" | "asked" | "voted" | "committed" | "barrier" | "acting";
  at_us: number;
}

export interface TickStep {
  above: string;
  tick: string;
}

export interface TopologyNode {
  name: string;
  region: string;
  role: "master" | "voter" | "learner" | "member";
  planned_role: "master" | "voter" | "learner" | "member";
  pools: TopologySite[];
}

export interface TopologyPlan {
  order_us: number;
  planned_order_us: number;
  nodes: TopologyNode[];
  steps: TopologyStep[];
  notes: string[];
}

export interface TopologySite {
  name: string;
  exchange_us: number;
  connections: number;
  planned_connections: number;
  pinned: number;
  order_us: number;
  planned_order_us: number;
}

export interface TopologyStep {
  action: "promote" | "transfer" | "demote" | "move";
  node: string;
  connection?: string;
  from?: string;
}

export interface TreeDetail {
  row: TreeRow;
  supervisor: TreeRow | null;
  records: RestartRecord[];
  events: NodeEvent[];
}

export interface TreeFold {
  path: string;
  children: number;
  troubled: number;
}

export interface TreeKillResult {
  path: string;
  at: string;
}

export interface TreeOutline {
  rows: TreeRow[];
  folds: TreeFold[];
  actors: number;
  troubled: number;
  partial: boolean;
}

export interface TreePage {
  rows: TreeRow[];
  next: string | null;
  dropped: number;
}

export interface TreeRestartResult {
  path: string;
  outcome: "started" | "ignored";
  incarnation: number | null;
  took_ms: number;
  at: string;
}

export interface TreeRow {
  path: string;
  type: "supervisor" | "worker";
  state: "starting" | "running" | "stopping" | "waiting" | "stopped" | "gone";
  since: string;
  in_state_ms: number;
  incarnation: number;
  restarts: number;
  strategy?: "one_for_one" | "one_for_all" | "rest_for_one" | "simple_one_for_one";
  children?: number;
  restarts_in_window?: number;
  restarts_allowed?: number;
  window_ms?: number;
  backoff?: RestartBackoff;
  gave_up?: boolean;
  ready: boolean | null;
  restart_in_ms?: number;
  circuit: "closed" | "open" | "half_open";
  exhausted: boolean;
  stalled: number;
  fenced: number;
  zombies: number;
  mailbox: number | null;
  fault?: string;
  last_end: ActorEnd | null;
}

export interface UnreachedAddress {
  address: string;
  why: string;
}

export interface Usage {
  instrument: string;
  pool: string;
  position: string;
  buying: string;
  selling: string;
  at_worst: string;
  max_position: string | null;
  used_percent: number | null;
  certain: boolean;
}

export interface VoterPlacement {
  name: "spread" | "metro";
  in_use: boolean;
  commit_us?: number;
  survives_region?: boolean;
  takeover_us?: number | null;
  voters?: string[];
  why_not?: string;
}

export interface WalletComparison {
  currency: string;
  since_ms: number;
  equity_change: string;
  counted: string;
  differs: boolean;
}
