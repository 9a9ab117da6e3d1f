/** Wording of why a run missed a limit on latency or messages, or was overloaded. */

import type { Nanoseconds } from "@gossip-glomers/trace";
import type { NestedPhrase, Renderer } from "../params.ts";
import { formatDuration } from "../time.ts";

/** How many messages went from one node to another. */
export interface LinkCount {
  readonly from: string;
  readonly to: string;
  readonly count: number;
}

interface PropagationParams {
  readonly value: number;
  readonly duration: Nanoseconds;
  readonly delays: readonly NestedPhrase[];
}

interface WaitParams {
  readonly node: string;
  readonly duration: Nanoseconds;
  readonly receivers: readonly string[];
}

interface CostParams {
  readonly costs: readonly { readonly type: string; readonly perValue: number }[];
}

type Share = Readonly<Record<"count" | "total", number>>;

/** The wording for each repeat count. We spell out the number, because "to n1 3 times" is hard to read. */
const REPETITIONS = ["", "", " twice", " three times", " four times"];

export const PERFORMANCE_WORDING = {
  propagation: (params: PropagationParams, renderer: Renderer): string => {
    const { value, duration, delays } = params;
    const summary = `Value ${value} took ${formatDuration(duration)} to reach all nodes`;
    return delays.length === 0 ? `${summary}.` : `${summary}: ${delays.map(renderer.phrase).join("; ")}.`;
  },
  "followed-topology":
    "Messages went only along the links of the suggested topology, which nodes are free to ignore.",
  "diameter-exceeds-limit": (p: { hops: number; hopDuration: Nanoseconds; limit: Nanoseconds }): string =>
    `The topology's farthest nodes are ${p.hops} hops apart. At ${formatDuration(p.hopDuration)} per hop, that takes ` +
    `${formatDuration(p.hops * p.hopDuration)}, above the limit of ${formatDuration(p.limit)}.`,
  "delay-hops": ({ node, count }: { readonly node: string; readonly count: number }): string =>
    `${node} received it after ${count} hops`,
  "delay-drops": ({ from, to, count }: LinkCount): string =>
    `${from} sent it to ${to}${REPETITIONS[count] ?? " many times"} without success`,
  "delay-wait": ({ node, duration, receivers }: WaitParams): string => {
    const whom = receivers.length === 1 ? receivers[0] : `${receivers.length} nodes`;
    return `${node} waited ${formatDuration(duration)} before sending it to ${whom}`;
  },

  "messages-per-value": ({ costs }: CostParams): string => {
    const parts = costs.map(({ type, perValue }) => `${Number(perValue.toPrecision(2))} ${type}`);
    return `On average, each value cost ${parts.join(" and ")} messages.`;
  },
  "empty-requests": ({ count, total }: Share): string =>
    `${count} of ${total} messages between nodes carried no value (not counting replies).`,
  "advice-send-nothing-when-idle": "Skip the message when there are no values to send.",
  "early-retries": ({ count, total }: Share): string =>
    `${count} of ${total} requests repeated an earlier one before its reply could arrive.`,
  "advice-wait-before-resending": "If they are retries, wait longer before you send them.",
  "value-sent-repeatedly": ({ from, to, value, count }: LinkCount & { readonly value: number }): string =>
    `${from} sent value ${value} to ${to} in ${count} messages.`,
  "advice-one-request-per-node": "One request per value and node is enough, and these nodes sent more.",
  "advice-batch-values": "Each message carried one value. Batch several values into one message.",
  "advice-batch-longer": "Collect values for longer, so that more of them share a message.",

  "overload-rate": (p: Readonly<Record<"rate" | "performed" | "requested", number>>): string =>
    `Slow replies limited the clients to starting ${p.performed} of the ${p.requested} operations that --rate ${p.rate} asks for.`,
  "overload-machine": "This machine was too busy for the test.",
  /** `text` lists the symptoms that the engine measured. */
  "overload-symptoms": ({ text }: { readonly text: string }): string =>
    `${text.charAt(0).toUpperCase()}${text.slice(1)}.`,
  "advice-lower-rate-or-profile": "Try a lower --rate, or find out what is slow.",
  "advice-slow-nodes-or-machine":
    "Either the nodes are slow, or the machine was overloaded. Run it on an idle machine, or try a lower --rate.",
  "advice-unload-machine": "Close other programs and run it again, or try fewer nodes or a lower --rate.",
} as const;
