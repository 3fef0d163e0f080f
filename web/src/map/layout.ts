// Where pins, cards, arcs and their labels go, so that none covers another. Pure.
import type {Place} from "../api/types";
import type {Lens, Point} from "./projection";

/** By its centre. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Placed {
  place: Place | null;
  site?: Point;
  pin: Point;
  angle: number;
  card?: Box;
}

export type Curve = (Point | undefined)[];

interface Limits {
  reach?: number;
  avoids?: Point[];
}

const PIN_SIZE = 22;
const CURVE_STEPS = 40;

export function overlaps(a: Box, b: Box, gap = 0): boolean {
  return Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;
}

function boxAt([x, y]: Point, [width, height]: Point): Box {
  return {x, y, width, height};
}

/** Boxes that have found room on a screen. */
export class Room {
  private readonly taken: Box[] = [];

  constructor(private readonly size: Point) {}

  isFree(box: Box, gap: number): boolean {
    const isInside =
      Math.min(box.x, this.size[0] - box.x) >= box.width / 2 + 4 &&
      Math.min(box.y, this.size[1] - box.y) >= box.height / 2 + 4;
    return isInside && !this.taken.some((other) => overlaps(box, other, gap));
  }

  take(box: Box): Box {
    this.taken.push(box);
    return box;
  }

  /** The free place nearest to `around`, the direction `angle` first. Undefined if there is none within reach. */
  takeNear(around: Point, size: Point, angle: number, gap: number, limits: Limits = {}): Box | undefined {
    const {reach = Math.max(...this.size), avoids = []} = limits;
    for (let distance = 0; distance < reach; distance += 6)
      for (let step = 0; step < 24; ++step) {
        const turned = angle + ((step % 2 ? -1 : 1) * Math.ceil(step / 2) * Math.PI) / 12;
        const radius = distance * (1 - step / 40); // the preferred direction is tried farther out
        const box = boxAt([around[0] + Math.cos(turned) * radius * 1.6, around[1] + Math.sin(turned) * radius], size);
        if (this.isFree(box, gap) && !avoids.some((point) => overlaps(box, boxAt(point, [0, 0]), gap)))
          return this.take(box);
      }
    return undefined;
  }
}

/** Markers of one place fan out around it; those without a place stand at the bottom. Off-screen ones are left out. */
export function placePins(
  markers: {key: string; place: Place | null}[],
  lens: Lens,
  room: Room,
  screen: Point,
): Map<string, Placed> {
  const isOnScreen = ([x, y]: Point): boolean => x >= 0 && y >= 0 && x <= screen[0] && y <= screen[1];
  const sited = markers.flatMap(({key, place}) => {
    const at = place ? lens.locate(place) : ([screen[0] / 2, screen[1] - 110] as Point);
    return at && isOnScreen(at) ? [{key, place, at}] : [];
  });
  const middle = (axis: 0 | 1): number => sited.reduce((total, {at}) => total + at[axis], 0) / sited.length;
  const outwards = ([x, y]: Point): number => Math.atan2(y - middle(1), x - middle(0));
  const pinned = sited.map((each) => {
    const fellows = sited.filter(({at}) => Math.hypot(at[0] - each.at[0], at[1] - each.at[1]) < 4);
    const radius = fellows.length > 1 ? Math.max(16, fellows.length * 5.5) : 0;
    const angle = (2 * Math.PI * fellows.indexOf(each)) / fellows.length - Math.PI / 2;
    const fanned: Point = [each.at[0] + radius * Math.cos(angle), each.at[1] + radius * Math.sin(angle)];
    const {x, y} = room.takeNear(fanned, [PIN_SIZE, PIN_SIZE], outwards(fanned), 0) ?? boxAt(fanned, [0, 0]);
    return {...each, pin: [x, y] as Point, angle: radius > 0 ? angle : outwards(fanned)};
  });
  return new Map(
    pinned.map(({key, place, at, pin, angle}) => [key, {place, site: place ? at : undefined, pin, angle}]),
  );
}

/** Each beside its pin, and off the `curves` where that keeps it near. On a full screen some get none. */
export function placeCards(pins: Iterable<Placed>, size: Point, room: Room, curves: Curve[]): void {
  const avoids = curves.flat().filter((point): point is Point => point !== undefined);
  for (const each of pins)
    each.card =
      room.takeNear(each.pin, size, each.angle, 8, {reach: size[0], avoids}) ??
      room.takeNear(each.pin, size, each.angle, 8);
}

/** From pin to pin. `bow` is how far it bends, as a part of its length. */
export function curveBetween(from: Placed, to: Placed, lens: Lens, bow: number): Curve {
  const [dx, dy] = [to.pin[0] - from.pin[0], to.pin[1] - from.pin[1]];
  const length = Math.hypot(dx, dy) || 1;
  const base = from.place && to.place ? lens.between(from.place, to.place, Math.abs(bow) / 2) : () => [0, 0] as Point;
  const [start = from.pin, end = to.pin] = [base(0), base(1)];
  const bend = Math.sign(bow) * Math.max(length < 120 ? 18 : 0, length * Math.abs(bow) * (lens.isGlobe ? 0.3 : 1));
  const normal = (dx < 0 ? -bend : bend) / length;
  return Array.from({length: CURVE_STEPS + 1}, (_, step) => {
    const t = step / CURVE_STEPS;
    const point = base(t);
    const swell = 4 * t * (1 - t) * normal;
    const shift = (axis: 0 | 1): number => (from.pin[axis] - start[axis]) * (1 - t) + (to.pin[axis] - end[axis]) * t;
    return point && [point[0] + shift(0) + dy * swell, point[1] + shift(1) - dx * swell];
  });
}

export function pathOf(curve: Curve): string {
  return curve
    .map((point, at) => (point ? `${curve[at - 1] ? "L" : "M"}${point[0].toFixed(1)} ${point[1].toFixed(1)}` : ""))
    .join("");
}

/** On the curve, as near to its middle as there is room; else beside its middle. */
export function placeLabel(curve: Curve, size: Point, room: Room): Box | undefined {
  const candidates = [20, 17, 23, 14, 26, 11, 29, 8, 32].flatMap((step) => (curve[step] ? [curve[step]] : []));
  const free = candidates.map((point) => boxAt(point, size)).find((box) => room.isFree(box, 3));
  return free
    ? room.take(free)
    : candidates[0] && room.takeNear(candidates[0], size, Math.PI / 2, 3, {reach: Math.max(72, size[0])});
}
