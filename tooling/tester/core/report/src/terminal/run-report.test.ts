import { type Finding, plainStory } from "@gossip-glomers/diagnostics";
import { buildTraceHeader, parseTestArguments, type RunResult } from "@gossip-glomers/engine";
import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { Float, type TraceHeader } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { ANY_PHRASE as phrase } from "../phrase.fixture.ts";
import { renderBriefReport } from "./brief-report.ts";
import { renderRunDetails, renderRunReport } from "./run-report.ts";

function createHeader(options: string): TraceHeader {
  return buildTraceHeader(parseTestArguments(["--bin", "any", ...options.split(" ")]), 7);
}

const run: RunResult = {
  countServerBytes: () => 0,
  listAnomalies: () => [],
  header: createHeader("-w echo --node-count 1"),
  valid: true,
  results: {
    stats: { "valid?": true, count: 50, "ok-count": 50, "fail-count": 0, "info-count": 0 },
    availability: { "valid?": true, "ok-fraction": new Float(1) },
    net: {
      clients: { "msg-count": 102 },
      servers: { "msg-count": 0, "msgs-per-op": new Float(0) },
      "valid?": true,
    },
    workload: { "valid?": true },
    "valid?": true,
  },
  findings: [],
  run: new TraceBuilder().op("n0", "echo", [1, 1.0004216], "hi").op("n0", "echo", [2, 2.013], "hi").run(),
  duration: 10_000_000_000,
  interrupted: null,
  machineLoad: null,
  status: "valid",
  again: "glomers test -w echo --bin ./echo.py --seed 7",
};

const store = "store/echo/20260101T000000.000Z";

const stdoutError: Finding = {
  kind: "not-json",
  severity: "error",
  summary: "",
  story: {
    headline: "n0 printed text to stdout, which is only for messages.",
    because: 'The first such line is "got an echo".',
    steps: [
      {
        role: "request",
        sentence: "c1 asks n0 to echo",
        phrase,
        at: 1.2e9,
        node: "n0",
        operation: 3,
        message: 12,
      },
      {
        role: "answer",
        sentence: "n0 prints it",
        phrase,
        at: 1.204e9,
        node: "n0",
        isWrong: true,
        isRootCause: true,
      },
    ],
    quotes: ["stdout: got an echo", "stdout: \u001b[2J\u0007"],
    others: [],
    count: 4,
    phrases: { headline: phrase, because: [], quotes: [] },
  },
  operations: [],
  messages: [],
  details: [],
  phrases: { summary: [], details: [] },
};

const silenceWarning: Finding = {
  ...stdoutError,
  severity: "warning",
  story: {
    ...plainStory(phrase),
    headline: "n1 left its last request without an answer.",
    because: "It said nothing at all from then on.",
  },
};

