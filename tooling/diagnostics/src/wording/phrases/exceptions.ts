/** The advice and details for operations that ended in an exception. */

export const EXCEPTION_WORDING = {
  "advice-read-cannot-be-checked": "So this read cannot be checked.",
  "advice-outcome-unknown": (p: { f: string }): string =>
    `To Maelstrom the ${p.f} may or may not have happened.`,
  "detail-exception": (p: { name: string; text: string }): string => `${p.name}: ${p.text}`,
} as const;
