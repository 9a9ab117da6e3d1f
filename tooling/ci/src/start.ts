/**
 * The root's `start` script, after the build: runs the challenges and suggests next steps.
 *
 * It uses virtual time and a fixed seed, so the result depends neither on the machine's load nor on luck.
 * `--real` selects real time. All other arguments go to `glomers challenges`.
 */
import { spawnSync } from "node:child_process";
import { delimiter } from "node:path";

const NEXT_STEPS = `
What next?
  Solve them yourself     npm install --global --ignore-scripts .
                          glomers new ~/glomers/echo --library --empty
  Learn in the browser    ./glomers play
  Run ours in real time   npx -y pnpm@12 start --real
  Run ours on Maelstrom   ./glomers maelstrom install && ./glomers maelstrom challenges

Maelstrom is the challenges' official tester, and needs Java.
If npm reports EACCES, add --prefix ~/.local to the install, and put ~/.local/bin on your PATH.
`;

const BIN = "tooling/glomers/dist/bin.js";

/**
 * Returns the error that `glomers` prints if it cannot run on the user's Node. This script itself runs on the
 * toolchain's Node.
 */
function findRefusal(): string | null {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const shellPath = folders.filter((folder) => !folder.includes("node_modules/.bin")).join(delimiter);
  const env = { ...process.env, PATH: shellPath };
  const { status, stderr } = spawnSync("node", [BIN, "--version"], { env, encoding: "utf8" });
  return status === 0 || status === null ? null : stderr;
}

const args = process.argv.slice(2);
const timeFlags = args.includes("--real") ? [] : ["--virtual", "--seed", "1"];
const forwarded = args.filter((argument) => argument !== "--real");
// The child gets Ctrl-C too, and this process waits for it to shut down.
process.on("SIGINT", () => {});
const command = [BIN, "challenges", "--solutions", ...timeFlags, ...forwarded];
const refusal = findRefusal();
// If `glomers` cannot run on the user's Node, prefix the commands in reports with pnpm. They then run on the
// toolchain's Node.
const env =
  refusal === null ? process.env : { ...process.env, GLOMERS_COMMAND: "npx -y pnpm@12 exec ./glomers" };
const { status } = spawnSync(process.execPath, command, { env, stdio: "inherit" });
if (refusal !== null) process.stderr.write(`\n${refusal}`);
else if (status === 0 && args.length === 0) process.stdout.write(NEXT_STEPS);
process.exitCode = status ?? 1;
