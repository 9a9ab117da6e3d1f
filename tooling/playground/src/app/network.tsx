/**
 * The cluster, as its nodes talk to each other. A click on a link cuts it; a click on a node moves it across the cut. With the keyboard,
 * arrows lead from one to the next, and Enter does what a click does.
 */
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { linkOf, movedAcross, toggled } from "../cut.ts";

interface Props {
  readonly nodes: readonly string[];
  /** How many messages each link carried. */
  readonly traffic: ReadonlyMap<string, number>;
  /** The links on which a message was lost. */
  readonly lossy: ReadonlySet<string>;
  readonly cut: readonly string[];
  readonly change: (links: readonly string[]) => void;
}

const WIDTH = 150;
const HEIGHT = 132;
const MIDDLE = { x: WIDTH / 2, y: HEIGHT / 2 + 3 };

export function Network({ nodes, traffic, lossy, cut, change }: Props): JSX.Element {
  const group = useRef<SVGSVGElement>(null);
  const [active, activate] = useState(0);
  const isLarge = nodes.length > 8;
  const radius = nodes.length === 1 ? 0 : isLarge ? 54 : 44;
  const places = nodes.map((name, index) => {
    // Two stand side by side; of more, the first is on top.
    const angle = (index / nodes.length) * 2 * Math.PI - (nodes.length === 2 ? Math.PI : Math.PI / 2);
    return { name, angle, x: MIDDLE.x + radius * Math.cos(angle), y: MIDDLE.y + radius * Math.sin(angle) };
  });
  const most = Math.max(...traffic.values(), 1);
  const thick = (count: number): string =>
    count === 0 ? "" : `stroke-width:${(isLarge ? 0.4 : 1) + (isLarge ? 1 : 2) * Math.sqrt(count / most)}`;
  const services = [...new Set([...traffic.keys()].flatMap((link) => link.split(" ")))].filter(
    // While the number of nodes changes, the traffic is still that of the run before.
    (name) => !/^n\d+$/.test(name),
  );
  const links = places
    .flatMap((a, index) => places.slice(index + 1).map((b) => ({ a, b, link: linkOf(a.name, b.name) })))
    .filter(({ link }) => !isLarge || traffic.has(link));

  const step = (event: KeyboardEvent): void => {
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    // Links are drawn first, so that nodes lie upon them, but nodes come first here.
    const all = [".node", ".link"].flatMap((kind) => [
      ...(group.current?.querySelectorAll<SVGElement>(kind) ?? []),
    ]);
    const next = (active + by + all.length) % all.length;
    activate(next);
    all[next]?.focus();
  };
  const asButton = (index: number, isPressed: boolean, act: () => void) => ({
    role: "button" as const,
    // In a picture, names of attributes keep their capitals, and `tabIndex` would be another one.
    tabindex: index === active ? 0 : -1,
    "aria-pressed": isPressed,
    onClick: () => {
      activate(index);
      act();
    },
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== "Enter" && event.key !== " ") return step(event);
      event.preventDefault();
      act();
    },
  });
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot stand in a picture
    <svg
      ref={group}
      class="network"
      width={WIDTH}
      height={HEIGHT}
      role="group"
      aria-label="The network: cut it here"
    >
      {services.map((service) => (
        <g key={service} class="service">
          {places.map(({ name, x, y }) => {
            const count = traffic.get(linkOf(name, service)) ?? 0;
            return (
              count > 0 && <path key={name} d={`M${x} ${y}L${MIDDLE.x} ${MIDDLE.y}`} style={thick(count)} />
            );
          })}
        </g>
      ))}
      {links.map(({ a, b, link }, index) => {
        const [count, isCut] = [traffic.get(link) ?? 0, cut.includes(link)];
        const line = `M${a.x} ${a.y}L${b.x} ${b.y}`;
        return (
          <g
            key={link}
            class={`link ${isCut ? "is-cut" : count > 0 ? "used" : ""}`}
            {...asButton(nodes.length + index, isCut, () => change(toggled(cut, [link])))}
          >
            <title>{`${a.name} and ${b.name}: ${count} messages. Click to ${isCut ? "heal" : "cut"} this link.`}</title>
            <path class="line" d={line} style={isCut ? "" : thick(count)} />
            {isCut && lossy.has(link) && (
              <path class="x" d={`M${(a.x + b.x) / 2 - 3.5} ${(a.y + b.y) / 2 - 3.5}l7 7m0 -7l-7 7`} />
            )}
            <path class="grip" d={line} />
          </g>
        );
      })}
      {services.map((service, index) => (
        <g key={service} class="service">
          <rect x={MIDDLE.x - 24} y={MIDDLE.y - 9 + index * 20} width={48} height={18} rx={3} />
          <text x={MIDDLE.x} y={MIDDLE.y + 4 + index * 20}>
            {service}
          </text>
        </g>
      ))}
      {places.map(({ name, angle, x, y }, index) => {
        const out = radius === 0 ? 0 : 14;
        const isApart =
          nodes.length > 1 &&
          nodes.filter((other) => cut.includes(linkOf(name, other))).length > nodes.length / 2;
        return (
          <g
            key={name}
            class="node"
            {...asButton(index, isApart, () => change(movedAcross(cut, name, nodes)))}
          >
            <title>{`${name}: move it across the cut`}</title>
            <circle cx={x} cy={y} r={isLarge ? 3 : 5} />
            {!isLarge && (
              <text x={x + out * Math.cos(angle)} y={y + out * Math.sin(angle) + (radius === 0 ? 22 : 4.5)}>
                {name}
              </text>
            )}
            <circle class="grip" cx={x} cy={y} r={isLarge ? 6 : 12} />
          </g>
        );
      })}
    </svg>
  );
}
