/** Renders a command's result as JSON, as JUnit XML, and as annotations for GitHub Actions. */
import { escapeControls } from "../terminal/escape.ts";
import type { CommandResult, ReportedTest, ResultFinding, ResultVerdict } from "./result.ts";

export function renderResultJson(result: CommandResult): string {
  return escapeControls(JSON.stringify(result, null, 2));
}

/** JUnit has no inconclusive status, so `unknown` maps to an error, matching the non-zero exit code. */
const JUNIT_ELEMENTS: { readonly [verdict in ResultVerdict]: "failure" | "error" | null } = {
  passed: null,
  failed: "failure",
  unknown: "error",
  error: "error",
};

/** GitLab links a `testcase` by its `file` and `line`, which Jenkins's `junit-10.xsd` forbids. */
type JunitDialect = "common" | "jenkins";

/**
 * Renders each test as its own suite, because Jenkins's schema allows `file` on suites. The text also
 * includes the location as a stack frame, which JUnit consumers use as a fallback.
 */
export function renderJunit(result: CommandResult, dialect: JunitDialect = "common"): string {
  const { command, tests, seconds } = result;
  const name = `glomers ${command}`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${renderAttributes({ name, ...countTests(tests), time: formatTime(seconds) })}>`,
    ...tests.map((test) => renderTestSuite(test, command, dialect)),
    "</testsuites>",
    "",
  ].join("\n");
}

function countTests(tests: readonly ReportedTest[]): Attributes {
  const count = (element: string): number =>
    tests.filter(({ verdict }) => JUNIT_ELEMENTS[verdict] === element).length;
  return { tests: tests.length, failures: count("failure"), errors: count("error") };
}

/** The schema allows at most three decimals. */
function formatTime(seconds: number): string {
  return seconds.toFixed(3);
}

function renderTestSuite(test: ReportedTest, command: string, dialect: JunitDialect): string {
  const { name, verdict, findings } = test;
  const classname = `glomers ${command}`;
  // For `glomers test`, omit the run name, because it includes the seed. Dashboards need a stable name to
  // track a suite.
  const suiteName = command === "test" ? classname : `${classname}: ${name}`;
  const [first] = findings;
  const file = first?.file ?? null;
  const place = dialect === "jenkins" ? {} : { file, line: first?.line };
  const time = formatTime(test.seconds);
  const element = JUNIT_ELEMENTS[verdict];
  // Put the stack frame last, because JUnit consumers take the location from the text's last mention of the
  // file.
  const frame = file === null ? "" : `\nSource (${file}:${first?.line}:1)`;
  const report = [...findings.map(describeFinding), describeRun(test)].join("\n\n").trim();
  const text = escapeXml(`${report}${frame}`);
  const problem = renderAttributes({ message: first?.headline ?? verdict, type: first?.kind ?? verdict });
  const content =
    element === null ? `<system-out>${text}</system-out>` : `<${element}${problem}>${text}</${element}>`;
  return [
    `  <testsuite${renderAttributes({ name: suiteName, ...countTests([test]), time, file })}>`,
    `    <testcase${renderAttributes({ name, classname, time, ...place })}>`,
    `      ${content}`,
    "    </testcase>",
    "  </testsuite>",
  ].join("\n");
}

type Attributes = { readonly [name: string]: string | number | null | undefined };

function listAttributes(attributes: Attributes): readonly (readonly [name: string, value: string])[] {
  return Object.entries(attributes)
    .filter(([, value]) => value !== null && value !== undefined)
    .map(([name, value]) => [name, String(value)]);
}

function renderAttributes(attributes: Attributes): string {
  return listAttributes(attributes)
    .map(([name, value]) => ` ${name}="${escapeXml(value)}"`)
    .join("");
}

/** Also replaces what XML cannot represent: control characters, lone surrogates, U+FFFE and U+FFFF. */
function escapeXml(text: string): string {
  return escapeControls(text)
    .replace(/[\p{Cs}\ufffe\uffff]/gu, "\ufffd")
    .replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}

/**
 * Returns one workflow command per finding, such as `::error file=main.go,line=38,title=…::…`.
 *
 * @param toRepositoryPath - converts a path that is relative to the working directory
 */
export function renderAnnotations(
  { tests }: CommandResult,
  toRepositoryPath: (file: string) => string,
): readonly string[] {
  const lines: string[] = [];
  for (const test of tests) {
    for (const finding of test.findings) {
      const { severity, file, line } = finding;
      const title = `glomers: ${test.name}`;
      const properties = listAttributes({ file: file === null ? null : toRepositoryPath(file), line, title })
        .map(([name, value]) => `${name}=${escapeWorkflowText(value, /[%\n:,]/g)}`)
        .join(",");
      const message = `${describeFinding(finding)}\n${describeRun(test)}`.trim();
      lines.push(`::${severity} ${properties}::${escapeWorkflowText(message, /[%\n]/g)}`);
    }
  }
  return lines;
}

function escapeWorkflowText(text: string, special: RegExp): string {
  return escapeControls(text).replace(special, encodeURIComponent);
}

function describeFinding({ headline, cause, steps, quotes }: ResultFinding): string {
  const evidence = [...steps, ...quotes].map((line) => `  ${line}`);
  return [`${headline} ${cause}`.trim(), ...evidence].join("\n");
}

function describeRun({ busy, condition, program, page, again }: ReportedTest): string {
  const name = program && [program.name, ...program.args].join(" ");
  return listAttributes({ Busy: busy, "To pass": condition?.text, Program: name, HTML: page, Again: again })
    .map(([label, value]) => `${label}: ${value}`)
    .join("\n");
}
