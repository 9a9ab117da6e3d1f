/** Small nodes and command lines for the tests of which program is run. */

export const LIBRARY = `import { createInterface } from "node:readline";
export function serve(answer) {
  createInterface({ input: process.stdin }).on("line", (line) => {
    const { src, dest, body } = JSON.parse(line);
    const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, ...(body.type === "init" ? {} : answer(body)) };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
  });
}`;

export const writeEcho = (value: string): string =>
  `import { serve } from "./node.mjs"; serve(({ echo }) => ({ echo: ${value} }));`;

/** Says how it was started, and exits, so that a part in real time ends at once. */
export const TELLTALE = 'echo "started with $*" >&2; exit 3';

export const BUILD_FLAGS = ["--bin", "sh 'built node' -v", "--build", "cp node.sh 'built node'"];

/** This library has a side effect, so it may be mistaken for the program. It starts no node. */
export const LIBRARY_THAT_LOGS = `${LIBRARY}\nconsole.error("loaded");`;