describe("renderRunReport", () => {
  it("shows only the verdict, statistics and location of a valid run", () => {
    expect(renderRunReport(run, { store, colours: false })).toBe(
      `VALID    echo on 1 node: all 50 operations succeeded in 10.0 s.

Replies     latency p50 13 ms, p99 13 ms, max 13 ms
Messages    102 with clients, 0 between servers, 0 per operation
Store       store/echo/20260101T000000.000Z
Again       glomers test -w echo --bin ./echo.py --seed 7

Everything looks good! ヽ(‘ー\`)ノ`,
    );
  });

  it("shows the first finding in full and the others briefly", () => {
    const text = renderRunReport(
      { ...run, valid: false, status: "invalid" as const, findings: [stdoutError, silenceWarning] },
      { store, colours: false, debugCommand: `glomers debug ${store}` },
    );
    expect(text).toBe(
      `INVALID  n0 printed text to stdout, which is only for messages.
         The first such line is "got an echo".

         n0
  1.200  ●     c1 asks n0 to echo  (operation 3, message 12)
▶ 1.204  ✗     n0 prints it

  stdout: got an echo
  stdout: \\u001b[2J\\u0007

3 more findings.

Also found:
  warning  n1 left its last request without an answer. It said nothing at all from then on.

Run         echo on 1 node: all 50 operations returned ok in 10.0 s.
Replies     latency p50 13 ms, p99 13 ms, max 13 ms
Messages    102 with clients, 0 between servers, 0 per operation
Store       store/echo/20260101T000000.000Z
Again       glomers test -w echo --bin ./echo.py --seed 7
            The same seed repeats operations and faults, but timing may lead to another failure.
Debug       glomers debug store/echo/20260101T000000.000Z

Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻`,
    );
  });

  it.each([
    [2, "each case"],
    [500, "the next 1"],
  ])("says where the rest of %i cases can be seen", (count, shown) => {
    const { story } = stdoutError;
    const phrases = { label: story.phrases.headline, headline: null, because: [] };
    const others = [{ label: "n1", headline: "", because: "", steps: [], phrases }];
    const findings = [{ ...stdoutError, story: { ...story, others, count } }];
    const text = renderRunReport(
      { ...run, valid: false, status: "invalid", findings },
      { store, colours: false },
    );
    expect(text.replace(/\s+/g, " ")).toContain(`The HTML report shows ${shown}.`);
    expect(text, "the run has just written its page").not.toContain("--page");
  });

  it("gives a further finding its whole cause, and the number of its cases", () => {
    const story = { ...silenceWarning.story, count: 60 };
    const findings = [stdoutError, { ...silenceWarning, story }];
    expect(
      renderRunReport(
        { ...run, valid: false, status: "invalid" as const, findings },
        { store, colours: false },
      ),
    ).toContain(
      `warning  n1 left its last request without an answer. It said nothing at all from then on. (59 more
           findings)

`,
    );
  });

  it("does not end with Maelstrom's praise after a warning, except with --maelstrom-compat", () => {
    const text = renderRunReport({ ...run, findings: [silenceWarning] }, { store, colours: false });
    expect(text.split("\n").slice(0, 3)).toEqual([
      "VALID    echo on 1 node: all 50 operations succeeded in 10.0 s, with a warning.",
      "WARNING  n1 left its last request without an answer.",
      "         It said nothing at all from then on.",
    ]);
    expect(text.split("\n").at(-1)).toBe("Valid, with warnings.");
    const header = createHeader("-w echo --maelstrom-compat");
    expect(
      renderRunReport({ ...run, findings: [silenceWarning], header }, { store, colours: false }),
    ).toMatch(/\nEverything looks good! .*$/);
  });

  it("says that no anomalies were found only if there are no findings", () => {
    const closingLine = (findings: readonly Finding[]) =>
      renderRunReport({ ...run, valid: "unknown", findings }, { store, colours: false })
        .split("\n")
        .at(-1);
    expect(closingLine([])).toBe("Errors occurred during analysis, but no anomalies found. ಠ~ಠ");
    expect(closingLine([stdoutError])).toBe("No verdict: see the findings above.");
  });

  it("gives no verdict for an interrupted run", () => {
    const text = renderRunReport(
      { ...run, valid: "unknown", interrupted: "interrupted by SIGTERM" },
      { store, colours: false },
    );
    expect(text).toMatch(/^UNKNOWN {2}The run was interrupted by SIGTERM, so there is no verdict\.$/m);
    expect(text.split("\n").at(-1)).toBe("No verdict: the run did not finish.");
  });

  it("leads with a crash that came before the interruption", () => {
    const crash = { ...stdoutError, kind: "exited" } as const;
    const text = renderRunReport(
      { ...run, valid: "unknown", interrupted: "interrupted by SIGINT", findings: [crash] },
      { store, colours: false },
    );
    const [lead, ...rest] = text.split("\n");
    expect(lead).toContain(crash.story.headline);
    expect(rest.join("\n")).toContain("interrupted by SIGINT");
  });

  it("fails a run under --maelstrom-compat for a node's exit, unless it was interrupted", () => {
    const exited: RunResult = {
      ...run,
      header: createHeader("-w echo --node-count 1 --maelstrom-compat"),
      run: new TraceBuilder()
        .fault(1, "n0", { fault: "exited", code: 3, signal: null, stdout: [], stderr: [] })
        .run(),
      valid: "unknown",
      status: "crashed",
      findings: [{ ...stdoutError, kind: "exited" }],
    };
    const options = { store, colours: false };
    expect(renderRunReport(exited, options)).toMatch(/^FAILED /);
    expect(renderRunReport({ ...exited, interrupted: "interrupted by SIGINT" }, options)).toMatch(
      /^UNKNOWN /,
    );
  });

  it("ends by saying that a node exited, even if the history is valid", () => {
    const text = renderRunReport({ ...run, status: "crashed" }, { store, colours: false });
    expect(text.split("\n").at(-1)).toMatch(/^A node exited: .*255/);
  });

  it("wraps the findings at the width of the terminal", () => {
    const text = renderRunReport(
      {
        ...run,
        valid: false,
        status: "invalid" as const,
        findings: [stdoutError, silenceWarning, silenceWarning],
      },
      { store, colours: false, columns: 60 },
    );
    const [story = ""] = text.split("\n\nRun ");
    for (const line of story.split("\n")) expect(line.length).toBeLessThanOrEqual(60);
  });

  it("is available without its closing line", () => {
    expect(renderRunDetails(run, { store, colours: false })).toMatch(/Again {7}glomers test.*7$/);
  });

  it("does not say 'all' of a single operation", () => {
    const stats = { "valid?": true, count: 1, "ok-count": 1, "fail-count": 0, "info-count": 0 };
    const text = renderRunReport({ ...run, results: { ...run.results, stats } }, { store, colours: false });
    expect(text).toMatch(/^VALID {4}echo on 1 node: the only operation succeeded in 10\.0 s\.$/m);
  });

  it("mentions virtual time, and promises an exact replay in it", () => {
    const header = { ...run.header, clock: "virtual" } as const;
    const text = renderRunReport(
      { ...run, header, valid: false, status: "invalid" },
      { store, colours: false },
    );
    expect(text).toContain("in 10.0 s of virtual time.");
    expect(text).toContain("The same seed gives the same run, byte for byte.");
  });

  it("uses colours only if they are enabled", () => {
    expect(renderRunReport(run, { store, colours: true })).toContain("\u001b[32mVALID\u001b[39m");
    expect(renderRunReport(run, { store, colours: false })).not.toContain("\u001b");
  });

  it("does not count the deliberate crashes of kafka clients as failed operations", () => {
    const counts = (count: number, ok: number) => ({
      count,
      "ok-count": ok,
      "fail-count": 0,
      "info-count": count - ok,
    });
    const stats = {
      "valid?": true,
      ...counts(398, 393),
      "by-f": { crash: counts(5, 0), send: counts(393, 393) },
    };
    const text = renderRunReport({ ...run, results: { ...run.results, stats } }, { store, colours: false });
    expect(text).toContain("all 393 operations succeeded");
    expect(text).not.toContain("Operations");
  });
});

