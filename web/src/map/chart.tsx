import type {VNode} from "preact";
import {useMemo, useRef} from "preact/hooks";
import type {Dashboard} from "../api/types";
import {counted} from "../format";
import {RoleBadge, roleClass, shapeOf} from "../parts/badges";
import {linkHere} from "../route";
import {Backdrop} from "./backdrop";
import {useCamera, useSize} from "./camera";
import {boxStyle, Card, roleOf} from "./cards";
import {type Box, curveBetween, pathOf, placeCards, type Placed, placeLabel, placePins, Room} from "./layout";
import {flatLens, globeLens, type Lens, type Point} from "./projection";
import {ProxyLabel} from "./proxies";
import {describeProxies} from "./proxy_text";
import {type Arc, arcsOf, labelledArcs, type Marker, markersOf, nearestArcKey, nodeKey} from "./scene";

const MOVE_SHOWN_MS = 2600;
type CardSizes = Record<"node" | "exchange", Point>;
const FULL_CARDS: CardSizes = {node: [176, 84], exchange: [150, 50]};
const COMPACT_CARDS: CardSizes = {node: [104, 40], exchange: [78, 40]};
const CROWDED_CARDS: CardSizes = {node: [130, 40], exchange: [104, 40]}; // a node's card has a round trip too
const LABEL_SIZE: Point = [58, 24];
const PROXY_LABEL_SIZE: Point = [160, 40];

interface Drawing {
  placed: Map<string, Placed>;
  arcs: Map<string, {path: string; label?: Box}>;
}

function draw(markers: Marker[], arcs: Arc[], labelled: Arc[], lens: Lens, size: Point, cards: CardSizes): Drawing {
  const room = new Room(size);
  room.take({x: size[0] / 2, y: size[1] - 22, width: size[0], height: 44}); // the legend and the zoom buttons
  room.take({x: 110, y: 26, width: 220, height: 52}); // the choice of map, globe or table
  const placed = placePins(markers, lens, room, size);
  const curves = arcs.flatMap((arc) => {
    const [from, to] = [placed.get(arc.from), placed.get(arc.to)];
    return from && to ? [{arc, curve: curveBetween(from, to, lens, arc.toExchange ? -0.13 : 0.15)}] : [];
  });
  const avoided = curves.flatMap(({arc, curve}) => (labelled.includes(arc) ? [curve] : []));
  // Nodes choose first: a node's card far from its pin misleads more than an exchange's.
  for (const kind of ["node", "exchange"] as const) {
    const pins = markers.flatMap((marker) => (marker[kind] && placed.get(marker.key)) ?? []);
    placeCards(pins, cards[kind], room, avoided);
  }
  const drawn = curves.map(({arc, curve}) => {
    const labelSize = arc.proxies ? PROXY_LABEL_SIZE : labelled.includes(arc) ? LABEL_SIZE : undefined;
    return [arc.key, {path: pathOf(curve), label: labelSize && placeLabel(curve, labelSize, room)}] as const;
  });
  return {placed, arcs: new Map(drawn)};
}

interface Move {
  name: string;
  from: string;
  to: string;
  orders: number;
  at: number;
}

/** The pool connections that have just changed their node. */
function useMoves({pools}: Dashboard): Move[] {
  const seen = useRef(new Map<string, Move>());
  const now = performance.now();
  seen.current = new Map(
    pools
      .flatMap(({connections}) => connections)
      .map((each) => {
        const last = seen.current.get(each.name);
        const orders = Math.max(each.open, each.in_doubt, each.to_place_again);
        const hasMoved = each.node !== "" && each.node !== last?.to;
        return [
          each.name,
          last && !hasMoved ? last : {name: each.name, from: last?.to ?? "", to: each.node, orders, at: now},
        ];
      }),
  );
  return [...seen.current.values()].filter(({from, at}) => from !== "" && now - at < MOVE_SHOWN_MS).slice(0, 12);
}

function Pin({marker, at: {site, pin, card}}: {marker: Marker; at: Placed}): VNode {
  const role = roleOf(marker);
  return (
    <g class={`pin ${roleClass(role)}`}>
      <path class="leader" d={`M${(site ?? pin).join(" ")}L${pin.join(" ")}${card ? `L${card.x} ${card.y}` : ""}`} />
      <g transform={`translate(${pin.join(" ")})`}>
        <circle class="halo" r={role === "MASTER" ? 20 : 13} />
        <circle class="disc" r="10" />
        <path d={shapeOf(role)} transform={role === "MASTER" ? undefined : "scale(.8)"} />
      </g>
    </g>
  );
}

function ArcLabel({arc, box, isSelected}: {arc: Arc; box: Box; isSelected: boolean}): VNode {
  const ends = [arc.from, arc.to].map((key) => key.replace(/^\w+:/, "")).join(" to ");
  const proxies = arc.proxies && describeProxies(arc.proxies);
  return (
    <a
      style={boxStyle(box)}
      class={`arc-label ${arc.state}${arc.toExchange ? " to-exchange" : ""}${proxies ? " proxied" : ""}`}
      href={linkHere({select: proxies ? arc.from : arc.toExchange ? arc.to : arc.key})}
      aria-current={isSelected || undefined}
      aria-label={proxies ? undefined : `${arc.label}, ${ends}`}
      title={proxies && `${ends}: ${proxies}`}
    >
      {arc.proxies ? <ProxyLabel label={arc.label} of={arc.proxies} /> : arc.label}
    </a>
  );
}

