/**
 * Packs the user's node as a project that runs with `glomers challenges` and on Maelstrom.
 *
 * The project uses the `glomers new --library` template, so nothing needs to be installed, and later parts
 * use the same template. The editor's code is saved unchanged as `server.ts`.
 */
import { renderUnitTest } from "@gossip-glomers/templates/unit-test";
import { strToU8, type Zippable, zipSync } from "fflate";
import { getPart, getWorkload, type Step } from "./steps.ts";

// A zip entry keeps its Unix mode in the upper 16 bits of its attributes.
const ZIP_OS_UNIX = 3;
const EXECUTABLE_ATTRIBUTES = 0o100755 * 0x10000;
const REGULAR_ATTRIBUTES = 0o100644 * 0x10000;

export function getProjectName(step: Step): string {
  return `glomers-${step.id}`;
}

/** @param commonFiles the files that every project has, by path. The packages are in `vendor/`. */
export function zipProject(
  code: string,
  step: Step,
  commonFiles: Readonly<Record<string, string>>,
): Uint8Array<ArrayBuffer> {
  const files = new Map(Object.entries(commonFiles));
  // These are the copies that `npm install` would make.
  for (const [path, text] of Object.entries(commonFiles)) {
    if (path.startsWith("vendor/")) files.set(path.replace("vendor", "node_modules/@gossip-glomers"), text);
  }
  files.set("server.ts", code);
  files.set("server.test.ts", renderUnitTest(getWorkload(step), false));
  files.set("README.md", `${createReadme(step)}\n${commonFiles["README.md"] ?? ""}`);

  const entries: Zippable = {};
  for (const [path, text] of files) {
    const attrs = path === "bin.ts" ? EXECUTABLE_ATTRIBUTES : REGULAR_ATTRIBUTES;
    entries[`${getProjectName(step)}/${path}`] = [strToU8(text), { os: ZIP_OS_UNIX, attrs }];
  }
  return zipSync(entries);
}

function createReadme(step: Step): string {
  const maelstromOptions = getPart(step).args.replace(/^-w \S+/, "$& --bin dist/bin.js");
  return `# ${step.id} ${step.title}

\`server.ts\` is your node. Run this command in this folder. It tests the node, and again after each change:

    glomers challenges ${step.id} --watch

The README of the playground's repository says how to install \`glomers\`, which needs Node 26.13 or newer. This folder needs no
installation: the packages that the node imports are in \`vendor\`, and \`node_modules\` has a copy of them.

To run the unit test in \`server.test.ts\`:

    npm install && npm test

You may also try the node on Maelstrom, the challenges' official tester. With its folder for MAELSTROM, run:

    npm install && npm run build
    MAELSTROM/maelstrom test ${maelstromOptions}
`;
}
