import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers } from "../utils/built-cli.ts";

const hasPython = spawnSync("python3", ["--version"]).status === 0;

const SEARCHING_ECHO = `import json, sys
from pathlib import Path
print("started", Path(__file__).resolve().relative_to(Path.cwd()), file=sys.stderr)
REPLY_TYPE = next(Path(".").rglob("reply-type.txt")).read_text()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": "init_ok"} if body["type"] == "init" else {"type": REPLY_TYPE, "echo": body["echo"]}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

it.skipIf(!hasPython)("Python may search its folder, and resolve its own path", { tags: "nightly" }, () => {
  const folder = createFolder({ "echo.py": SEARCHING_ECHO, "settings/reply-type.txt": "echo_ok" });
  const { code, out, err } = glomers(folder, "challenges 1 --module echo.py --seed 1");
  expect(code, out + err).toBe(0);
});

/** A namespace needs TypeScript's own compiler. In virtual time, the home folder is empty. */
const CACHE_PROBE = `import { existsSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
namespace Cache {
  export const folder = homedir() + "/.cache/glomers/typescript";
}
if (existsSync(Cache.folder)) writeFileSync(Cache.folder + "/seen", "");
${ECHO}`;

it.skipIf(process.platform !== "linux")("a process in TypeScript uses the cache of compiled files", () => {
  const home = createFolder();
  const folder = createFolder({ "echo.mts": CACHE_PROBE });
  const variables = { HOME: home, XDG_CACHE_HOME: "" };
  const { code, out, err } = glomers(folder, "challenges 1 --module echo.mts --seed 1", variables);
  expect(code, out + err).toBe(0);
  expect(existsSync(join(home, ".cache/glomers/typescript/seen"))).toBe(true);
});
