/** Renders a proven interference outside the listing: in the cause, and at the end of a long report. */
import type { Finding } from "@gossip-glomers/diagnostics";
import type { Run, RunCode } from "@gossip-glomers/history";
import { describeMisuseAsCause } from "../code/interference.ts";
import { findMarkedMisuse } from "../code/select-lines.ts";
import { renderMisuse } from "./code.ts";
import { renderTextBeneathLead } from "./findings.ts";
import type { Style } from "./style.ts";

/** Both lists are empty unless the listing marks an interference. */
interface InterferenceRows {
  /** Follows the headline and the cause. */
  readonly cause: readonly string[];
  /** Follows them where they are repeated, because the listing may have scrolled away too. */
  readonly reminder: readonly string[];
}

export function renderInterference(
  finding: Finding | undefined,
  code: RunCode | null,
  run: Run,
  style: Style,
): InterferenceRows {
  const misuse = finding && findMarkedMisuse(finding, code, run);
  if (misuse === undefined || code === null) return { cause: [], reminder: [] };
  const cause = [renderTextBeneathLead(describeMisuseAsCause(misuse), style)];
  return { cause, reminder: [...cause, ...renderMisuse(misuse, code, style)] };
}
