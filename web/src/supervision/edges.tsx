// The browser lays the tree out, so that names wrap and fit. The lines follow the boxes.
import type {VNode} from "preact";
import {useLayoutEffect, useRef, useState} from "preact/hooks";

interface Edge {
  line: string;
  tone: string;
}

function lineBetween(parent: HTMLElement, child: HTMLElement): string {
  const [right, middle] = [parent.offsetLeft + parent.offsetWidth, parent.offsetTop + parent.offsetHeight / 2];
  const [x, y] = [child.offsetLeft, child.offsetTop + child.offsetHeight / 2];
  if (x < right) return `M${parent.offsetLeft + 7} ${middle}V${y - 7}q0 7 7 7H${x}`;
  const trunk = (right + x) / 2;
  const radius = Math.min(trunk - right, Math.abs(y - middle) / 2);
  const bend = Math.sign(y - middle) * radius;
  const toTrunk = `M${right} ${middle}H${trunk - radius}q${radius} 0 ${radius} ${bend}`;
  return `${toTrunk}V${y - bend}q0 ${bend} ${radius} ${bend}H${x}`;
}

function measure(canvas: Element): Edge[] {
  const edges = [...canvas.querySelectorAll<HTMLElement>("li [data-edge]")].flatMap((child) => {
    const parent = child.closest("ul")?.previousElementSibling;
    return parent instanceof HTMLElement ? [{line: lineBetween(parent, child), tone: child.dataset.edge ?? ""}] : [];
  });
  // Siblings share a trunk, so the coloured lines are drawn last.
  return edges.sort((a, b) => Number(a.tone !== "good") - Number(b.tone !== "good"));
}

/** Joins each element with `data-edge`, which holds the line's tone, to the element before its list. */
export function Edges(): VNode {
  const svg = useRef<SVGSVGElement>(null);
  const [edges, setEdges] = useState<Edge[]>([]);
  const update = (): void => {
    const measured = svg.current?.parentElement ? measure(svg.current.parentElement) : [];
    setEdges((drawn) => (JSON.stringify(drawn) === JSON.stringify(measured) ? drawn : measured));
  };
  useLayoutEffect(update);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(update);
    if (svg.current?.parentElement) observer.observe(svg.current.parentElement);
    return () => observer.disconnect();
  }, []);
  return (
    <svg ref={svg} class="tree-edges" aria-hidden="true">
      {edges.map(({line, tone}, at) => (
        <path key={at} d={line} class={`tone-${tone}`} />
      ))}
    </svg>
  );
}