describe("renderBriefReport", () => {
  const options = {
    store,
    colours: false,
    page: "file:///page.html",
    checkCommand: `glomers check ${store}`,
  };

  it("shows only the first finding, what to do next, and Maelstrom's closing line", () => {
    const failed = {
      ...run,
      valid: false,
      status: "invalid" as const,
      findings: [stdoutError, silenceWarning],
    };
    expect(renderBriefReport(failed, options)).toBe(
      `INVALID  n0 printed text to stdout, which is only for messages.
         The first such line is "got an echo".

         n0
  1.200  ●     c1 asks n0 to echo  (message 12)
▶ 1.204  ✗     n0 prints it

  stdout: got an echo
  stdout: \\u001b[2J\\u0007

HTML        file:///page.html
More        glomers check store/echo/20260101T000000.000Z
Again       glomers test -w echo --bin ./echo.py --seed 7

Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻`,
    );
  });

  it("says why a run has no verdict, even if another warning comes first", () => {
    const story = { ...silenceWarning.story, headline: "Nothing could be checked." };
    const findings: Finding[] = [silenceWarning, { ...silenceWarning, kind: "no-final-read", story }];
    const report = renderBriefReport({ ...run, valid: "unknown", status: "unknown", findings }, options);
    expect(report).toContain(story.headline);
  });

  it("is the full report for a valid run, even with a warning", () => {
    const warned = { ...run, findings: [silenceWarning] };
    expect(renderBriefReport(warned, options)).toBe(renderRunReport(warned, options));
  });
});
