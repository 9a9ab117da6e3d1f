/** The statements about operations that never succeed. Their proofs are in test/proofs/stats.ts. */

export const STATS_CLAIMS = {
  "attempts-found-node-down": (p: { name: string; count: number }): string =>
    `${p.count} of the ${p.name} requests went to a node that was down.`,
} as const;
