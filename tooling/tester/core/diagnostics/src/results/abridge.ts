/**
 * Shortens findings for the short terminal report, which focuses on the user's node and has no room to
 * explain Maelstrom's behaviour.
 */
import type { Finding } from "../finding/finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { MaelstromVerdict } from "../wording/phrases/results.ts";
import { render } from "../wording/render.ts";
import { readMaelstromVerdict } from "./disagreement.ts";

interface AbridgeOptions {
  /** The findings of a shrunk run with the same failure. Its first finding replaces the original's. */
  readonly shrunk?: readonly Finding[] | undefined;
  /** Whether the run is complete and valid, and fails only a stricter rule of its challenge. */
  readonly isValid?: boolean;
}

/**
 * Drops the remarks about Maelstrom from the first finding, and adds a short note if Maelstrom's verdict
 * differs.
 */
export function abridgeFindings(
  findings: readonly Finding[],
  { shrunk = findings, isValid = false }: AbridgeOptions = {},
): readonly Finding[] {
  const [first] = shrunk;
  if (first === undefined || (first.severity !== "error" && !isValid)) return findings;
  const { phrases } = first.story;
  const others = findings.slice(1).filter((finding) => readMaelstromVerdict(finding) === null);
  const verdict = findMaelstromVerdict(findings, isValid);
  // The original finding may say that the run also fails without faults. Keep that sentence, because it
  // explains why the shrunk run has no faults.
  const original = findings[0]?.story.phrases.because ?? [];
  const keptSentences = phrases.because.some(saysFaultsAreIrrelevant)
    ? []
    : original.filter(saysFaultsAreIrrelevant);
  if (verdict === null && keptSentences.length === 0 && !phrases.because.some(isAboutMaelstrom))
    return [first, ...others];

  const because = phrases.because.filter((sentence) => !isAboutMaelstrom(sentence));
  because.push(...keptSentences);
  if (verdict !== null) {
    const isOriginalOnly = findMaelstromVerdict(shrunk, isValid) !== verdict;
    because.push(phrase("maelstrom-verdict", { verdict, isOriginalOnly }));
  }
  const story = { ...first.story, because: render(because), phrases: { ...phrases, because } };
  return [{ ...first, story }, ...others];
}

/**
 * Returns Maelstrom's verdict if it differs from ours. Returns null if Maelstrom also fails the run, or
 * cannot judge it.
 */
function findMaelstromVerdict(findings: readonly Finding[], isValid: boolean): MaelstromVerdict | null {
  const different = findings.map(readMaelstromVerdict).find((verdict) => verdict !== null);
  if (different === undefined) return isValid ? "accepts" : null;
  return different === "unknown" ? null : different;
}

function saysFaultsAreIrrelevant({ id }: Phrase): boolean {
  return id === "fails-without-faults";
}

function isAboutMaelstrom({ id }: Phrase): boolean {
  return id.startsWith("advice-maelstrom-");
}
