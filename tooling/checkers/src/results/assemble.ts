/**
 * The results of a run as one map, as Maelstrom writes it to results.edn (MAELSTROM.md section 17.1).
 *
 * What we find beyond Maelstrom stands apart under `:findings`, after Maelstrom's own parts, and is absent when there
 * is nothing to say: then the file is Maelstrom's to the letter.
 */
import { type Datum, type DatumRecord, keyword } from "@gossip-glomers/history";
import { validityDatum } from "../datum/validity.ts";
import { lazily } from "../lazily.ts";
import type { Finding, Validity, Verdict } from "../verdict.ts";
import { byCause } from "./causes.ts";
import { mergeValidity } from "./merge.ts";

/** A checker's verdict under the name that Maelstrom gives it. */
export interface Part {
  readonly name: string;
  readonly verdict: Verdict;
}

/** The parts that have `:valid?` behind their own fields; the others have it in front. */
const VALID_LAST: ReadonlySet<string> = new Set(["perf", "net"]);

export interface Results {
  readonly valid: Validity;
  readonly findings: readonly Finding[];
  /** The content of results.edn. */
  readonly datum: DatumRecord;
}

/**
 * Puts the parts together in the order given. Findings are computed on first use.
 * @param beyond verdicts that Maelstrom lacks: they count and their findings are reported, but results.edn has no part for them
 * @param tell gives the findings of a verdict
 */
export function assembleResults(
  parts: readonly Part[],
  beyond: readonly Verdict[],
  tell: (verdict: Verdict) => readonly Finding[],
): Results {
  const verdicts = [...beyond, ...parts.map(({ verdict }) => verdict)];
  const valid = mergeValidity(verdicts.map((verdict) => verdict.valid));
  const findings = lazily(() => byCause(verdicts.flatMap(tell)));
  const datum: DatumRecord = {
    ...Object.fromEntries(parts.map(({ name, verdict }) => [name, partDatum(name, verdict)])),
    findings: undefined,
    "valid?": validityDatum(valid),
  };
  // A getter in the literal would come last: V8 puts those behind all fields that follow a spread.
  Object.defineProperty(datum, "findings", {
    enumerable: true,
    get: () => (findings().length === 0 ? undefined : findings().map(findingDatum)),
  });
  return {
    valid,
    get findings() {
      return findings();
    },
    datum,
  };
}

function partDatum(name: string, { valid, result }: Verdict): DatumRecord {
  const validity = validityDatum(valid);
  return VALID_LAST.has(name) ? { ...result, "valid?": validity } : { "valid?": validity, ...result };
}

function findingDatum(finding: Finding): DatumRecord {
  const { kind, severity, summary, at, node, operations, messages, details } = finding;
  return {
    kind: keyword(kind),
    severity: keyword(severity),
    summary,
    at,
    node,
    operations: present(operations),
    messages: present(messages),
    details: present(details),
  };
}

function present(items: readonly Datum[]): Datum | undefined {
  return items.length === 0 ? undefined : items;
}
