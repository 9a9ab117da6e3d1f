/** The advice and details for operations that ended in an exception. */

export const EXCEPTION_WORDING = {
  "advice-read-cannot-be-checked": "So this read cannot be checked.",
  "detail-exception": (p: { name: string; text: string }): string => `${p.name}: ${p.text}`,
} as const;
