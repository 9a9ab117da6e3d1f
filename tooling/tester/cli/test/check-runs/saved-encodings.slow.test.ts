/** A file gives the same result however an editor or a shell has saved it. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { createFolder } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

const HISTORY = `; The reply has another accent than the request.
{:type :invoke :f :echo :value "é" :process 0}
{:type :ok :f :echo :value {:type "echo_ok" :echo "è"} :process 0}
`;

const CONFIG = `{
  // The name of the file has an accent.
  "parts": { "1": { "module": "écho.mjs" } }
}
`;

const WORKLOAD = `import { defineWorkload, t } from "glomers/workload";
export default defineWorkload({
  name: "accents",
  messages: { echo: { request: { text: t.string }, reply: { echo: t.json } } },
  generate: () => ({ type: "echo", text: "a" }),
  invariant: (history) => [{ message: "The accent in è is kept", calls: history }],
});
`;

type Encode = (text: string) => Buffer;

const toCrlf = (text: string): string => text.replaceAll("\n", "\r\n");

const ENCODINGS: readonly (readonly [string, Encode])[] = [
  ["with a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["by PowerShell", (text) => Buffer.from(`\ufeff${toCrlf(text)}`, "utf16le")],
  ["with CRLF", (text) => Buffer.from(toCrlf(text))],
];

describe.each([
  { file: "history.edn", text: HISTORY, command: "check history.edn -w echo", shown: "è" },
  { file: "runs/a.edn", text: HISTORY, command: "check runs -w echo", shown: "è" },
  { file: "accents.ts", text: WORKLOAD, command: "check history.edn -w ./accents.ts", shown: "in è is" },
  { file: "glomers.json", text: CONFIG, command: "challenges --list", shown: "écho.mjs" },
])("$command", ({ file, text, command, shown }) => {
  async function runOn(bytes: Buffer) {
    const folder = createFolder({ "history.edn": HISTORY, [file]: "", "écho.mjs": "" });
    writeFileSync(join(folder, file), bytes);
    const { code, out, err } = await runLine(folder, command);
    return { code, text: `${out}${err}`.replaceAll(folder, "") };
  }

  it.each(ENCODINGS)("gives the same result for a file that was saved %s", async (_, encode) => {
    const expected = await runOn(Buffer.from(text));
    expect(expected.text).toContain(shown);
    expect(await runOn(encode(text))).toEqual(expected);
  });

  it("names the file and the cause if it was saved in a code page", async () => {
    const result = await runOn(Buffer.from(text, "latin1"));
    expect(result.text.replace(/\s+/g, " ")).toMatch(
      new RegExp(`${file}.* cannot be read: it is neither UTF-8`),
    );
    expect(result.code).toBe(254);
  });
});
