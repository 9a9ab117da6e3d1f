/** How one value reached all nodes: a lane for each node, and time to the right, to scale. */
import type { SendEvent } from "@gossip-glomers/history";
import type { JSX } from "preact";
import { useId } from "preact/hooks";
import type { PageData } from "../page-data.ts";
import { Hatching } from "./hatching.tsx";
import { duration, momentsBetween } from "./text.ts";
import { useWidth } from "./use-width.ts";
import type { Way } from "./way.ts";
import { type Span, timeToX } from "./whole/layout.ts";

interface Props {
  readonly way: Way;
  readonly data: PageData;
}

const TOP = 28;

export function WayPicture({ way, data: { nodes, cuts } }: Props): JSX.Element {
  const [ref, width] = useWidth();
  const id = useId();
  const { from, to, arrivals, lost } = way;
  const { src: client, dest: first = "" } = arrivals[0]?.message ?? {};
  // Each beside the one that told it, which may be a service. Only the first has such neighbours above, too.
  const senders = arrivals.slice(1).map(({ message }) => message.src);
  const reached = arrivals.reduce<readonly string[]>((above, { node, message }) => {
    const place = above.indexOf(message.src);
    return above.toSpliced(place === 0 && above.length > 1 ? 0 : place + 1, 0, node);
  }, []);
  const lanes = [...new Set([...reached, ...nodes, ...senders])];
  const lane = lanes.length > 10 ? 18 : 44;
  const height = TOP + lane * lanes.length;
  const layout = { left: 96, right: width - 8, lane, height };
  const span: Span = { from, to: to + Math.max((to - from) * 0.12, 1e5) };
  const x = (at: number): number => timeToX(layout, span, Math.min(Math.max(at, from), span.to));
  const y = (node: string): number => TOP + lane * (lanes.indexOf(node) + 0.5);
  const ending = Math.min(x(to), width - 76);
  /** How far a lost message gets. */
  const endOf = ({ src, dest }: SendEvent): number => y(src) + lane * 0.45 * Math.sign(y(dest) - y(src));
  const [firstLost] = lost;
  const healed = cuts.map((cut) => cut.to).find((at) => at > from && at < to);
  const isEarly = x(healed ?? 0) < width / 2;
  return (
    <div ref={ref}>
      <svg class="way" width={width} height={height + 20} text-anchor="middle" aria-hidden="true">
        <Hatching id={`${id}cut`} />
        <marker id={`${id}head`} orient="auto" refX="6" refY="2.5" markerWidth="6" markerHeight="5">
          <path fill="var(--good)" stroke="none" d="M0 0L6 2.5L0 5z" />
        </marker>
        {momentsBetween({ from: 0, to: span.to - from }, width / 200).map(([at]) => (
          <g key={at}>
            <path stroke="var(--hairline)" d={`M${x(from + at)} ${TOP - 6}V${height}`} />
            <text x={x(from + at)} y={14}>
              {at === 0 ? "0" : x(from + at) < ending - 100 && duration(at)}
            </text>
          </g>
        ))}
        <path
          stroke={`url(#${id}cut)`}
          stroke-width={lane * 0.6}
          d={cuts
            .flatMap((cut) => cut.cutOff.map((node) => `M${x(cut.from)} ${y(node)}H${x(cut.to)}`))
            .join("")}
        />
        {healed !== undefined && (
          <g>
            <path stroke="var(--soft)" stroke-dasharray="2 3" d={`M${x(healed)} ${TOP - 6}V${height + 18}`} />
            <text text-anchor={isEarly ? "start" : "end"} x={x(healed) + (isEarly ? 6 : -6)} y={height + 14}>
              the network is whole again
            </text>
          </g>
        )}
        {lanes.map((node) => (
          <g key={node}>
            <text class="name" style={lane > 20 ? "" : "font-size:13px"} x={layout.left - 24} y={y(node) + 5}>
              {node}
            </text>
            <path stroke="var(--life)" d={`M${layout.left} ${y(node)}H${layout.right}`} />
          </g>
        ))}
        <g stroke="var(--good)" stroke-width={1.5}>
          <path stroke-dasharray="2 3" d={`M${x(to)} ${TOP - 6}V${height}`} />
          {arrivals.map(({ node, at, message: { src, at: sent } }) => (
            <g key={node}>
              <path stroke-width={lane > 20 ? 5 : 3} d={`M${x(at)} ${y(node)}H${layout.right}`} />
              {src !== client && (
                <path marker-end={`url(#${id}head)`} d={`M${x(sent)} ${y(src)}L${x(at)} ${y(node)}`} />
              )}
            </g>
          ))}
        </g>
        <g stroke="var(--bad)" stroke-width={1.5}>
          {lost.map((message) => {
            const start = x(message.at);
            const line = `M${start} ${y(message.src)}L${start + 5} ${endOf(message)}`;
            return <path key={message.id} d={`${line}m-4 -4l8 8m0 -8l-8 8`} />;
          })}
        </g>
        {firstLost !== undefined && lane > 20 && (
          <text text-anchor="start" style="fill:var(--bad)" x={x(firstLost.at) + 14} y={endOf(firstLost) + 4}>
            lost
          </text>
        )}
        <circle cx={x(from)} cy={y(first)} r={5.5} fill="var(--ink)" />
        <text text-anchor="end" x={layout.left - 40} y={y(first) + 5}>
          starts at
        </text>
        <text style="fill:var(--good);font-weight:600" x={ending} y={14}>
          everywhere after {duration(to - from)}
        </text>
      </svg>
    </div>
  );
}
