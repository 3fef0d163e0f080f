import type {VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import uPlot from "uplot";
import {colour, theme} from "../theme";

interface Props {
  label: string;
  seconds: number[];
  values: (number | null)[];
  format: (value: number | null) => string;
}

const HEIGHT = 40;

/** A small plot from zero, with its latest and highest values as text. */
export function Plot({label, seconds, values, format}: Props): VNode {
  const frame = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  useLayoutEffect(() => {
    const element = frame.current;
    if (!element) return undefined;
    const stroke = colour("--accent");
    const made = (plot.current = new uPlot(
      {
        width: element.clientWidth,
        height: HEIGHT,
        padding: [2, 0, 1, 0],
        legend: {show: false},
        cursor: {show: false},
        axes: [{show: false}, {show: false}],
        scales: {x: {time: false}, y: {range: (_, __, most) => [0, most || 1]}},
        series: [{}, {stroke, fill: `${stroke}26`, width: 1.5, points: {show: false}}],
      },
      [seconds, values],
      element,
    ));
    const resizes = new ResizeObserver(() => made.setSize({width: element.clientWidth, height: HEIGHT}));
    resizes.observe(element);
    return () => {
      resizes.disconnect();
      made.destroy();
    };
  }, [theme()]);
  useLayoutEffect(() => plot.current?.setData([seconds, values]), [seconds[0], seconds.at(-1)]);
  const known = values.filter((each): each is number => each !== null);
  return (
    <figure class="plot">
      <figcaption>
        {label}
        <b>{format(values.at(-1) ?? null)}</b>
      </figcaption>
      <div ref={frame} aria-hidden="true" />
      <small>peak {format(known.length > 0 ? Math.max(...known) : null)}</small>
    </figure>
  );
}
