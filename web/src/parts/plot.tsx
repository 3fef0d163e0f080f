import type {VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import uPlot from "uplot";
import {colour, theme} from "../theme";

type Values = (number | null)[];

export interface Line {
  name: string;
  values: Values;
}

interface Props {
  label: string;
  seconds: number[];
  format: (value: number | null) => string;
}

const SMALL_HEIGHT = 40;
const HEIGHT = 150;
const COLOURS = ["--accent", "--warn", "--good", "--exchange", "--bad", "--standby"];
const TIME_STEPS = [5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 14_400, 21_600, 43_200];

const colourOf = (line: number): string => COLOURS[line % COLOURS.length] ?? "";
const knownOf = (values: Values): number[] => values.filter((each) => each !== null);

/** As wide as its parent. `options` is read again when the theme or the number of lines changes. */
function Canvas({data, options}: {data: uPlot.AlignedData; options: () => Omit<uPlot.Options, "width">}): VNode {
  const frame = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  useLayoutEffect(() => {
    const element = frame.current;
    if (!element) return undefined;
    const all = {width: element.clientWidth, legend: {show: false}, cursor: {show: false}, ...options()};
    const made = (plot.current = new uPlot(all, data, element));
    const resizes = new ResizeObserver(() => made.setSize({width: element.clientWidth, height: all.height}));
    resizes.observe(element);
    return () => {
      resizes.disconnect();
      made.destroy();
    };
  }, [theme(), data.length]);
  useLayoutEffect(() => plot.current?.setData(data), [data.join()]);
  return <div ref={frame} aria-hidden="true" />;
}

/** A small plot from zero, with its latest and highest values as text. */
export function Plot({label, seconds, values, format}: Props & {values: Values}): VNode {
  const known = knownOf(values);
  return (
    <figure class="plot">
      <figcaption>
        {label}
        <b>{format(values.at(-1) ?? null)}</b>
      </figcaption>
      <Canvas
        data={[seconds, values]}
        options={() => ({
          height: SMALL_HEIGHT,
          padding: [2, 0, 1, 0],
          axes: [{show: false}, {show: false}],
          scales: {x: {time: false}, y: {range: (_, __, most) => [0, most || 1]}},
          series: [
            {},
            {stroke: colour("--accent"), fill: `${colour("--accent")}26`, width: 1.5, points: {show: false}},
          ],
        })}
      />
      <small>peak {format(known.length > 0 ? Math.max(...known) : null)}</small>
    </figure>
  );
}

function axesOf(format: Props["format"]): uPlot.Axis[] {
  const both = {stroke: colour("--muted"), font: "11px Inter, system-ui, sans-serif", ticks: {show: false}};
  const clock = (second: number, step: number): string =>
    new Date(second * 1000).toISOString().slice(11, step < 60 ? 19 : 16);
  return [
    {
      ...both,
      size: 22,
      space: 70,
      incrs: TIME_STEPS,
      grid: {show: false},
      values: (_, marks, __, ___, step) => marks.map((each) => clock(each, step)),
    },
    {
      ...both,
      space: 26,
      grid: {stroke: colour("--line"), width: 1},
      size: (_, texts: string[] | null) => 12 + 7 * Math.max(4, ...(texts ?? []).map(({length}) => length)),
      values: (_, marks) => marks.map((each) => (each === 0 ? "0" : format(each))),
    },
  ];
}

interface LinesProps extends Props {
  note: string;
  lines: Line[];
  empty: string; // why there may be nothing
  topMin: number; // the axis reaches at least so far, so that noise stays small
}

/** A card with lines over the time in UTC. The legend has each line's latest value. */
export function LinePlot({label, note, seconds, lines, format, empty, topMin}: LinesProps): VNode {
  const hasData = seconds.length > 1 && lines.some(({values}) => knownOf(values).length > 0);
  const series = (at: number): uPlot.Series => {
    const stroke = colour(colourOf(at));
    return {stroke, width: 1.5, points: {size: 3, fill: stroke}};
  };
  return (
    <section class="card line-plot" aria-label={label}>
      <header>
        <h2>{label}</h2>
        <span class="muted">{note}</span>
      </header>
      {hasData ? (
        <>
          <Canvas
            data={[seconds, ...lines.map(({values}) => values)]}
            options={() => ({
              height: HEIGHT,
              axes: axesOf(format),
              scales: {x: {time: false}, y: {range: (_, least, most) => [Math.min(0, least), Math.max(topMin, most)]}},
              series: [{}, ...lines.map((_, at) => series(at))],
            })}
          />
          <ul>
            {lines.map(({name, values}, at) => (
              <li key={name}>
                <i style={{background: `var(${colourOf(at)})`}} /> {name} <b>{format(values.at(-1) ?? null)}</b>
              </li>
            ))}
          </ul>
        </>
      ) : (
        <p class="empty">{empty}</p>
      )}
    </section>
  );
}
