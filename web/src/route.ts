// All that chooses a view stands in the address, so that any view can be linked: #/orders?instrument=BTC-PERPETUAL

export type Parameters = Record<string, string>;

function parse(): {page: string; query: URLSearchParams} {
  const [, page = "", query = ""] = /^#\/([^?]*)\??(.*)$/.exec(location.hash) ?? [];
  return {page: page || "map", query: new URLSearchParams(query)};
}

export function page(): string {
  return parse().page;
}

export function parameter(name: string, otherwise = ""): string {
  return parse().query.get(name) || otherwise;
}

export function linkTo(name: string, parameters: Parameters = {}): string {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== "")).toString();
  return `#/${name}${query && "?"}${query}`;
}

/** This page with other parameters; an empty one is removed. */
export function linkHere(changes: Parameters): string {
  return linkTo(page(), {...Object.fromEntries(parse().query), ...changes});
}

export function choose(changes: Parameters): void {
  location.hash = linkHere(changes);
}
