/**
 * The user's selection. It is kept in the URL's fragment, so that a link shows others the same view:
 * `#finding=1&other=2&value=4&window=3.5-3.6&follow=9:6`. Saved links depend on these names.
 */

import { NS_PER_SECOND } from "@gossip-glomers/trace";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Span } from "./timeline/span.ts";

/** A field is null until the user selects something. */
export interface Selection {
  /** The selected value in a broadcast or set workload. The page shows its failure case, or how it spread. */
  readonly value: string | null;
  /** The index of a finding. */
  readonly finding: number | null;
  /** The index of a case of that finding. */
  readonly other: number | null;
  /** The visible part of the timeline. The URL has it in seconds. */
  readonly window: Span | null;
  /** The value that is highlighted in the timeline: `12` or `key:value`. */
  readonly follow: string | null;
}

export type SelectionHandler = (change: Partial<Selection>) => void;

// Each change below resets the fields that would contradict it. A null `window` or `follow` gives the
// timeline its default again.

/** Opens a case. The value is cleared, because it would take precedence over the finding. */
export function toCase(finding: number, other: number | null): Partial<Selection> {
  return { finding, other, value: null, window: null, follow: null };
}

/** Selects a column of the value grid. The value identifies the case, and the timeline keeps its zoom. */
export function toMissingValue(value: string, finding: number | null): Partial<Selection> {
  return { value, finding, other: null, follow: null };
}

/** Selects another value to follow in a valid run. A valid run has no open case to clear. */
export function toSampleValue(value: string): Partial<Selection> {
  return { value, window: null, follow: null };
}

/** Debounces URL updates, which browsers rate-limit. Panning changes the selection on every frame. */
const URL_UPDATE_DELAY_MS = 300;

export function useUrlSelection(): readonly [Selection, SelectionHandler] {
  const [selection, setSelection] = useState(() => parseSelection(location.hash));
  // A navigation must cancel the pending URL update, which would overwrite it. So use `popstate` and layout
  // effects: `hashchange` and plain effects run in later tasks, when the timer may already have fired.
  useLayoutEffect(() => {
    const onPopState = (): void => setSelection(parseSelection(location.hash));
    addEventListener("popstate", onPopState);
    return () => removeEventListener("popstate", onPopState);
  }, []);
  useLayoutEffect(() => {
    const timer = setTimeout(() => {
      const fragment = printSelection(selection);
      if (fragment !== location.hash.slice(1)) history.replaceState(null, "", `#${fragment}`);
    }, URL_UPDATE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [selection]);
  return [selection, (change) => setSelection((current) => ({ ...current, ...change }))];
}

/** Ignores malformed parameters. */
export function parseSelection(hash: string): Selection {
  const params = new URLSearchParams(hash.replace(/^#/, ""));
  return {
    value: params.get("value"),
    finding: parseIndex(params.get("finding")),
    other: parseIndex(params.get("other")),
    window: parseSpan(params.get("window")),
    follow: params.get("follow"),
  };
}

function parseIndex(text: string | null): number | null {
  return text !== null && /^\d+$/.test(text) ? Number(text) : null;
}

function parseSpan(text: string | null): Span | null {
  const [from = Number.NaN, to = Number.NaN] = (text ?? "").split("-").map(Number.parseFloat);
  return to > from ? { from: from * NS_PER_SECOND, to: to * NS_PER_SECOND } : null;
}

export function printSelection({ value, finding, other, window, follow }: Selection): string {
  const fields = { finding, other, value, window: window && printSpan(window), follow };
  const params = new URLSearchParams();
  for (const [name, field] of Object.entries(fields)) {
    if (field !== null) params.set(name, String(field));
  }
  // A colon is legal in a fragment, and easier to read and type than its escape.
  return params.toString().replaceAll("%3A", ":");
}

function printSpan({ from, to }: Span): string {
  return [from, to].map((at) => Number((at / NS_PER_SECOND).toFixed(6))).join("-");
}
