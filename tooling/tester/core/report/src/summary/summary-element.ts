/**
 * A run's page stores its summary near the start, so that a list of runs need not read or check whole runs.
 */
import type { RunSummary } from "./run-summary.ts";

/** The number of bytes to read from the start of a page to get its summary. */
export const PAGE_HEAD_BYTES = 8000;

export function renderSummaryElement(summary: RunSummary): string {
  return `<meta name="summary" content="${new TextEncoder().encode(JSON.stringify(summary)).toBase64()}">`;
}

/**
 * Returns null for a page of an earlier release, or a damaged one.
 *
 * @param html - may be just the start of the page
 */
export function readSummary(html: string): RunSummary | null {
  const encoded = /<meta name="summary" content="([^"]*)">/.exec(html)?.[1];
  if (encoded === undefined) return null;
  try {
    return JSON.parse(new TextDecoder().decode(Uint8Array.fromBase64(encoded)));
  } catch {
    return null;
  }
}
