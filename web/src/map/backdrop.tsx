import {geoGraticule, geoPath} from "d3-geo";
import type {VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import {feature} from "topojson-client";
import type {Topology} from "topojson-specification";
import atlas from "world-atlas/land-110m.json";
import {colour, theme} from "../theme";
import type {Lens, Point} from "./projection";

const topology = atlas as unknown as Topology;
const LAND = feature(topology, topology.objects.land ?? {type: "GeometryCollection", geometries: []});
const GRATICULE = geoGraticule().step([15, 15])();

function paintSphere(context: CanvasRenderingContext2D, {projection}: Lens): void {
  const [x, y] = projection.translate();
  const radius = projection.scale();
  const glow = context.createRadialGradient(x, y, radius, x, y, radius * 1.14);
  glow.addColorStop(0, `${colour("--accent")}38`);
  glow.addColorStop(1, `${colour("--accent")}00`);
  const sea = context.createRadialGradient(x - radius / 3, y - radius / 3, 0, x, y, radius);
  sea.addColorStop(0, colour("--sea-lit"));
  sea.addColorStop(1, colour("--sea-shade"));
  for (const [fill, size] of [
    [glow, 1.14],
    [sea, 1],
  ] as const) {
    context.beginPath();
    context.arc(x, y, radius * size, 0, 2 * Math.PI);
    context.fillStyle = fill;
    context.fill();
  }
}

function paint(context: CanvasRenderingContext2D, lens: Lens): void {
  const path = geoPath(lens.projection, context);
  if (lens.isGlobe) paintSphere(context, lens);
  context.beginPath();
  path(GRATICULE);
  context.strokeStyle = colour("--graticule");
  context.stroke();
  context.beginPath();
  path(LAND);
  context.fillStyle = colour("--land");
  context.fill();
  context.lineWidth = 0.8;
  context.lineJoin = "round";
  context.strokeStyle = colour("--coast");
  context.stroke();
}

/** Land and sea. It is painted only when the view moves. */
export function Backdrop({lens, size}: {lens: Lens; size: Point}): VNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const context = canvas.current?.getContext("2d");
    if (!context || size[0] === 0) return;
    context.canvas.width = size[0] * devicePixelRatio;
    context.canvas.height = size[1] * devicePixelRatio;
    context.scale(devicePixelRatio, devicePixelRatio);
    paint(context, lens);
  }, [lens, theme()]);
  return <canvas ref={canvas} aria-hidden="true" />;
}
