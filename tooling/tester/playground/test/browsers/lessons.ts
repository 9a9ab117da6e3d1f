/**
 * These tests run in every browser. They check each step's verdicts, and the error message and line for
 * common mistakes.
 */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { STEPS } from "../../src/lessons/steps.ts";
import { AWAIT_WITHOUT_CATCH, STARTER_FAILURES, WRONG_SOLUTIONS } from "../expected-failures.ts";
import { type PageServer, servePage } from "../page.ts";
import { type Edit, editSolution, editStarter } from "../run-in-node.ts";
import { ENGINES } from "./engines.ts";
import type { Tab } from "./tab.ts";

interface Slip {
  readonly slip: string;
  readonly step: string;
  /** Applied to the step's solution. */
  readonly edit: Edit;
  readonly message: string;
  /** A part of the line that must be marked. */
  readonly line: string;
}

const SLIPS: readonly Slip[] = [
  {
    slip: "a missing import",
    step: "4",
    edit: [/import \{ seqKv \}.*/, ""],
    message: 'seqKv is not defined: import it from "@gossip-glomers/kv-client"',
    line: "seqKv<number>(node)",
  },
  {
    slip: "a misspelt variable",
    step: "3c",
    edit: ["seen.add(message)", "seen.add(mesage)"],
    message: "mesage is not defined",
    line: "mesage",
  },
  {
    slip: "a misspelt method",
    step: "3a",
    edit: ["seen.add(", "seen.push("],
    message: "seen.push is not a function",
    line: "seen.push",
  },
  {
    slip: "an await outside an async function",
    step: "4",
    edit: ["async add(", "add("],
    message: "`await` works only in a function that is marked `async`",
    line: "await kv.update",
  },
  {
    slip: "a name that is declared twice",
    step: "3a",
    edit: ["seen.add(", "const message = 1;\nseen.add("],
    message: "message",
    line: "const message",
  },
  {
    slip: "a list as the destination",
    step: "3b",
    edit: ["send(neighbour", "send(neighbours"],
    message: "The destination must be one name",
    line: "send(neighbours",
  },
  {
    slip: "a frozen error",
    step: "2",
    edit: ["return {", 'throw Object.freeze(new Error("cold"));\nreturn {'],
    message: "cold",
    line: "Object.freeze",
  },
  {
    slip: "an endless loop",
    step: "2",
    edit: ["return {", "while (count > 0) count++;\nreturn {"],
    message: "This loop does not seem to end",
    line: "while",
  },
  {
    slip: "an rpc whose timeout nothing catches",
    step: "3c",
    edit: AWAIT_WITHOUT_CATCH,
    message: "nothing caught the error",
    line: "node.rpc(",
  },
];

/** As in a terminal, the node goes on after these errors, and passes. */
const SURVIVED_SLIPS: readonly Slip[] = [
  {
    slip: "an error in a callback of setTimeout",
    step: "2",
    edit: ["return {", "const cache = null;\nsetTimeout(() => cache.size, 10);\nreturn {"],
    message: "null",
    line: "cache.size",
  },
  {
    slip: "a rejected promise that nothing catches",
    step: "2",
    edit: ["return {", 'Promise.reject(new Error("lost"));\nreturn {'],
    message: "Unhandled rejected promise: lost",
    line: "Promise.reject",
  },
  {
    slip: "an async timer that throws",
    step: "2",
    edit: ["return {", 'setTimeout(async () => { throw new Error("late"); }, 10);\nreturn {'],
    message: "late",
    line: "setTimeout(async",
  },
];

/** Grading makes up to three runs in one wait, so this waits longer than other tests do. */
const POLLING = { timeout: 240_000, interval: 100 };

/** "Valid" alone is not final, because grading follows it. */
const FINAL_VERDICT = /Solved|Not solved|Invalid|Failed|Stopped|Valid, but|Unknown/;

