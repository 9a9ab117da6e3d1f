/** The advice and details for operations that ended in an exception. */

export const EXCEPTION_WORDING = {
  "advice-read-cannot-be-checked": "So this read cannot be checked.",
  "client-threw": (p: { name: string }): string => `The client threw ${p.name}.`,
  "detail-exception": (p: { name: string; text: string }): string =>
    p.text === "" ? p.name : `${p.name}: ${p.text}`,
} as const;
