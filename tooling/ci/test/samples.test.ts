import { expect, test } from "vitest";
import { matchesSample, parseSteps } from "./samples.ts";

const fence = (label: string, content: string): string => `\`\`\`${label}\n${content}\n\`\`\`\n`;

test.each(["", "text", "json", "console"])(
  "a block labelled %j is a sample of the last sh block",
  (label) => {
    const page = fence("sh", "echo 1") + fence("text diagram", "a → b") + fence(label, "1");
    expect(parseSteps(page)).toEqual([{ commands: ["echo 1"], samples: [{ line: 7, content: "1" }] }]);
  },
);

test("a sample is found without a command, and inside a list", () => {
  const page = "- It prints:\n  ```\n  1\n  ```\n";
  expect(parseSteps(page)).toEqual([{ commands: [], samples: [{ line: 2, content: "1" }] }]);
});

const OUTPUT = "first\ntook 1.5 s (median)\nlast\n";

test.each(["took 1.5 s (median)", "took … s (median)\nlast", "first\n…\nlast"])("%j matches", (sample) => {
  expect(matchesSample(OUTPUT, sample)).toBe(true);
});

test.each(["took 1.6 s (median)", "took", "irst", "f.rst", "first\nlast", "first…last", "last\n…\nfirst"])(
  "%j does not match",
  (sample) => expect(matchesSample(OUTPUT, sample)).toBe(false),
);
