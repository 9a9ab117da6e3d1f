/**
 * The nodes on a circle, with services in the centre. A large cluster without services is drawn as the grid
 * that the `topology` message suggests. A link's thickness shows its traffic.
 *
 * Clicking a link cuts or heals it, and clicking a node moves it across the partition. For the keyboard, the
 * diagram is one tab stop: the arrow keys move between nodes and links, and Enter or Space acts as a click.
 */

import { pluralize } from "@gossip-glomers/report";
import { isService } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { getLinkKey, moveToOtherSide, toggleLinks } from "../workspace/partition.ts";
import type { Traffic } from "./traffic.ts";

interface Props {
  readonly nodes: readonly string[];
  /** Null before the first run. */
  readonly traffic: Traffic | null;
  readonly cutLinks: readonly string[];
  readonly onChange: (cutLinks: readonly string[]) => void;
}

// Lengths are in pixels.
const WIDTH = 150;
const HEIGHT = 132;
const CENTER = { x: WIDTH / 2, y: HEIGHT / 2 + 3 };
const SERVICE_BOX = { width: 48, height: 18, pitch: 20 };
const LABEL_DISTANCE = 14;
const GRID_SIZE = 108;

/** A larger cluster is drawn without labels, and without the links that carried nothing. */
const MAX_LABELLED_NODES = 8;

const SMALL_CLUSTER = { circleRadius: 44, nodeRadius: 5, hitRadius: 12, minStroke: 1, strokeRange: 2 };
const LARGE_CLUSTER = { circleRadius: 54, nodeRadius: 3, hitRadius: 6, minStroke: 0.4, strokeRange: 1 };

interface NodePosition {
  readonly name: string;
  readonly angle: number;
  readonly x: number;
  readonly y: number;
}

interface Link {
  readonly key: string;
  readonly a: NodePosition;
  readonly b: NodePosition;
}

export function NetworkDiagram({ nodes, traffic, cutLinks, onChange }: Props): JSX.Element {
  const svg = useRef<SVGSVGElement>(null);
  const getButtonProps = useRovingFocus(svg);
  const isLarge = nodes.length > MAX_LABELLED_NODES;
  const sizes = isLarge ? LARGE_CLUSTER : SMALL_CLUSTER;
  const countByLink = traffic?.countByLink ?? new Map<string, number>();
  const maxCount = Math.max(...countByLink.values(), 1);
  const getStrokeStyle = (count: number): string =>
    count === 0 ? "" : `stroke-width:${sizes.minStroke + sizes.strokeRange * Math.sqrt(count / maxCount)}`;

  const services = listServices(countByLink);
  // A single node takes the centre, unless a service is there.
  const isCentred = nodes.length === 1 && services.length === 0;
  const radius = isCentred ? 0 : sizes.circleRadius;
  const positions = isLarge && services.length === 0 ? placeOnGrid(nodes) : placeOnCircle(nodes, radius);
  const links = listLinks(positions).filter(({ key }) => !isLarge || countByLink.has(key));

  const renderServiceLinks = (service: string): JSX.Element => (
    <g key={service} class="service">
      {positions.map(({ name, x, y }) => {
        const count = countByLink.get(getLinkKey(name, service)) ?? 0;
        const path = `M${x} ${y}L${CENTER.x} ${CENTER.y}`;
        return count > 0 && <path key={name} d={path} style={getStrokeStyle(count)} />;
      })}
    </g>
  );
  const renderLink = ({ key, a, b }: Link, index: number): JSX.Element => {
    const count = countByLink.get(key) ?? 0;
    const isCut = cutLinks.includes(key);
    const intactClass = count > 0 ? "link used" : "link";
    const path = `M${a.x} ${a.y}L${b.x} ${b.y}`;
    const toggle = (): void => onChange(toggleLinks(cutLinks, [key]));
    return (
      <g
        key={key}
        class={isCut ? "link is-cut" : intactClass}
        {...getButtonProps(nodes.length + index, isCut, toggle)}
      >
        <title>{`${a.name} and ${b.name}: ${pluralize(count, "message")}. Click to ${isCut ? "reconnect" : "disconnect"} this link.`}</title>
        <path class="line" d={path} style={isCut ? "" : getStrokeStyle(count)} />
        {isCut && traffic?.lossyLinks.has(key) && <LossMark x={(a.x + b.x) / 2} y={(a.y + b.y) / 2} />}
        <path class="hit-area" d={path} />
      </g>
    );
  };
  const renderNode = (position: NodePosition, index: number): JSX.Element => {
    const { name, x, y } = position;
    const unreachable = nodes.filter((other) => cutLinks.includes(getLinkKey(name, other)));
    const isInMinority = unreachable.length > nodes.length / 2;
    const move = (): void => onChange(moveToOtherSide(cutLinks, name, nodes));
    return (
      <g key={name} class="node" {...getButtonProps(index, isInMinority, move)}>
        <title>{`${name}: move to the other side of the partition`}</title>
        <circle cx={x} cy={y} r={sizes.nodeRadius} />
        {!isLarge && <NodeLabel position={position} isCentred={isCentred} />}
        <circle class="hit-area" cx={x} cy={y} r={sizes.hitRadius} />
      </g>
    );
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    <svg
      ref={svg}
      class="network"
      width={WIDTH}
      height={HEIGHT}
      role="group"
      aria-label="Network partition editor"
    >
      {services.map(renderServiceLinks)}
      {links.map(renderLink)}
      {services.map((service, index) => (
        <ServiceBox key={service} name={service} y={CENTER.y + index * SERVICE_BOX.pitch} />
      ))}
      {positions.map(renderNode)}
    </svg>
  );
}

