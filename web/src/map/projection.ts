// From the Earth to the screen, flat or as a globe. Pure.
import {
  geoCentroid,
  geoDistance,
  geoInterpolate,
  geoNaturalEarth1,
  geoOrthographic,
  type GeoProjection,
  geoRotation,
} from "d3-geo";
import type {Place} from "../api/types";

export type Point = [x: number, y: number];

/** How the user has moved the view from the one that shows all places: by pixels, at zoom 1. */
export interface Camera {
  zoom: number;
  x: number;
  y: number;
}

export interface Lens {
  projection: GeoProjection;
  isGlobe: boolean;
  /** Undefined on the far side of the globe. */
  locate: (place: Place) => Point | undefined;
  /** The point at `t` (0 to 1) of the way between two places. On the globe it rises to `lift` times the distance. */
  between: (from: Place, to: Place, lift: number) => (t: number) => Point | undefined;
}

const RADIANS = Math.PI / 180;
const degreesOf = (place: Place): Point => [place.longitude, place.latitude];

function centreOf(places: Place[]): Point {
  const centre = geoCentroid({type: "MultiPoint", coordinates: places.map(degreesOf)});
  return centre.some(Number.isNaN) ? [20, 20] : centre;
}

/** The map is cut in the widest stretch without a place. */
function middleLongitude(places: Place[]): number {
  const sorted = places.map(({longitude}) => longitude).sort((a, b) => a - b);
  const gaps = sorted.map((west, at) => ({west, width: (sorted[at + 1] ?? (sorted[0] ?? 0) + 360) - west}));
  const [widest] = gaps.sort((a, b) => b.width - a.width);
  return widest ? widest.west + widest.width / 2 - 180 : 10;
}

export function flatLens(places: Place[], [width, height]: Point, camera: Camera): Lens {
  const projection = geoNaturalEarth1()
    .rotate([-middleLongitude(places), 0])
    .scale(1)
    .translate([0, 0]);
  const locate = (place: Place): Point => projection(degreesOf(place)) ?? [0, 0];
  const points =
    places.length > 0
      ? places.map(locate)
      : ([
          [-2.6, -1.2],
          [2.6, 1],
        ] as Point[]);
  const extent = (axis: 0 | 1): Point => [
    Math.min(...points.map((each) => each[axis])),
    Math.max(...points.map((each) => each[axis])),
  ];
  const [[left, right], [top, bottom]] = [extent(0), extent(1)];
  const fitting = Math.min(
    (width * (places.length > 7 ? 0.72 : 0.62)) / (right - left),
    (height * 0.5) / (bottom - top),
    width * 0.6,
  );
  const scale = fitting * camera.zoom;
  projection
    .scale(scale)
    .translate([
      width / 2 - (scale * (left + right)) / 2 + camera.x * camera.zoom,
      height * 0.47 - (scale * (top + bottom)) / 2 + camera.y * camera.zoom,
    ]);
  const between: Lens["between"] = (from, to) => {
    const [[x0, y0], [x1, y1]] = [locate(from), locate(to)];
    return (t) => [x0 + (x1 - x0) * t, y0 + (y1 - y0) * t];
  };
  return {projection, isGlobe: false, locate, between};
}

export function globeLens(places: Place[], [width, height]: Point, camera: Camera): Lens {
  const unzoomed = Math.min(width, height) * 0.43;
  const radius = unzoomed * camera.zoom;
  const [longitude, latitude] = centreOf(places);
  const turn: Point = [
    -longitude + camera.x / unzoomed / RADIANS,
    Math.max(-90, Math.min(90, -latitude * 0.8 - camera.y / unzoomed / RADIANS)),
  ];
  const rotate = geoRotation(turn);
  const project = (degrees: Point, altitude: number): Point | undefined => {
    const [lambda = 0, phi = 0] = rotate(degrees).map((angle) => angle * RADIANS);
    const [x, y] = [Math.cos(phi) * Math.sin(lambda) * (1 + altitude), Math.sin(phi) * (1 + altitude)];
    const isHidden = Math.cos(phi) * Math.cos(lambda) < 0 && x * x + y * y <= 1;
    return isHidden ? undefined : [width / 2 + radius * x, height / 2 - radius * y];
  };
  const between: Lens["between"] = (from, to, lift) => {
    const along = geoInterpolate(degreesOf(from), degreesOf(to));
    const peak = lift * geoDistance(degreesOf(from), degreesOf(to));
    return (t) => project(along(t), peak * Math.sin(Math.PI * t));
  };
  const projection = geoOrthographic()
    .rotate(turn)
    .scale(radius)
    .translate([width / 2, height / 2]);
  return {projection, isGlobe: true, locate: (place) => project(degreesOf(place), 0), between};
}
