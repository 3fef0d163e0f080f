// Figures as text. What is not known is a dash.

export const UNKNOWN = "–";

type Maybe = number | null | undefined;

export function count(value: Maybe): string {
  return value == null ? UNKNOWN : value.toLocaleString("en-US");
}

export function counted(value: number, noun: string): string {
  return `${count(value)} ${noun}${value === 1 ? "" : "s"}`;
}

export function percent(permille: Maybe): string {
  return permille == null ? UNKNOWN : `${(permille / 10).toFixed(permille < 100 ? 1 : 0)} %`;
}

export function latency(us: Maybe): string {
  if (!us) return UNKNOWN;
  return us < 1000 ? `${Math.round(us)} µs` : us < 10_000 ? `${(us / 1000).toFixed(1)} ms` : span(us / 1000);
}

export function span(ms: Maybe): string {
  if (ms == null) return UNKNOWN;
  if (ms < 999.5) return `${Math.max(0, Math.round(ms))} ms`;
  return ms < 10_000 ? `${(ms / 1000).toFixed(ms < 3000 ? 2 : 1)} s` : age(ms);
}

/** In whole units, for what keeps growing. */
export function age(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} d`;
}

/** In UTC, with the date unless that is `today`'s. */
export function time(at: string | Maybe, today: number, precision: "ms" | "s" = "ms"): string {
  const date = new Date(at || NaN);
  if (Number.isNaN(date.getTime())) return UNKNOWN;
  const text = date
    .toISOString()
    .slice(0, precision === "ms" ? 23 : 19)
    .replace("T", " ");
  return text.startsWith(new Date(today).toISOString().slice(0, 10)) ? text.slice(11) : text;
}

export function words(identifier: string): string {
  return identifier.replaceAll("_", " ");
}

/** The node's texts begin in lower case. One that begins with a name, such as quotes-1, stays as it is. */
export function sentence(text: string): string {
  return text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
}

export function title(slug: string): string {
  return slug.replace(/(^|-)(.)/g, (_, dash: string, letter: string) => (dash && " ") + letter.toUpperCase());
}

export const venueTitle = (venue: string): string => (venue === "okx" ? "OKX" : title(venue));

export function sum(values: Maybe[]): number {
  return values.reduce<number>((total, each) => total + (each ?? 0), 0);
}

/** To the cent in dollars and euros, and to the satoshi in a coin. */
export function money(value: string | Maybe, currency: string | null): string {
  if (value == null) return UNKNOWN;
  const places = /USD|EUR/.test(currency ?? "") ? 2 : 8;
  const text = Number(value).toLocaleString("en-US", {minimumFractionDigits: 2, maximumFractionDigits: places});
  return text === "-0.00" ? "0.00" : text;
}

/** For averages and quotients, which have more digits than anybody reads. Whole units are never rounded away. */
export function rounded(value: string | Maybe, digits = 7): string {
  if (value == null) return UNKNOWN;
  const isLarge = Math.abs(Number(value)) >= 10 ** digits;
  return Number(value).toLocaleString(
    "en-US",
    isLarge ? {maximumFractionDigits: 0} : {maximumSignificantDigits: digits},
  );
}

export function signed(figure: string): string {
  return /^[\d.,]*[1-9]/.test(figure) ? `+${figure}` : figure;
}
