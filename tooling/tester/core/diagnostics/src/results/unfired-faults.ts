/**
 * Explains the requested faults that never fired. The engine detects them, because only it parses fault
 * scripts.
 */
import { type CrashPoint, isExactRecord, type Run } from "@gossip-glomers/trace";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export interface UnfiredFault {
  readonly line: string;
  readonly verb: "kill" | "power-loss" | "pause" | "clock" | "cut" | "lose" | "repeat" | "delay";
  readonly targets: readonly string[];
  /** Whether the fault was in force on a link that carried no message. */
  readonly wasLinkIdle: boolean;
  /** The event that the fault waited for. */
  readonly point?: CrashPoint;
}

/**
 * Returns one warning for all unfired lines of a fault script, and explains one of the lines. Prefers a fault
 * that never started over one that started on an idle link.
 */
export function explainUnfiredFaults(run: Run, faults: readonly UnfiredFault[]): readonly Finding[] {
  const first = faults.find(({ wasLinkIdle }) => !wasLinkIdle) ?? faults[0];
  if (first === undefined) return [];
  const lines = faults.map(({ line }) => line);
  const headline = phrase("scripted-faults-unfired", { lines });
  const because = [...explainLine(run, first), phrase("advice-script-may-miss-bug")];
  const finding = plainFinding("unfired-fault", "warning", { headline, because });
  return [{ ...finding, signature: lines.join("\n") }];
}

export function explainUnfiredKinds(kinds: readonly string[]): readonly Finding[] {
  if (kinds.length === 0) return [];
  const headline = phrase("random-faults-unfired", { kinds });
  return [
    plainFinding("unfired-fault", "warning", { headline, because: [phrase("advice-more-random-faults")] }),
  ];
}

export function explainMissedPowerLoss(): Finding {
  const story = {
    headline: phrase("power-loss-unsimulated"),
    because: [phrase("advice-power-loss-needs-disk")],
  };
  return plainFinding("unfired-fault", "warning", story);
}

function explainLine(run: Run, { verb, targets, point }: UnfiredFault): readonly Phrase[] {
  if (verb === "cut") return [phrase("advice-cut-needs-link")];
  if (verb === "lose" || verb === "repeat" || verb === "delay") return [phrase("advice-fault-needs-message")];
  if (point === undefined) return [phrase("advice-fault-needs-running-node")];
  if (point.type === null || hasSent(run, targets, point.type)) return [phrase("advice-kill-needs-event")];
  return [
    phrase("type-never-sent", { nodes: targets, type: point.type }),
    phrase("advice-check-script-type"),
  ];
}

function hasSent({ messages }: Run, nodes: readonly string[], type: string): boolean {
  return [...messages.values()].some(
    ({ src, body }) => nodes.includes(src) && isExactRecord(body) && body.type === type,
  );
}
