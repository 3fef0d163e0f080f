import type {VNode} from "preact";
import type {ClusterNode, Dashboard, Exchange} from "../api/types";
import {isHeard} from "../api/views";
import {age, count, counted, sum, title, words} from "../format";
import {nodeState, RoleBadge, roleClass, standing, State, toneOf} from "../parts/badges";
import {linkHere} from "../route";
import type {Box} from "./layout";
import type {Marker} from "./scene";

const CHIPS_MAX = 6;

export function roleOf({node}: Marker): string {
  return node ? standing(node) : "EXCHANGE";
}

export function boxStyle({x, y, width, height}: Box): Record<string, string> {
  return {left: `${x - width / 2}px`, top: `${y - height / 2}px`, width: `${width}px`, height: `${height}px`};
}

function NodeFigures({node, dashboard}: {node: ClusterNode; dashboard: Dashboard}): VNode {
  const owned = dashboard.pools.flatMap(({connections}) => connections).filter((each) => each.node === node.name);
  const forecast = node.forecasts?.[0];
  if (forecast && forecast.action !== "watch" && node.orders.known_in_doubt === 0)
    return (
      <span class="figures" title={forecast.text}>
        <b class="warn">
          {words(forecast.trend)} limit in {age(forecast.seconds_left * 1000)}
        </b>
      </span>
    );
  return (
    <span class="figures">
      <span class="chips" title={`Pool connections: ${owned.map(({name}) => name).join(", ") || "none"}`}>
        {owned.slice(0, CHIPS_MAX).map(({name, state}) => (
          <i key={name} class={isHeard(node) ? toneOf(state) : "bad"} />
        ))}
        {owned.length > CHIPS_MAX && `+${owned.length - CHIPS_MAX}`}
      </span>
      <span class="orders">{counted(node.orders.known_open, node.answers ? "order" : "pool order")}</span>
      {node.orders.known_in_doubt > 0 && <b class="bad">{count(node.orders.known_in_doubt)} in doubt</b>}
    </span>
  );
}

function ExchangeFigures({exchange: {links, location}}: {exchange: Exchange}): VNode {
  const [live, all] = [sum(links.map((each) => each.live)), sum(links.map((each) => each.connections))];
  return (
    <span class="figures">
      {location?.name && <span>{title(location.name)}</span>}
      <span class={live < all ? "warn" : undefined}>
        {count(live)}/{count(all)} live
      </span>
    </span>
  );
}

interface Props {
  marker: Marker;
  box: Box;
  dashboard: Dashboard;
  isCompact: boolean;
  isSelected: boolean;
  roundTrip?: string;
}

/** A marker's name and figures: a link, so that the keyboard and screen readers reach it. */
export function Card({marker, box, dashboard, isCompact, isSelected, roundTrip}: Props): VNode {
  const {node, exchange} = marker;
  const role = roleOf(marker);
  const isUnwell = node && isHeard(node) && nodeState(node) !== "up";
  const homes = dashboard.pools.filter(({home}) => node && isHeard(node) && home === node.name).map(({name}) => name);
  return (
    <a
      class={`marker ${roleClass(role)}${isCompact ? " compact" : ""}`}
      style={boxStyle(box)}
      data-marker={marker.key}
      aria-current={isSelected || undefined}
      href={linkHere({select: isSelected ? "" : marker.key})}
    >
      <b class="name">
        {node?.name ?? exchange?.name}
        {!marker.place && <small class="muted"> no location</small>}
      </b>
      <span class="standing">
        <RoleBadge role={role} />
        {isUnwell &&
          (isCompact ? (
            <b class="warn" title={nodeState(node)}>
              !
            </b>
          ) : (
            <State of={nodeState(node)} />
          ))}
        {roundTrip && !role.match(/UNREACHABLE|DOWN/) && <span class="muted">{roundTrip}</span>}
      </span>
      {!isCompact && node && <NodeFigures node={node} dashboard={dashboard} />}
      {homes.length > 0 && !isCompact && (
        <span class="muted home" title={`Sends the orders of ${homes.join(", ")} ahead of the log`}>
          home of {homes.join(", ")}
        </span>
      )}
      {!isCompact && exchange && <ExchangeFigures exchange={exchange} />}
    </a>
  );
}
