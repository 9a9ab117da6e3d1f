/** The facts and advice about operations that never succeed. */

export const STATS_WORDING = {
  "attempts-found-node-down": (p: { name: string; count: number }): string =>
    `${p.count} of the ${p.name} requests went to a node that was down.`,

  "advice-shorter-nemesis-interval": "A shorter --nemesis-interval restarts nodes sooner.",
} as const;
