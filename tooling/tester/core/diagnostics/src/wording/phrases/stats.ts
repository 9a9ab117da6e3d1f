/** The facts and advice about operations that never succeed. */

export const STATS_WORDING = {
  "attempts-found-node-down": (p: { name: string; count: number }): string =>
    `${p.count} of the ${p.name} requests went to a node that was down.`,
  "served-only-at-end": (p: { type: string }): string =>
    `The run cannot pass, because ${p.type} succeeded only in that phase, which has no faults and little latency. A longer run, or later operations in a script, would show whether the nodes only needed more time.`,

  "advice-shorter-nemesis-interval": "A shorter --nemesis-interval restarts nodes sooner.",
} as const;
