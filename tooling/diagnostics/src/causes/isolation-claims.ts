/** The claim of isolated-nodes.ts. Its proof is in test/proofs/isolated-nodes.ts. */
export const ISOLATION_CLAIMS = {
  "no-messages-between-nodes": (p: { node: string }): string =>
    `These nodes never send each other anything, so ${p.node} knows only what its own clients gave it.`,
} as const;
