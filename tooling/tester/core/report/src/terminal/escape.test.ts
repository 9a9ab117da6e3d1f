import { plainFinding, type StoryStep } from "@gossip-glomers/diagnostics";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ANY_PHRASE } from "../phrase.fixture.ts";
import { renderCrash } from "./crash-report.ts";
import { escapeControls, escapeControlsExceptColours } from "./escape.ts";
import { renderEvidence, renderVerdict } from "./findings.ts";
import { renderRunLocation } from "./run-fields.ts";
import { createStyle } from "./style.ts";

/** Sets a colour and the window title, clears the screen, returns the cursor, and reverses the text. */
const CONTROLS = "\u001b[31m\u001b]0;title\u0007\u009b2J\r\u202e\u007f";
const ESCAPED = String.raw`\u001b[31m\u001b]0;title\u0007\u009b2J\r\u202e\u007f`;

test("escapes control characters and bidirectional controls", () => {
  expect(escapeControls(CONTROLS)).toBe(ESCAPED);
});

test("keeps newlines, tabs and printable Unicode", () => {
  const text = "a\tb\nä 漢字 👩‍💻 ┃";
  expect(escapeControls(text)).toBe(text);
});

test("escaped JSON has the same value, and escaping is idempotent", async () => {
  const unit = fc.constantFrom(...CONTROLS, "\\", '"', "\n", "\u2028", "\u2066");
  await fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      expect(JSON.parse(escapeControls(JSON.stringify(text)))).toBe(text);
      expect(escapeControls(escapeControls(text))).toBe(escapeControls(text));
    }),
  );
});

test("a finished report keeps its own colours, and no other escape sequence", () => {
  const { bold, dim, red, green, yellow } = createStyle(true).palette;
  const report = [bold, dim, red, green, yellow].map((colour) => colour("word")).join(" ");
  expect(escapeControlsExceptColours(`${report}\u001b[8m\u001b[2J`)).toBe(
    String.raw`${report}\u001b[8m\u001b[2J`,
  );
});

test("every text of a finding is escaped, and cannot start a line of its own", () => {
  const text = `${CONTROLS}\nVALID`;
  const step: StoryStep = {
    role: "told",
    sentence: text,
    phrase: ANY_PHRASE,
    at: 0,
    node: "n0",
    to: "\u001b[1m\nVALID",
  };
  const plain = plainFinding("undecided", "error", { headline: ANY_PHRASE });
  const phrases = { label: ANY_PHRASE, headline: null, because: [] };
  const otherCase = { label: "\u001b[31m\nVALID", headline: "", because: "", steps: [], phrases };
  const story = {
    ...plain.story,
    headline: text,
    because: text,
    steps: [step],
    quotes: [text],
    alsoAt: [text],
    others: [otherCase],
    count: 2,
  };
  const findings = [
    { ...plain, story },
    { ...plain, story },
  ];
  const summary = { outcome: "invalid", part: null, headline: text, because: text, maelstrom: null } as const;
  const style = createStyle(false);
  const report = [
    renderVerdict({ ...summary, leadsWithFinding: true }, text, findings, style),
    renderVerdict({ ...summary, leadsWithFinding: false }, text, [], style),
    ...renderEvidence(findings, style),
  ].join("\n");
  expect(report).toContain(ESCAPED);
  expect(report).toBe(escapeControls(report));
  expect(report).not.toMatch(/^VALID/m);
});

test("the reason, folder and command of a crash are escaped", () => {
  expect(
    [
      renderCrash({ reason: CONTROLS, events: [] }, { machineLoad: null, isBrief: false, columns: 1000 }),
      renderRunLocation(CONTROLS, CONTROLS),
    ]
      .join("\n\n")
      .split(ESCAPED),
  ).toHaveLength(4);
});
