import type {VNode} from "preact";
import type {Table} from "../api/subscription";
import type {ClusterNode, TreeOutline, TreeRow} from "../api/types";
import {count, counted} from "../format";
import {RoleBadge, standing, State, type Tone} from "../parts/badges";
import {linkHere} from "../route";
import {toneOfActor} from "./picture";
import type {Mark} from "./playback";
import {type Branch, branchesOf} from "./tree";

export type Outline = Table<TreeRow, Omit<TreeOutline, "rows">>;

interface Point {
  x: number;
  y: number;
  tone: Tone;
  children: Point[];
}

const [WIDTH, HEIGHT] = [280, 56];

/** A whole tree from the top down, without names. */
function Thumbnail({rows, marks}: {rows: TreeRow[]; marks: Map<string, Mark>}): VNode {
  const points: Point[] = [];
  let width = 0;
  const place = ({row, workers, branches}: Branch, y: number): Point => {
    const leaves = workers.map((worker): Branch => ({row: worker, workers: [], branches: []}));
    const children = [...leaves, ...branches].map((child) => place(child, y + 1));
    const x = ((children[0]?.x ?? width) + (children.at(-1)?.x ?? width)) / 2;
    const point = {x, y, children, tone: toneOfActor(row, marks)};
    width += 1;
    points.push(point);
    return point;
  };
  branchesOf(rows, []).forEach((root) => place(root, 0));
  const [right, bottom] = [Math.max(1, ...points.map(({x}) => x)), Math.max(1, ...points.map(({y}) => y))];
  const at = (x: number, y: number): string => `${((x * WIDTH) / right).toFixed(1)} ${(y * HEIGHT) / bottom}`;
  const lines = points.flatMap(({x, y, children}) =>
    children.map((child) => `M${at(x, y)}C${at(x, y + 0.6)} ${at(child.x, y + 0.3)} ${at(child.x, child.y)}`),
  );
  const dots = (wanted: Tone): string =>
    points.flatMap(({x, y, tone}) => (tone === wanted ? [`M${at(x, y)}h0`] : [])).join("");
  return (
    <svg class="tree-thumbnail" viewBox={`-4 -4 ${WIDTH + 8} ${HEIGHT + 8}`} aria-hidden="true">
      <path class="tree-lines" d={lines.join("")} />
      {(["quiet", "good", "warn", "bad"] as const).map((tone) => (
        <path key={tone} class={tone} d={dots(tone)} />
      ))}
    </svg>
  );
}

interface Props {
  node: ClusterNode;
  outline?: Outline;
  marks: Map<string, Mark>;
  isSelected: boolean;
}

export function NodeCard({node, outline, marks, isSelected}: Props): VNode {
  const head = outline?.head;
  return (
    <a
      class="card tree-node"
      href={linkHere({node: node.name, select: "", path: "", after: "", restart: ""})}
      aria-current={isSelected || undefined}
    >
      <span class="node-summary">
        <b>{node.name}</b>
        <RoleBadge role={standing(node)} />
        {!head ? (
          <span class="muted">{outline?.error ? "no picture" : "…"}</span>
        ) : head.troubled > 0 ? (
          <State of={`${count(head.troubled)} in trouble`} tone="warn" />
        ) : (
          <span class="muted">{counted(head.actors, "actor")}</span>
        )}
      </span>
      <Thumbnail rows={outline?.rows ?? []} marks={marks} />
    </a>
  );
}
