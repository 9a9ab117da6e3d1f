/** Renders the checks of `glomers doctor`, as text and as JSON. */
import type { DoctorResult as Check } from "@gossip-glomers/maelstrom";
import { pluralize } from "../format.ts";
import { createStyle, type Palette } from "./style.ts";
import { hangLines } from "./text.ts";

/** A group of checks under one heading. Its fields appear in `--json`. */
export interface Section {
  readonly title: string;
  readonly findings: readonly Check[];
}

const SYSTEM_NAME_WIDTH = 6;

/** @param ownName - how the user runs this program, such as `npx glomers` */
export function renderDoctor(sections: readonly Section[], colours: boolean, ownName: string): string {
  const { palette } = createStyle(colours);
  const checks = sections.flatMap(({ findings }) => findings);
  const labelWidth = Math.max(...checks.map(({ check }) => `✓ ${check}  `.length));
  const lines: string[] = [];
  for (const { title, findings } of sections) {
    lines.push(palette.bold(title));
    for (const finding of findings) {
      const label = `${formatState(finding.state, palette)} ${finding.check}`;
      lines.push(hangLines(label, labelWidth, describeCheck(finding, ownName)));
    }
    lines.push("");
  }
  return [...lines, summarize(checks)].join("\n");
}

function formatState(state: Check["state"], palette: Palette): string {
  if (state === "ok") return palette.green("✓");
  return state === "warning" ? palette.yellow("!") : palette.red("✗");
}

function describeCheck({ what, consequence, remedies }: Check, ownName: string): readonly string[] {
  const lines = consequence === null ? [what] : [what, consequence];
  for (const { system, command } of remedies) {
    const label = system === null ? "" : `${system.padEnd(SYSTEM_NAME_WIDTH)}  `;
    lines.push(label + command.replace(/^glomers /, () => `${ownName} `));
  }
  return lines;
}

/** `Nothing is missing.`, or `1 check failed, 2 warnings.` */
function summarize(checks: readonly Check[]): string {
  const failures = checks.filter(({ state }) => state === "failed").length;
  const warnings = checks.filter(({ state }) => state === "warning").length;
  const parts: string[] = [];
  if (failures > 0) parts.push(`${pluralize(failures, "check")} failed`);
  if (warnings > 0) parts.push(pluralize(warnings, "warning"));
  return parts.length === 0 ? "Nothing is missing." : `${parts.join(", ")}.`;
}

export function renderDoctorJson(sections: readonly Section[]): string {
  return JSON.stringify({ ok: !hasFailed(sections), sections }, null, 2);
}

export function hasFailed(sections: readonly Section[]): boolean {
  return sections.some(({ findings }) => findings.some(({ state }) => state === "failed"));
}