function Legend({note}: {note: string}): VNode {
  return (
    <p class="legend">
      {["MASTER", "HEDGE", "STANDBY", "EXCHANGE"].map((role) => (
        <RoleBadge key={role} role={role} />
      ))}
      <span>{note}</span>
    </p>
  );
}

interface Props {
  dashboard: Dashboard;
  isGlobe: boolean;
  selected: string;
}

/** The map, flat or as a globe: a canvas for the land, SVG for the arcs, and links for all that can be selected. */
export function Chart({dashboard, isGlobe, selected}: Props): VNode {
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const {camera, zoom, reset, handlers} = useCamera();
  const moves = useMoves(dashboard);
  const [markers, arcs] = [markersOf(dashboard), arcsOf(dashboard)];
  const hasSelection = markers.some(({key}) => key === selected);
  const focus = hasSelection ? selected : nodeKey(dashboard.cluster.master ?? "");
  const labelled = labelledArcs(arcs);
  const isCrowded = labelled.length === 0 && arcs.length > 0;
  const nearest = dashboard.exchanges.map(nearestArcKey);
  const isInFocus = (arc: Arc): boolean =>
    arc.toExchange && !hasSelection ? nearest.includes(arc.key) : [arc.from, arc.to].includes(focus);
  const stressed = arcs.filter((arc) => labelled.includes(arc) || isInFocus(arc) || arc.key === selected);
  const tripTo = ({key, exchange}: Marker): string | undefined => {
    const isItsArc = ({from, to}: Arc): boolean =>
      [from, to].includes(key) && (!!exchange || [from, to].includes(focus));
    return key === focus ? undefined : stressed.find((arc) => !labelled.includes(arc) && isItsArc(arc))?.label;
  };
  const isCompact = isCrowded || markers.length > 7 || size[0] < 640;
  const places = markers.flatMap(({place}) => place ?? []);
  const lens = useMemo(
    () => (isGlobe ? globeLens : flatLens)(places, size, camera),
    [JSON.stringify(places), size, camera],
  );
  const drawing = useMemo(
    () => draw(markers, arcs, labelled, lens, size, isCrowded ? CROWDED_CARDS : isCompact ? COMPACT_CARDS : FULL_CARDS),
    [lens, [...markers, ...arcs].map(({key}) => key).join(), arcs.map(({proxies}) => !proxies).join()],
  );
  const unnamed = markers.filter(({key}) => size[0] > 0 && !drawing.placed.get(key)?.card).length;
  const each = <Item extends {key: string}, At>(
    items: Item[],
    found: Map<string, At>,
    show: (item: Item, at: At) => VNode | undefined,
  ): (VNode | undefined)[] =>
    items.map((item) => (found.has(item.key) ? show(item, found.get(item.key) as At) : undefined));
  return (
    <div
      ref={frame}
      class="chart"
      tabIndex={0}
      role="group"
      {...handlers}
      aria-label={`${isGlobe ? "Globe" : "Map"} of the cluster. Arrow keys move it, plus and minus zoom.`}
    >
      <Backdrop lens={lens} size={size} />
      <svg class="arcs" aria-hidden="true">
        {each(arcs, drawing.arcs, (arc, {path}) => (
          <path
            key={arc.key}
            d={path}
            class={`arc ${arc.state}${arc.toExchange ? " to-exchange" : ""}${stressed.includes(arc) ? "" : " faint"}`}
          />
        ))}
        {each(markers, drawing.placed, (marker, at) => (
          <Pin key={marker.key} marker={marker} at={at} />
        ))}
      </svg>
      {each(
        markers,
        drawing.placed,
        (marker, {card}) =>
          card && (
            <Card
              key={marker.key}
              marker={marker}
              box={card}
              dashboard={dashboard}
              isCompact={isCompact}
              roundTrip={tripTo(marker)}
              isSelected={marker.key === selected}
            />
          ),
      )}
      {each(
        arcs,
        drawing.arcs,
        (arc, {label}) => label && <ArcLabel key={arc.key} arc={arc} box={label} isSelected={arc.key === selected} />,
      )}
      {moves.map(({name, from, to, orders, at}, place) => {
        const [start, end] = [drawing.placed.get(nodeKey(from)), drawing.placed.get(nodeKey(to))];
        return (
          start &&
          end && (
            <span
              key={`${name}@${at}`}
              class="move"
              aria-hidden="true"
              style={{
                offsetPath: `path("${pathOf(curveBetween(start, end, lens, 0.15))}")`,
                marginTop: `${place * 26}px`,
              }}
            >
              {name} · {counted(orders, "order")}
            </span>
          )
        );
      })}
      <Legend
        note={
          labelled.length === arcs.length
            ? "Arcs show round trips"
            : hasSelection
              ? `Round trips from ${focus.replace(/^\w+:/, "")}`
              : isCrowded
                ? "Round trips along the bright arcs"
                : "Exchanges: round trip from the nearest node"
        }
      />
      {unnamed > 0 && (
        <a class="button unnamed" href={linkHere({mode: "table"})}>
          {unnamed} more in the table
        </a>
      )}
      <div class="zoom">
        <button class="button" aria-label="Zoom in" onClick={() => zoom(1.25)}>
          +
        </button>
        <button class="button" aria-label="Zoom out" onClick={() => zoom(0.8)}>
          −
        </button>
        <button class="button" onClick={reset}>
          Fit
        </button>
      </div>
    </div>
  );
}
