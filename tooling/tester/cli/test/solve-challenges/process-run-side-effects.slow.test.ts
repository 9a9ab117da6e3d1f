/** The process run must not fail a node that passed in virtual time, or leave a file behind. */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, ECHO, glomers } from "../utils/built-cli.ts";

const JOURNAL_SERVER = `import { appendFileSync, statSync, writeFileSync } from "node:fs";
export function server(node) {
  let journal;
  node.on({ type: "echo", replyType: "echo_ok" }, ({ echo }) => {
    console.log("handling", echo);
    if (journal === undefined) writeFileSync((journal = "journal"), "");
    const sizeBefore = statSync(journal).size;
    appendFileSync(journal, ".");
    return { echo: statSync(journal).size === sizeBefore + 1 ? echo : "another node has written" };
  });
}`;

const LOGGING_ECHO = `import { appendFileSync, mkdirSync } from "node:fs";
import { homedir } from "node:os";
mkdirSync(homedir() + "/logs", { recursive: true });
appendFileSync(homedir() + "/logs/node.log", "started");
appendFileSync("node.log", "started");
${ECHO}`;

const PYTHON_ECHO = `import json, os, sys
import installed_in_home
REPLY_TYPE = open("../reply-type.txt").read() + open(os.path.expanduser("~/suffix.txt")).read()
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": "init_ok"} if body["type"] == "init" else {"type": REPLY_TYPE, "echo": body["echo"]}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

it("a server may print with console.log, and no second process shares its files", () => {
  const folder = createFolder({ "server.mjs": JOURNAL_SERVER });
  const { code, out, err } = glomers(folder, "challenges 1 --module server.mjs --seed 1");
  expect(code, out + err).toBe(0);
  expect(out).not.toContain("not tested");
});

it("a program leaves no file in the user's home, working directory or temporary folder", () => {
  const home = createFolder({ "logs/old.log": "" });
  const temporary = createFolder();
  const folder = createFolder({ "echo.mjs": LOGGING_ECHO });
  const { code, out, err } = glomers(folder, "challenges 1 --module echo.mjs --seed 1", {
    HOME: home,
    TMPDIR: temporary,
    XDG_CACHE_HOME: createFolder(),
  });
  expect(code, out + err).toBe(0);
  expect(out).not.toContain("would touch");
  expect(readdirSync(home, { recursive: true })).toEqual(["logs", "logs/old.log"]);
  expect(readdirSync(folder)).not.toContain("node.log");
  expect(readdirSync(temporary).filter((name) => name.startsWith("glomers-run"))).toEqual([]);
});

const python = spawnSync("python3", ["-c", "import site; print(site.getusersitepackages())"], {
  encoding: "utf8",
  env: { ...process.env, PYTHONUSERBASE: "/base" },
});

// On macOS, the folder of a user's packages has another name.
it.skipIf(python.status !== 0 || process.platform !== "linux")(
  "Python finds its own files by a relative path, and its packages in the home folder",
  () => {
    const userSite = python.stdout.trim();
    const home = createFolder({
      "suffix.txt": "_ok",
      [join(userSite.replace("/base", ".local"), "installed_in_home.py")]: "",
    });
    const parent = createFolder({ "reply-type.txt": "echo", "mine/echo.py": PYTHON_ECHO });
    const { code, out, err } = glomers(join(parent, "mine"), "challenges 1 --module echo.py --seed 1", {
      HOME: home,
    });
    expect(code, out + err).toBe(0);
    expect(out).not.toContain("a run as a process, as its");
  },
);
