/** The line that a report names after a crash in virtual time. */
import { JAVASCRIPT_FILES, testCrashes } from "../utils/line-of-a-crash.ts";

const PROTOCOL = import.meta.resolve("@gossip-glomers/protocol");

testCrashes({
  "JavaScript in virtual time, in the template's helper": {
    template: "js",
    files: JAVASCRIPT_FILES,
    subject: ["--module", "node.mjs"],
    message: "serialize a BigInt",
  },
  "TypeScript in virtual time, in a package, before init": {
    files: {
      "bin.ts": `import { check } from "library";
const id: number = 0;
check(id); // HERE
process.stdin.resume();`,
      "node_modules/library/index.js": 'exports.check = () => { throw new Error("the id is unknown"); };',
    },
    subject: ["--module", "bin.ts"],
    message: "the id is unknown",
  },
  "a module, in our library, before init": {
    files: {
      "server.ts": `export function server(node: { id: string }): void {
  console.error(node.id); // HERE
}`,
    },
    subject: ["--module", "server.ts"],
    message: "nodeIds",
  },
  "a module, in a handler whose exception our library catches": {
    files: {
      "server.mjs": `import { echo } from "${PROTOCOL}";
export function server(node) {
  node.serve(echo, {
    echo: () => ({ echo: new Array(-1) }), // HERE
  });
}`,
    },
    subject: ["--module", "server.mjs"],
    message: "Invalid array length",
    keepsRunning: true,
  },
});
