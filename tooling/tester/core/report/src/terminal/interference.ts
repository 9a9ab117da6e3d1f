/**
 * Adds a sentence to a failure's cause if one handler changed state while another was waiting, and that did
 * harm.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import type { Run, RunCode } from "@gossip-glomers/trace";
import { describeMisuseAsCause } from "../code/interference.ts";
import { findMarkedMisuse } from "../code/select-lines.ts";
import { renderTextBeneathLead } from "./findings.ts";
import type { Style } from "./style.ts";

/** Returns no rows unless the listing marks an interference. */
export function renderInterference(
  finding: Finding | undefined,
  code: RunCode | null,
  run: Run,
  style: Style,
): readonly string[] {
  const misuse = finding && findMarkedMisuse(finding, code, run);
  return misuse === undefined ? [] : [renderTextBeneathLead(describeMisuseAsCause(misuse), style)];
}
