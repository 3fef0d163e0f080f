import type {VNode} from "preact";
import type {TreeFold, TreeRow} from "../api/types";
import {count, counted, words} from "../format";
import type {Tone} from "../parts/badges";
import {linkHere, parameter} from "../route";
import {Budget} from "./budget";
import {Edges} from "./edges";
import type {Mark} from "./playback";
import {type Branch, branchesOf, budgetText, conditionOf, isWithin, nameOf} from "./tree";

interface Scene {
  marks: Map<string, Mark>;
  /** The actors in trouble, to which coloured lines lead from the root. */
  alerts: [path: string, tone: Tone][];
  selected: string;
  /** The picture is one stop for the Tab key. */
  tabStop: string;
}

const PART_SIGNS = {failed: "×", gave_up: "!", stopped: "↻"};
const compact = new Intl.NumberFormat("en-US", {notation: "compact"});

export function toneOfActor(row: TreeRow, marks: Map<string, Mark>): Tone {
  const mark = marks.get(row.path);
  return mark ? (mark.part === "stopped" ? "warn" : "bad") : conditionOf(row).tone;
}

function edgeTone(rows: TreeRow[], {alerts, marks}: Scene): Tone {
  // A restart colours only the lines that it has reached.
  const reached = rows.filter(({path}) => marks.has(path)).map((row) => toneOfActor(row, marks));
  const tones = alerts.filter(([path]) => rows.some((row) => isWithin(path, row.path))).map(([, tone]) => tone);
  return [...reached, ...tones].includes("bad") ? "bad" : (reached[0] ?? tones[0] ?? "good");
}

function Actor({row, scene}: {row: TreeRow; scene: Scene}): VNode {
  const {path, type, restarts, restarts_in_window: used = 0} = row;
  const [mark, condition] = [scene.marks.get(path), conditionOf(row)];
  const isSupervisor = type === "supervisor";
  const description = [
    `${path}: ${condition.text || "running"}`,
    restarts > 0 && `restarted ${counted(restarts, "time")}`,
    isSupervisor && `restart budget ${budgetText(row)}`,
  ];
  return (
    <a
      class={`tree-actor ${type} tone-${toneOfActor(row, scene.marks)}${mark?.isDown ? " down" : ""}`}
      href={linkHere({select: path, restart: ""})}
      title={description.filter(Boolean).join(", ")}
      tabIndex={path === scene.tabStop ? 0 : -1}
      aria-current={path === scene.selected || undefined}
      data-path={path}
      data-part={mark?.part}
      data-edge={isSupervisor ? edgeTone([row], scene) : undefined}
    >
      <span class="actor-name">
        <i class={condition.tone} />
        <span>{nameOf(path)}</span>
        {restarts > 0 && <small>↻{compact.format(restarts)}</small>}
      </span>
      {isSupervisor ? (
        <>
          <small class="actor-policy">
            <span>{condition.text || words(row.strategy ?? "").replace("simple ", "")}</span>
            <span class={used > 0 ? "used" : undefined}>
              {compact.format(used)}/{compact.format(row.restarts_allowed ?? 0)}
            </span>
          </small>
          <Budget row={row} />
        </>
      ) : (
        condition.text && <small>{condition.text}</small>
      )}
      {mark && (
        <b class="part-sign" role="img" aria-label={words(mark.part)}>
          {PART_SIGNS[mark.part]}
        </b>
      )}
    </a>
  );
}

/** Leads to a picture of this supervisor alone, which has more room, and from there to the table. */
function Fold({fold: {path, children, troubled}}: {fold: TreeFold}): VNode {
  const isAlone = parameter("path") === path;
  return (
    <a
      class="tree-fold"
      href={linkHere(isAlone ? {mode: "table"} : {path})}
      tabIndex={-1}
      data-edge={troubled > 0 ? "warn" : "good"}
    >
      <b>{count(children)} more</b>{" "}
      <span class={troubled > 0 ? "warn" : "muted"}>{troubled > 0 ? count(troubled) : "none"} in trouble</span>
    </a>
  );
}

function Subtree({branch: {row, workers, branches, fold}, scene}: {branch: Branch; scene: Scene}): VNode {
  return (
    <li class="tree-branch">
      <Actor row={row} scene={scene} />
      <ul>
        {workers.length > 0 && (
          <li class="tree-workers" data-edge={edgeTone(workers, scene)}>
            {workers.map((worker) => (
              <Actor key={worker.path} row={worker} scene={scene} />
            ))}
          </li>
        )}
        {branches.map((branch) => (
          <Subtree key={branch.row.path} branch={branch} scene={scene} />
        ))}
        {fold && (
          <li>
            <Fold fold={fold} />
          </li>
        )}
      </ul>
    </li>
  );
}

function moveFocus(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const from = event.target as HTMLAnchorElement;
  const links = [...(event.currentTarget as Element).querySelectorAll("a")];
  const [before, after] = [links.slice(0, links.indexOf(from)), links.slice(links.indexOf(from) + 1)];
  const item = from.closest("li");
  const targets: Record<string, Element | null | undefined> = {
    ArrowRight: after[0],
    ArrowLeft: from.previousElementSibling ?? from.closest("ul")?.previousElementSibling,
    ArrowDown: after.find((link) => !item?.contains(link)),
    ArrowUp: item?.previousElementSibling?.querySelector("a") ?? before.at(-1),
    Home: links[0],
    End: links.at(-1),
  };
  const target = targets[event.key];
  if (event.key in targets) event.preventDefault();
  if (target instanceof HTMLElement) target.focus();
}

export function Picture({rows, folds, marks}: {rows: TreeRow[]; folds: TreeFold[]; marks: Map<string, Mark>}): VNode {
  const selected = parameter("select");
  const roots = branchesOf(rows, folds);
  const alerts = rows
    .map((row): [string, Tone] => [row.path, conditionOf(row).tone])
    .filter(([, tone]) => tone === "bad" || tone === "warn");
  const tabStop = (rows.find(({path}) => path === selected) ?? roots[0]?.row)?.path ?? "";
  return (
    <div class="tree-picture" role="group" aria-label="Actors; the arrow keys move between them">
      <div class="tree-canvas" onKeyDown={moveFocus}>
        <Edges />
        <ul>
          {roots.map((branch) => (
            <Subtree key={branch.row.path} branch={branch} scene={{marks, alerts, selected, tabStop}} />
          ))}
        </ul>
      </div>
    </div>
  );
}

export function Legend(): VNode {
  return (
    <p class="tree-legend">
      <span>
        <span class="budget tone-warn" /> restart budget used
      </span>
      <span class="tone-bad">
        <b class="part-sign">{PART_SIGNS.failed}</b> failed
      </span>
      <span class="tone-warn">
        <b class="part-sign">{PART_SIGNS.stopped}</b> restarted with it
      </span>
      <span class="tone-bad">
        <b class="part-sign">{PART_SIGNS.gave_up}</b> gave up
      </span>
    </p>
  );
}
