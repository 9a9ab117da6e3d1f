/**
 * Saves and loads the findings of runs that use a workload file. Recomputing the findings would execute that
 * file. Whoever opens the run may not have the file, or may not trust it.
 */
import {
  type Finding,
  type Phrase,
  phrase,
  plainFinding,
  render,
  type StepRole,
} from "@gossip-glomers/diagnostics";
import { type Files, joinPath, readText, type SavedFile } from "@gossip-glomers/trace";
import { decodeFinding, encodeFinding } from "./finding-format.ts";
import { isNumber, isText, listOf, nullable, objectWith, optional } from "./shapes.ts";

type Quote = Finding["story"]["phrases"]["quotes"][number];

const FINDINGS_FILE = "findings.json";

export function toFindingsFile(findings: readonly Finding[]): SavedFile {
  const json = JSON.stringify(findings.map(encodeFinding));
  return { path: FINDINGS_FILE, content: new TextEncoder().encode(`${json}\n`) };
}

/** Returns the stored findings, plus a warning that the run was not checked again. */
export function readStoredFindings(directory: string, files: Files): readonly Finding[] {
  const findings = readFindingsFile(joinPath(directory, FINDINGS_FILE), files);
  const notice = plainFinding("stored-verdict", "warning", {
    headline: phrase(findings === null ? "stored-verdict-without-findings" : "stored-verdict"),
    because: [phrase("advice-name-workload-file")],
  });
  return [...(findings ?? []), notice];
}

/**
 * Returns null if the file is missing or malformed. This is not an error, because the run's verdict and
 * messages are useful even without findings.
 */
function readFindingsFile(path: string, files: Files): readonly Finding[] | null {
  try {
    const json: unknown = JSON.parse(readText(files, path));
    if (!Array.isArray(json)) return null;
    const findings = json.map(decodeFinding);
    return findings.every(isFinding) ? findings.map(replaceUnknownPhrases) : null;
  } catch {
    return null;
  }
}

/**
 * Replaces the phrases that this release has deleted or changed with their stored text. Reports render some
 * phrases again, for example to draw the whole run.
 */
export function replaceUnknownPhrases(finding: Finding): Finding {
  const { story } = finding;
  const steps = story.steps.map((step) =>
    canRender(step.phrase) ? step : { ...step, phrase: phrase("stored-text", { text: step.sentence }) },
  );
  const quotes = story.phrases.quotes.map((quote, index): Quote => {
    if (canRender(quote)) return quote;
    const stored = phrase("stored-text", { text: story.quotes?.[index] ?? "" });
    return quote.repeats === undefined ? stored : { ...stored, repeats: quote.repeats };
  });
  // The cause is stored as one text, which `story.because` keeps.
  const because = story.phrases.because.filter(canRender);
  return { ...finding, story: { ...story, steps, phrases: { ...story.phrases, because, quotes } } };
}

function canRender(stored: Phrase): boolean {
  try {
    render(stored);
    return true;
  } catch {
    return false;
  }
}

const isPhrase = objectWith({ id: isText });

const STEP_ROLES: { readonly [role in StepRole]: true } = {
  request: true,
  answer: true,
  told: true,
  lost: true,
  killed: true,
  restarted: true,
  cut: true,
  healed: true,
  silence: true,
};

const isStep = objectWith({
  role: (value) => typeof value === "string" && Object.hasOwn(STEP_ROLES, value),
  sentence: isText,
  at: isNumber,
  node: optional(isText),
  to: optional(isText),
  arrives: optional(isNumber),
  sides: optional(listOf(listOf(isText))),
  gives: optional(listOf(isText)),
  takes: optional(listOf(isText)),
  operation: optional(isNumber),
  message: optional(isNumber),
  source: optional(objectWith({ file: isText, line: isNumber })),
});

const isOperationRow = objectWith({
  kind: (value) => value === "linearized" || value === "blocked" || value === "unplaced",
  position: isNumber,
  at: isNumber,
  invocation: isNumber,
  completion: nullable(isNumber),
  process: isNumber,
  node: nullable(isText),
  call: isText,
  result: isText,
  state: nullable(isText),
});

const isFaultRow = objectWith({
  kind: (value) => value === "fault",
  position: isNumber,
  at: isNumber,
  sentence: isText,
});

const isLinearization = objectWith({
  key: nullable(isText),
  omittedCount: isNumber,
  startState: isText,
  rows: listOf((row) => isOperationRow(row) || isFaultRow(row)),
  blockedResult: isText,
  states: listOf(objectWith({ state: isText, allowed: listOf(isText) })),
});

const CASE_FIELDS = { headline: isText, because: isText, steps: listOf(isStep) };

const hasFindingShape = objectWith({
  kind: isText,
  severity: (value) => value === "error" || value === "warning",
  summary: isText,
  at: optional(isNumber),
  node: optional(isText),
  operations: listOf(isNumber),
  messages: listOf(isNumber),
  details: listOf(isText),
  linearization: (value) => value === undefined || isLinearization(value),
  story: objectWith({
    ...CASE_FIELDS,
    count: isNumber,
    quotes: optional(listOf(isText)),
    alsoAt: optional(listOf(isText)),
    phrases: objectWith({ headline: isPhrase, because: listOf(isPhrase), quotes: listOf(isPhrase) }),
    others: listOf(
      objectWith({ ...CASE_FIELDS, label: isText, phrases: objectWith({ headline: optional(isPhrase) }) }),
    ),
  }),
});

/**
 * Validates only the fields that reports read. For example, phrases need no full check, because the stored
 * text can replace them.
 */
export function isFinding(value: unknown): value is Finding {
  return hasFindingShape(value);
}
