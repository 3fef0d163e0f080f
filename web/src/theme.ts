// Dark or light: as the system prefers, until the user chooses.

export type Theme = "dark" | "light";

const THEME_KEY = "caf-node.theme";
const prefersLight = matchMedia("(prefers-color-scheme: light)");

export function theme(): Theme {
  const chosen = localStorage.getItem(THEME_KEY);
  return chosen === "dark" || chosen === "light" ? chosen : prefersLight.matches ? "light" : "dark";
}

export function chooseTheme(chosen: Theme): void {
  localStorage.setItem(THEME_KEY, chosen);
}

/** Before each drawing, so that canvases read the right colours. */
export function applyTheme(): void {
  const {dataset} = document.documentElement;
  if (dataset.theme !== theme()) dataset.theme = theme();
}

/** A colour of theme.css, for a canvas. */
export function colour(variable: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(variable).trim();
}
