/** Shortens findings for one screen, which is about the user's node and has no rows for Maelstrom's behaviour. */
import type { Validity } from "@gossip-glomers/checkers";
import type { Finding } from "../finding/finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";

/** Drops the remarks on Maelstrom from the first error. If Maelstrom's verdict differs, a few words say so. */
export function abridgeFindings(findings: readonly Finding[]): readonly Finding[] {
  const [first, ...others] = findings;
  if (first?.severity !== "error") return findings;
  const { phrases } = first.story;
  const disagreement = others.find((finding) => readMaelstromVerdict(finding) !== null);
  if (disagreement === undefined && !phrases.because.some(isAboutMaelstrom)) return findings;
  const because = phrases.because.filter((sentence) => !isAboutMaelstrom(sentence));
  const valid = disagreement && readMaelstromVerdict(disagreement);
  // "Unknown" is no verdict, and no pass either.
  if (typeof valid === "boolean") because.push(phrase("maelstrom-verdict", { valid }));
  const story = { ...first.story, because: render(because), phrases: { ...phrases, because } };
  return [{ ...first, story }, ...others.filter((finding) => finding !== disagreement)];
}

function readMaelstromVerdict({ story }: Finding): Validity | null {
  const { headline } = story.phrases;
  if (headline.id === "stricter-than-maelstrom") return true;
  return headline.id === "maelstrom-verdict-differs" ? headline.params.valid : null;
}

function isAboutMaelstrom({ id }: Phrase): boolean {
  return id.startsWith("advice-maelstrom-");
}
