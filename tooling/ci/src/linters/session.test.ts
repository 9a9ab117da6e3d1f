import { expect, test } from "vitest";
import { LintSession } from "./session.ts";

test.each([
  { script: "echo fine", failsOnOutput: false, hasFailed: false },
  { script: "exit 3", failsOnOutput: false, hasFailed: true },
  { script: "echo a difference", failsOnOutput: true, hasFailed: true },
])(
  "after `$script` and a tool that passes, hasFailed is $hasFailed",
  ({ script, failsOnOutput, hasFailed }) => {
    using session = new LintSession({ fixes: false, requiresTools: false }, () => {});
    session.run("sh", ["-c", script], { failsOnOutput });
    session.run("true", [], { failsOnOutput });
    expect(session.hasFailed).toBe(hasFailed);
  },
);

test.each([false, true])(
  "a missing tool is reported, and fails if tools are required (%s)",
  (requiresTools) => {
    const printed: string[] = [];
    using session = new LintSession({ fixes: false, requiresTools }, (text) => printed.push(text));
    expect(session.hasTool("no-such-linter", "install it")).toBe(false);
    expect(printed).toEqual([expect.stringMatching(/no-such-linter is not installed.*install it/)]);
    expect(session.hasFailed).toBe(requiresTools);
  },
);
