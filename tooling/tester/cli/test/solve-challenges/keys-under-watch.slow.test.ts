/** Tests that the keyboard shortcuts of `challenges --watch` guide a learner through the course. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { COURSE } from "../../src/challenges/course/course-order.ts";
import { describeProgress } from "../../src/challenges/course/render-course.ts";
import { renderGoal, renderHintText } from "../../src/challenges/print/render-task.ts";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { createTestDirectory, glomers } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { openTerminal } from "../utils/pseudo-terminal.ts";

const SCREEN = { columns: 100, colours: false, interactive: true };
const PROMPT_END = "[q] quit";
const WAIT_END = "Press Ctrl-C to stop.";
const CTRL_C = "\u0003";

/** Prints the exit code, and the terminal's modes with a hyphen before those that are off. */
const REPORT_END = 'echo "code $?"; stty -a; echo finished';

async function createNode(root: string, folder: string, ...flags: readonly string[]): Promise<string> {
  await glomers(root, "new", folder, "--library", ...flags);
  return join(root, folder);
}

describe.skipIf(!canTest("python3"))("a watch in a terminal", () => {
  it("gives hints and the task, and leads from a pass to a new folder", async () => {
    const root = createTestDirectory().path;
    const first = await createNode(root, "course/first", "--empty");
    const solved = await createNode(root, "solved");
    const terminal = openTerminal(first, `glomers challenges 1 --watch; ${REPORT_END}`);
    async function press(key: string, until = PROMPT_END): Promise<string> {
      terminal.type(key);
      return terminal.waitForText(until);
    }

    const failed = await terminal.waitForText(PROMPT_END);
    expect(failed).toContain("Watching server.ts");
    expect(failed).not.toContain("[n]");
    const hints = [1, 2].map((number) => renderHintText(getPart("1"), number, SCREEN).join("\n"));
    expect(await press("h")).toContain(hints[0]);
    expect(await press("h")).toContain(hints[1]);
    expect(await press("t")).toMatch(/init_ok.*Hint 1 of.*Hint 2 of/s);

    copyFileSync(join(solved, "server.ts"), join(first, "server.ts"));
    const passed = await terminal.waitForText(PROMPT_END);
    expect(passed).toContain("is a request handler");
    expect(passed).toContain("Our solution, explained: ");

    const next = await press("n");
    expect(next).toContain(renderGoal(getPart("2"), SCREEN).join("\n"));
    expect(next).toContain("Watching ../unique-ids/server.ts");
    const expected = await createNode(root, "expected", "-w", "unique-ids", "--empty");
    const readNode = (folder: string): string => readFileSync(join(folder, "server.ts"), "utf8");
    expect(readNode(join(root, "course/unique-ids"))).toBe(readNode(expected));
    expect(await press("l")).toContain(`${describeProgress(COURSE.slice(0, 1))}\n  ✓ 1   echo\n▶   2 `);

    const ending = await press("q", "finished");
    expect(ending).toContain("cd ../unique-ids && glomers challenges 2 --watch\ncode 1\n");
    expect(ending).toMatch(/ icanon .* echo /s);
  });

  it("leaves a folder that is not empty alone, and exits on Ctrl-C", async () => {
    const root = createTestDirectory().path;
    const echo = await createNode(root, "echo");
    mkdirSync(join(root, "unique-ids"));
    writeFileSync(join(root, "unique-ids/server.ts"), "// mine\n");
    const terminal = openTerminal(echo, `trap : INT; glomers challenges 1 --watch; ${REPORT_END}`);
    await terminal.waitForText(PROMPT_END);
    terminal.type("n");
    expect(await terminal.waitForText(PROMPT_END)).toContain("../unique-ids is not empty");
    expect(readdirSync(join(root, "unique-ids"))).toEqual(["server.ts"]);
    expect(readFileSync(join(root, "unique-ids/server.ts"), "utf8")).toBe("// mine\n");
    terminal.type(CTRL_C);
    expect(await terminal.waitForText("finished")).toMatch(/code 130\n.* icanon .* echo /s);
  });

  it("skips the parts with limits, and goes back to an open part", { tags: "nightly" }, async () => {
    const root = createTestDirectory().path;
    const broadcast = await createNode(root, "broadcast", "-w", "broadcast", "--empty");
    const terminal = openTerminal(broadcast, "glomers challenges 3d --watch");
    expect(await terminal.waitForText(PROMPT_END)).toContain("below 400 ms");
    terminal.type("s");
    expect(await terminal.waitForText(PROMPT_END)).toContain("Watching ../g-counter/server.ts");
    terminal.type("b");
    expect(await terminal.waitForText(PROMPT_END)).toContain("Watching ../echo/server.ts");
  });

  it("names the part that has failed, also if no result is recorded", { tags: "nightly" }, async () => {
    const root = createTestDirectory().path;
    await createNode(root, "echo");
    const ids = await createNode(root, "unique-ids", "-w", "unique-ids", "--empty");
    writeFileSync(join(ids, "server.ts"), "let let let\n");
    const terminal = openTerminal(root, "glomers challenges 1 2 --watch --maelstrom-compat");
    expect(await terminal.waitForText(PROMPT_END)).toContain("Watching unique-ids/");
  });

  it("keeps --store in a new folder, whose path may begin with a hyphen", { tags: "nightly" }, async () => {
    const root = createTestDirectory().path;
    await createNode(root, "./-course/echo");
    const store = join(root, "runs");
    const command = `glomers challenges 1 --watch --module ./-course/echo/server.ts --store ${store}`;
    const terminal = openTerminal(root, command);
    await terminal.waitForText(PROMPT_END);
    terminal.type("n");
    expect(await terminal.waitForText(PROMPT_END)).toContain("Watching -course/unique-ids/server.ts");
    expect(readdirSync(store)).toContain("unique-ids");
  });

  it("does not go on with our solutions once the node is removed", async () => {
    const root = createTestDirectory().path;
    writeFileSync(join(root, "node.js"), "let let let\n");
    writeFileSync(join(root, "glomers.json"), '{ "parts": { "1": { "module": "node.js" } } }');
    const terminal = openTerminal(root, "glomers challenges 1 --watch");
    await terminal.waitForText(PROMPT_END);
    for (const file of ["glomers.json", "node.js"]) rmSync(join(root, file));
    await terminal.waitForText("Nothing was tested.");
  });

  it("offers commands instead of keys if it starts as a background job", async () => {
    const root = createTestDirectory().path;
    const echo = await createNode(root, "echo", "--empty");
    const solved = await createNode(root, "solved");
    const terminal = openTerminal(echo, "set -m; glomers challenges 1 --watch & wait");
    expect(await terminal.waitForText(WAIT_END)).toContain("glomers challenges 1 --hint");
    copyFileSync(join(solved, "server.ts"), join(echo, "server.ts"));
    expect(await terminal.waitForText(WAIT_END)).toContain("✓");
  });
});
