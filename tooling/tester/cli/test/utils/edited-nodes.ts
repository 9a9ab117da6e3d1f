/**
 * A metamorphic test: a harmless edit changes neither a node's exit code nor its kind of failure. If the edit sends no
 * message, the faulty expression stays on the screen too.
 */
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { allowProcessRun, fixture, glomers, installLibraries } from "./glomers.ts";
import { EDITS, replace, type Style } from "./harmless-edits.ts";
import { canTest } from "./languages.ts";

interface TestedNode {
  readonly file: string;
  readonly style: Style;
  readonly part: string;
  /** A change that breaks a correct fixture. */
  readonly bug?: readonly [RegExp, string];
  /** The kind of the leading finding. A correct node has none. */
  readonly kind?: string;
  /** Code that the report lists. It is short enough to fit on one line in any layout. */
  readonly expression?: string;
}

const NODES: Readonly<Record<string, TestedNode>> = {
  "a correct echo": { file: "echo-server.mjs", style: "library", part: "1" },
  "a correct broadcast": { file: "gossip.mjs", style: "library", part: "3c" },
  "a correct counter": { file: "cas-counter.ts", style: "library", part: "4" },
  "a correct Python echo": { file: "echo.py", style: "python", part: "1" },
  "an echo that throws": {
    file: "always-throws.mjs",
    style: "library",
    part: "1",
    kind: "uncaught-error",
    expression: "throw new Error",
  },
  "a constant id": {
    file: "same-id.mjs",
    style: "library",
    part: "2",
    kind: "duplicate-id",
    expression: "id: 7",
  },
  "a broadcast without retries": {
    file: "gossip.mjs",
    style: "library",
    part: "3c",
    bug: [/mode: "periodically"/, 'mode: "once"'],
    kind: "lost-element",
    expression: "node.send(",
  },
  "a counter that overwrites": {
    file: "lost-values/server.mjs",
    style: "library",
    part: "4",
    kind: "wrong-total",
    expression: "total = body.total",
  },
  "a counter that merges": {
    file: "lost-values/merges.mjs",
    style: "javascript",
    part: "4",
    kind: "wrong-total",
    expression: "Math.max(",
  },
  "a counter that miscounts": {
    file: "lost-values/miscounts.mjs",
    style: "javascript",
    part: "4",
    kind: "wrong-total",
    expression: "deltas.length",
  },
  "a broadcast that gives up": {
    file: "lost-values/retries-twice.mjs",
    style: "javascript",
    part: "3c",
    kind: "lost-element",
    expression: "tries -= 1",
  },
  "a broadcast that drops 0": {
    file: "forgets_zero.py",
    style: "python",
    part: "3a",
    kind: "lost-element",
    expression: "if value:",
  },
  "a crash as a process": { file: "crashes_as_process.py", style: "python", part: "1", kind: "exited" },
};

/**
 * A control case. If the unedited node fails the test too, the expectation is wrong, rather than the edit.
 */
const NO_EDIT: (typeof EDITS)[number] = { name: "no edit", apply() {} };

type Row = readonly [node: string, edit: string];

/** These edits are slow and do not depend on the node's bug, so only the Python nodes and two others get them. */
const LARGE_EDITS: readonly string[] = ["a huge file", "many files"];
const NODES_WITH_LARGE_EDITS: readonly string[] = ["a broadcast without retries", "a counter that merges"];

export const ALL_ROWS: readonly Row[] = Object.entries(NODES).flatMap(([node, { style }]) => {
  const edits = [NO_EDIT, ...EDITS].filter(({ onlyFor = style }) => onlyFor === style);
  const getsLargeEdits = style === "python" || NODES_WITH_LARGE_EDITS.includes(node);
  return edits
    .filter(({ name }) => getsLargeEdits || !LARGE_EDITS.includes(name))
    .map((edit): Row => [node, edit.name]);
});

export function testEditedNodes(rows: readonly Row[]): void {
  allowProcessRun();
  for (const [nodeName, editName] of rows) {
    const node = NODES[nodeName];
    const edit = [NO_EDIT, ...EDITS].find(({ name }) => name === editName);
    if (node === undefined || edit === undefined) throw new Error(`unknown row: ${nodeName}, ${editName}`);

    const lacksPython = node.style === "python" && !canTest("python3");
    test.skipIf(lacksPython)(`${nodeName} keeps its result with ${editName}`, async () => {
      const project = createNodeProject(node);
      edit.apply(project);
      const args = ["challenges", node.part, "--module", project.entry, "--seed", "1"];
      const { code, out, err } = await glomers(project.folder, ...args, "--json");
      expect(code, out + err).toBe(node.kind === undefined ? 0 : 1);
      if (node.kind !== undefined) expect(JSON.parse(out).tests[0].findings[0].kind).toBe(node.kind);
      if (node.expression === undefined || edit.sendsMessages) return;

      const screen = (await glomers(project.folder, ...args)).out;
      // A listing's comments repeat expressions, with their values.
      expect(screen.replace(/ (\/\/|#) .*/g, "")).toContain(node.expression);
    });
  }
}

function createNodeProject({ file, style, bug }: TestedNode) {
  const entry = `node${extname(file)}`;
  const folder = createProject({
    [entry]: readFileSync(fixture(file)),
    ...(style === "javascript" && { "wire.mjs": readFileSync(fixture("lost-values/wire.mjs")) }),
  });
  if (style === "library") installLibraries(folder);
  if (bug !== undefined) replace(folder, entry, ...bug);
  return { folder, entry, style };
}