/** Places the first node at the top. Two nodes go side by side instead. */
function placeOnCircle(nodes: readonly string[], radius: number): readonly NodePosition[] {
  const startAngle = nodes.length === 2 ? -Math.PI : -Math.PI / 2;
  return nodes.map((name, index) => {
    const angle = startAngle + (index / nodes.length) * 2 * Math.PI;
    return { name, angle, x: CENTER.x + radius * Math.cos(angle), y: CENTER.y + radius * Math.sin(angle) };
  });
}

/** Row by row, as in Maelstrom's grid topology. */
function placeOnGrid(nodes: readonly string[]): readonly NodePosition[] {
  const side = Math.ceil(Math.sqrt(nodes.length));
  const toOffset = (cell: number): number => (cell / (side - 1) - 0.5) * GRID_SIZE;
  return nodes.map((name, index) => ({
    name,
    angle: 0,
    x: CENTER.x + toOffset(index % side),
    y: CENTER.y + toOffset(Math.floor(index / side)),
  }));
}

function listLinks(positions: readonly NodePosition[]): readonly Link[] {
  return positions.flatMap((a, index) =>
    positions.slice(index + 1).map((b) => ({ key: getLinkKey(a.name, b.name), a, b })),
  );
}

function listServices(countByLink: ReadonlyMap<string, number>): readonly string[] {
  const endpoints = new Set([...countByLink.keys()].flatMap((link) => link.split(" ")));
  return [...endpoints].filter(isService);
}

function NodeLabel(props: { readonly position: NodePosition; readonly isCentred: boolean }): JSX.Element {
  const { name, angle, x, y } = props.position;
  const baselineShift = 4.5;
  const outward = {
    x: LABEL_DISTANCE * Math.cos(angle),
    y: LABEL_DISTANCE * Math.sin(angle) + baselineShift,
  };
  const offset = props.isCentred ? { x: 0, y: 22 } : outward;
  return (
    <text x={x + offset.x} y={y + offset.y}>
      {name}
    </text>
  );
}

function ServiceBox({ name, y }: { readonly name: string; readonly y: number }): JSX.Element {
  const { width, height } = SERVICE_BOX;
  return (
    <g class="service">
      <rect x={CENTER.x - width / 2} y={y - height / 2} width={width} height={height} rx={3} />
      <text x={CENTER.x} y={y + 4}>
        {name}
      </text>
    </g>
  );
}

/** A small cross, on a link that dropped a message. */
function LossMark({ x, y }: { readonly x: number; readonly y: number }): JSX.Element {
  return <path class="loss-mark" d={`M${x - 3.5} ${y - 3.5}l7 7m0 -7l-7 7`} />;
}

const FOCUS_STEP_BY_KEY: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

/**
 * Returns a function that builds the props to turn an SVG element into a toggle button. Its `index` counts
 * the nodes first, and then the links.
 */
function useRovingFocus(svg: { readonly current: SVGSVGElement | null }) {
  const [focusedIndex, setFocusedIndex] = useState(0);
  const moveFocus = (step: number): void => {
    // The document has the links first, so that the nodes are painted over them.
    const nodes = svg.current?.querySelectorAll<SVGElement>(".node") ?? [];
    const links = svg.current?.querySelectorAll<SVGElement>(".link") ?? [];
    const buttons = [...nodes, ...links];
    const nextIndex = (focusedIndex + step + buttons.length) % buttons.length;
    setFocusedIndex(nextIndex);
    buttons[nextIndex]?.focus();
  };
  return (index: number, isPressed: boolean, onPress: () => void) => ({
    role: "button" as const,
    // SVG attributes are case-sensitive, so `tabIndex` would have no effect.
    tabindex: index === focusedIndex ? 0 : -1,
    "aria-pressed": isPressed,
    onClick(): void {
      setFocusedIndex(index);
      onPress();
    },
    onKeyDown(event: KeyboardEvent): void {
      const step = FOCUS_STEP_BY_KEY[event.key];
      if (step !== undefined) moveFocus(step);
      else if (event.key === "Enter" || event.key === " ") onPress();
      else return;
      event.preventDefault();
    },
  });
}
