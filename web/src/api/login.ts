// The token that this tab acts with. It is kept for the tab alone, and sent only to the node that served the page.
import type {ApiError, CallerScopes} from "./types";

export type Scope = CallerScopes["scopes"][number];

const TOKEN_KEY = "caf-node.token";
const WANTED_VIEW_KEY = "caf-node.wanted-view";
const LOGIN_TIMEOUT_MS = 25_000; // A link works only once, so a busy node is waited for.

export function token(): string | null {
  return sessionStorage.getItem(TOKEN_KEY);
}

export function keepToken(text: string | null): void {
  if (text) sessionStorage.setItem(TOKEN_KEY, text);
  else sessionStorage.removeItem(TOKEN_KEY);
}

export interface Answer {
  status: number;
  body: Record<string, unknown>;
  error?: ApiError;
}
export interface Call {
  method: string;
  path: string;
  body?: object;
  node?: string;
  token?: string;
}

/** Rejects if the node does not answer. */
export async function call(request: Call, timeoutMs = 3000): Promise<Answer> {
  const headers: Record<string, string> = {"X-Caf-Node": "1"};
  const bearer = request.token ?? token();
  if (bearer) headers.Authorization = `Bearer ${bearer}`;
  if (request.node) headers["X-Caf-Relay"] = request.node;
  const response = await fetch(request.path, {
    method: request.method,
    headers,
    body: request.body && JSON.stringify(request.body),
    signal: AbortSignal.timeout(timeoutMs),
  });
  const body = (await response.json()) as Record<string, unknown>;
  return {status: response.status, body, error: body.error as ApiError | undefined};
}

/** For the login link, which names no view, and may open in another tab. */
export function rememberView(hash: string): void {
  if (hash.startsWith("#/")) localStorage.setItem(WANTED_VIEW_KEY, hash);
}

/** Trades the code of a login link for a token, and takes it out of the address. Returns what went wrong. */
export async function redeemLink(): Promise<string | undefined> {
  const code = /^#login=(.*)$/.exec(location.hash)?.[1];
  if (code === undefined) return undefined;
  history.replaceState(null, "", localStorage.getItem(WANTED_VIEW_KEY) ?? "#/map");
  localStorage.removeItem(WANTED_VIEW_KEY);
  try {
    const answer = await call({method: "POST", path: "/api/v1/ui/session", body: {code}}, LOGIN_TIMEOUT_MS);
    if (answer.error)
      return `This login link has been used or has expired.${token() ? " The earlier login still holds." : ""}`;
    keepToken(String(answer.body.token));
    return undefined;
  } catch {
    return "The node did not answer the login.";
  }
}

/** The WebSocket subprotocols: browsers have no other way to send a token there. */
export function streamProtocols(): string[] {
  const bytes = new TextEncoder().encode(token() ?? "");
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex ? ["caf-node.v1", `bearer.${hex}`] : ["caf-node.v1"];
}