export function describeLessons(name: keyof typeof ENGINES): void {
  const engine = ENGINES[name];
  // A missing browser fails CI only on Linux, because no other platform has drivers for all three browsers.
  const isRequired = process.env.CI !== undefined && process.platform === "linux";
  const isSkipped = !engine.isInstalled && !isRequired;
  if (isSkipped) process.emitWarning(`The tests in ${name} are skipped: apt-get install ${engine.packages}`);

  describe.skipIf(isSkipped)(`in ${name}`, () => {
    let server: PageServer;
    let tab: Tab;
    beforeAll(async () => {
      server = await servePage();
      tab = await engine.openTab();
    });
    afterAll(async () => {
      server.close();
      await tab?.close();
    });

    const readText = (selector: string): Promise<string> =>
      tab.evaluate(
        `[...document.querySelectorAll(${JSON.stringify(selector)})].map((e) => e.textContent).join(" ")`,
      );

    /** Opens code as the user's own, and returns what the page says when it has run and graded it. */
    async function judge(stepId: string, code: string): Promise<string> {
      // Navigating to another fragment would not reload the page.
      await tab.goto(`${server.baseUrl}blank`);
      await tab.evaluate("localStorage.clear(), sessionStorage.clear()");
      await tab.evaluate(`localStorage.setItem("glomers editor ${stepId}", ${JSON.stringify(code)})`);
      await tab.goto(`${server.baseUrl}#${stepId}`);
      await expect.poll(() => readText(".grade b, .explanation .verdict"), POLLING).toMatch(FINAL_VERDICT);
      // Press "Show that run", if grading failed.
      await tab.evaluate(`document.querySelector(".grade .button")?.click()`);
      await expect.poll(() => readText(".grade .button"), POLLING).toBe("");
      return readText(".grade, .explanation h1, .explanation .because");
    }

    test.each(STEPS)("step $id begins with its mistake", async ({ id }) => {
      // The comment makes the browser run the code, instead of showing the precomputed result.
      expect(await judge(id, `${editStarter(id)}// Edited\n`)).toMatch(STARTER_FAILURES[id] ?? /^$/);
    });

    test.each(STEPS)("step $id accepts its solution", async ({ id }) => {
      expect(await judge(id, editSolution(id))).toContain("Solved.");
    });

    test.each(WRONG_SOLUTIONS)(
      "step $step rejects a node that $mistake",
      async ({ step, edits, failure }) => {
        expect(await judge(step, editSolution(step, ...edits))).toMatch(failure);
      },
    );

    // A partition makes thousands of timeouts, so large stacks would exhaust the memory.
    test("an error's stack takes less than 10,000 characters", async () => {
      const throwLength = 'throw new Error("The stack has " + new Error().stack.length);\nreturn {';
      const text = await judge("2", editSolution("2", ["return {", throwLength]));
      const [, length] = /The stack has (\d+)/.exec(text) ?? [];
      expect(Number(length)).toBeLessThan(10_000);
    });

    test("no line is blamed if a timer calls the library directly, and that call throws", async () => {
      const code = editSolution("2", ["return {", "setTimeout(node.send, 5);\nreturn {"]);
      const text = await judge("2", code);
      expect(text).toMatch(/undefined|Expected a message type/);
      expect(text).not.toMatch(/on line|Line \d/);
    });

    test.each(SURVIVED_SLIPS)("$slip is noted on its line", async ({ step, edit, message, line }) => {
      expect(await judge(step, editSolution(step, edit))).toContain("Solved.");
      await expect.poll(() => readText(`.cm-line.has-note[data-note*="${message}"]`)).toContain(line);
    });

    test.each(SLIPS)("$slip gets its message and line", async ({ step, edit, message, line }) => {
      expect(await judge(step, editSolution(step, edit))).toContain(message);
      await expect.poll(() => readText(".cm-line.has-note")).toContain(line);
    });
  });
}
