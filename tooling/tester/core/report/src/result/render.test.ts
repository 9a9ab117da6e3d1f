import { expect, test } from "vitest";
import { describeError } from "./build-findings.ts";
import { describeMessage } from "./describe-message.ts";
import { renderAnnotations, renderJunit, renderResultJson } from "./render.ts";
import type { CommandResult, ReportedTest, ResultFinding } from "./result.ts";

const NO_RUN = { program: null, page: null, store: null, again: null, seconds: 0 };

function createResult(finding: ResultFinding, ...others: readonly ReportedTest[]): CommandResult {
  const failed: ReportedTest = {
    name: "3b",
    verdict: "failed",
    findings: [finding],
    ...NO_RUN,
    again: "go",
    seconds: 1.5,
  };
  return {
    command: "challenges",
    verdict: "failed",
    exitCode: 1,
    seconds: 1234.5678,
    tests: [failed, ...others],
  };
}

const LOST: ResultFinding = {
  ...describeMessage("lost", "5 is lost."),
  cause: "Send it again.",
  file: "main.go",
  line: 38,
  steps: ["n0 tells n1"],
};

test("JUnit has a timed suite per test with its file, and counts an inconclusive one as an error", () => {
  const result = createResult(
    LOST,
    { name: "3a", verdict: "passed", findings: [], ...NO_RUN },
    { name: "3d", verdict: "unknown", findings: [], ...NO_RUN },
  );
  expect(renderJunit(result)).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="glomers challenges" tests="3" failures="1" errors="1" time="1234.568">
  <testsuite name="glomers challenges: 3b" tests="1" failures="1" errors="0" time="1.500" file="main.go">
    <testcase name="3b" classname="glomers challenges" time="1.500" file="main.go" line="38">
      <failure message="5 is lost." type="lost">5 is lost. Send it again.
  n0 tells n1

Again: go
Source (main.go:38:1)</failure>
    </testcase>
  </testsuite>
  <testsuite name="glomers challenges: 3a" tests="1" failures="0" errors="0" time="0.000">
    <testcase name="3a" classname="glomers challenges" time="0.000">
      <system-out></system-out>
    </testcase>
  </testsuite>
  <testsuite name="glomers challenges: 3d" tests="1" failures="0" errors="1" time="0.000">
    <testcase name="3d" classname="glomers challenges" time="0.000">
      <error message="unknown" type="unknown"></error>
    </testcase>
  </testsuite>
</testsuites>
`);
});

test("JUnit for Jenkins has no place on a testcase, and is otherwise the same", () => {
  const result = createResult(LOST);
  expect(renderJunit(result, "jenkins")).toBe(renderJunit(result).replace(' file="main.go" line="38"', ""));
});

test("an annotation names the line by its path in the repository", () => {
  expect(renderAnnotations(createResult(LOST), (file) => `node/${file}`)).toEqual([
    "::error file=node/main.go,line=38,title=glomers%3A 3b::5 is lost. Send it again.%0A  n0 tells n1%0AAgain: go",
  ]);
});

test("a node's text stays text in every format", () => {
  const text = '"/><x>&]]>\u001b[31m\u009b\u0000\ud800\uffff%0A\r\n::warning::x';
  const result = createResult({ ...LOST, headline: text, file: `a,line=1::${text}`, quotes: [text] });

  const json = renderResultJson(result);
  expect(JSON.parse(json)).toEqual(result);
  expect(json).not.toMatch(/[^\P{Cc}\n]/u);

  const xml = renderJunit(result);
  expect(xml.match(/[<>"]/g)).toEqual(renderJunit(createResult(LOST)).match(/[<>"]/g));
  expect(xml).not.toMatch(/&(?!#\d+;)|[^\P{Cc}\n]|\p{Cs}|\uffff/u);

  const [annotation] = renderAnnotations(result, String);
  expect(annotation).toMatch(/^::error file=[^:,]*,line=38,title=[^:,]*::\P{Cc}*$/u);
  expect(annotation).toContain("%250A");
});

test("an error is located at the first existing file that it names, and stays short", () => {
  const output = [
    "It does not compile:",
    "at 12:30",
    "./main.go:7:2: undefined: x",
    ...Array(99).fill("more"),
  ];
  const finding = describeError(output.join("\n"), ({ file, line }) =>
    file === "./main.go" ? { file: "node/main.go", line } : null,
  );
  expect(finding).toMatchObject({ headline: "It does not compile:", file: "node/main.go", line: 7 });
  expect(finding.quotes).toHaveLength(21);
});
