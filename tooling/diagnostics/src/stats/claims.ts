/** The statements about operations that never succeed. Their proofs are in test/proofs/stats.ts. */

export const STATS_CLAIMS = {
  "attempts-found-node-down": (p: { name: string; count: number }): string =>
    `${p.count} of the ${p.name} requests went to a node that was down.`,
  "type-rejected": (p: { type: string; code: number; count: number; total: number }): string =>
    `${p.count === p.total ? "All" : `${p.count} of`} ${p.total} ${p.type} requests got error ${p.code}.`,
} as const;
