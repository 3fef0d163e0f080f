import {call, keepToken, type Scope, streamProtocols, token} from "./login";
import {Subscription, type TableMessage, type ViewRequest} from "./subscription";
import type {ApiError} from "./types";

type Message = {seq: number} & (
  | {type: "hello"; scopes: Scope[]}
  | {type: "tick"; at_ms: number; uptime_ms: number}
  | {type: "error"; id: string; error: ApiError}
  | (TableMessage & {id: string})
);

const STALE_MS = 3000;
const GIVE_UP_MS = 5000;
const RETRY_MS = 1000;
const RENDER_INTERVAL_MS = 100;

/** The page's one WebSocket. It reconnects by itself, renews its subscriptions, and knows how old its data is. */
export class Stream {
  readonly dashboard = new Subscription("dashboard", {view: "dashboard"});
  scopes: Scope[] = [];
  needsToken = false;
  notice: string | undefined;
  /** When the login ends, by the node's clock. A configured token has no end. */
  loginEndsAt: number | undefined;
  onChange: () => void = () => {};

  /** When the latest message was sent, on this page's clock: a message that was held up on its way is old news. */
  newsAt = performance.now();

  private readonly subscriptions = new Map<string, Subscription>();
  private socket: WebSocket | undefined;
  private attempt = 0;
  private retryAt = 0;
  private lastSeq = 0;
  private lastId = 0;
  private leastDelay = Infinity; // from a tick's uptime to its arrival
  private lag = 0;
  private nodeTime = {at: Date.now(), seen: performance.now()};
  private loginDeadline = Infinity; // the same end, on this page's clock
  private isCurrent = false;
  private renderTimer: ReturnType<typeof setTimeout> | undefined;
  private nextRenderAt = 0;

  start(): void {
    setInterval(() => this.supervise(), 250);
    this.reconnect();
  }

  get isLive(): boolean {
    return this.isCurrent && performance.now() - this.newsAt < STALE_MS;
  }

  /** The node's wall clock, which stands still while the data does. */
  get now(): number {
    return this.nodeTime.at + Math.min(performance.now() - this.nodeTime.seen, 1000);
  }

  find(request: ViewRequest): Subscription | undefined {
    return this.subscriptions.get(JSON.stringify(request));
  }

  /** Follows a view until the returned function is called. Equal requests share a subscription. */
  hold(request: ViewRequest): () => void {
    const key = JSON.stringify(request);
    const held = this.subscriptions.get(key) ?? new Subscription(`v${++this.lastId}`, request);
    this.subscriptions.set(key, held);
    if (held.holders++ === 0) this.subscribe(held);
    return () =>
      queueMicrotask(() => {
        // whoever replaces the holder may want the same view
        if (--held.holders > 0) return;
        this.subscriptions.delete(key);
        this.send({type: "unsubscribe", id: held.id});
      });
  }

  /** Takes effect at once, also if the node does not answer. */
  endLogin(notice?: string): void {
    keepToken(null);
    [this.scopes, this.needsToken, this.notice] = [[], true, notice];
    [this.loginEndsAt, this.loginDeadline] = [undefined, Infinity];
    this.reconnect();
    this.changed();
  }

  reconnect(): void {
    const old = this.socket;
    this.socket = undefined;
    old?.close();
    this.isCurrent = false;
    this.retryAt = performance.now() + GIVE_UP_MS;
    const attempt = ++this.attempt;
    this.open(attempt).catch(() => attempt === this.attempt && this.onClosed());
  }

  /** A browser is not told why an upgrade failed, so the token is tried over HTTP first. */
  private async open(attempt: number): Promise<void> {
    const {status, body, error} = await call({method: "GET", path: "/api/v1/ui/session"});
    if (attempt !== this.attempt) return;
    if (status === 401 && token()) return this.endLogin("The login has expired, or the node no longer accepts it.");
    this.needsToken = status === 401;
    if (this.needsToken) this.scopes = [];
    if (error) return this.onClosed();
    this.scopes = body.scopes as Scope[]; // the halt button must not wait for a stream that may never open
    if (this.loginEndsAt !== body.ends_ms) this.loginDeadline = Infinity;
    this.loginEndsAt = body.ends_ms as number | undefined;
    this.changed();
    const socket = (this.socket = new WebSocket(
      `${location.origin.replace(/^http/, "ws")}/api/v1/stream`,
      streamProtocols(),
    ));
    [this.lastSeq, this.lag, this.leastDelay] = [0, 0, Infinity];
    socket.onmessage = ({data}) => socket === this.socket && this.receive(JSON.parse(data as string) as Message);
    socket.onclose = () => socket === this.socket && this.onClosed();
  }

  private onClosed(): void {
    this.isCurrent = false;
    this.retryAt = performance.now() + RETRY_MS;
    this.changed();
  }

  private supervise(): void {
    if (performance.now() >= this.loginDeadline) this.endLogin("The login has expired.");
    if (this.isLive || this.needsToken) return;
    this.changed();
    if (performance.now() > (this.isCurrent ? this.newsAt + GIVE_UP_MS : this.retryAt)) this.reconnect();
  }

  private receive(message: Message): void {
    const now = performance.now();
    if (message.seq !== ++this.lastSeq) return this.reconnect();
    if (message.type === "hello") {
      this.scopes = message.scopes;
      return this.subscriptions.forEach((each) => this.subscribe(each));
    }
    if (message.type === "tick") {
      this.leastDelay = Math.min(this.leastDelay, now - message.uptime_ms);
      this.lag = now - message.uptime_ms - this.leastDelay;
      this.nodeTime = {at: message.at_ms, seen: now};
      this.loginDeadline = now - this.lag + (this.loginEndsAt ?? Infinity) - message.at_ms;
    } else {
      const to = [this.dashboard, ...this.subscriptions.values()].find(({id}) => id === message.id);
      if (message.type === "error") to?.refuse(message.error);
      else to?.apply(message, now);
      this.isCurrent ||= to === this.dashboard;
    }
    if (this.isCurrent) this.newsAt = now - this.lag;
    this.changed();
  }

  private subscribe({id, request}: Subscription): void {
    this.send({type: "subscribe", id, ...request});
  }

  private send(message: object): void {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(message));
  }

  /** Draws at most ten times a second, and less often if drawing is slow, so that clicks get through. */
  private changed(): void {
    this.renderTimer ??= setTimeout(() => {
      this.renderTimer = undefined;
      const began = performance.now();
      this.onChange();
      this.nextRenderAt = began + Math.max(RENDER_INTERVAL_MS, Math.min(1000, 20 * (performance.now() - began)));
    }, this.nextRenderAt - performance.now());
  }
}

export const stream = new Stream();
