import { join } from "node:path";
import { shellQuote, toSubjectArguments } from "@gossip-glomers/engine";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { chooseProgram, NO_FLAGS } from "./choose-program.ts";
import { Folder } from "./folder.ts";
import { rememberPrograms } from "./remembered.ts";

const WORKLOADS = ["echo", "unique-ids", "broadcast", "g-counter", "kafka", "txn-rw-register"];

const toGoal = (part: string) => ({ part, workload: WORKLOADS[Number.parseInt(part, 10) - 1] ?? "" });

/**
 * Returns the options of the chosen program, or else the entries of the contenders.
 *
 * @param remembered - the values of `--bin`, by part
 */
function choose(
  part: string,
  files: Files,
  remembered: Readonly<Record<string, string>> = {},
): string | readonly string[] {
  const directory = createProject(files);
  const place = { directory, env: { XDG_STATE_HOME: join(directory, ".state") } };
  for (const [id, file] of Object.entries(remembered)) {
    const { workload } = toGoal(id);
    rememberPrograms([{ row: id, workload, subject: { kind: "bin", file, args: [] } }], place);
  }
  const choice = chooseProgram(NO_FLAGS, toGoal(part), new Folder(place));
  if (!("subject" in choice)) return choice.contenders.map(({ candidate }) => candidate.entry);
  const { entry } = choice;
  const args = entry.args.length === 0 ? [] : ["--", ...entry.args];
  return [...toSubjectArguments(entry), ...args].map(shellQuote).join(" ");
}

const NODE = '"init_ok dest in_reply_to"';
const BROADCAST = '"broadcast_ok"';
const GO_NODE = `package main\nfunc main() { reply(${BROADCAST}) }`;
const RUN_3C = "maelstrom test -w broadcast --node-count 5 --nemesis partition --bin";

describe("the user's command", () => {
  const programs = { "first/main.go": GO_NODE, "second/main.go": GO_NODE, "broadcast/main.go": GO_NODE };

  it.each<[evidence: string, files: Files]>([
    ["names its executable", { "README.md": `${RUN_3C} ~/go/bin/second` }],
    [
      "names its module",
      { "README.md": `${RUN_3C} ~/go/bin/gossip`, "second/go.mod": "module example/gossip" },
    ],
    ["lies in its folder", { "second/test.sh": `${RUN_3C} $PWD/bin` }],
    ["follows its build", { Makefile: `test:\n\tcd second && go build\n\t${RUN_3C} node` }],
    [
      "has its build in another rule",
      { Makefile: `b:\n\tgo build -o bin/x ./second\nt: b\n\t${RUN_3C} ./bin/x` },
    ],
    [
      "names a script that starts it",
      { "tests/run.sh": `${RUN_3C} start.sh`, "start.sh": "#!/bin/sh\ngo run ./second" },
    ],
    ["is in a workflow", { ".github/workflows/ci.yml": `      - run: ${RUN_3C} bin/second` }],
  ])("outweighs a name, if it %s", (_, files) => {
    expect(choose("3c", { ...programs, ...files })).toBe("--module second");
  });

  it("is trusted if the code has the request only as an enum variant", () => {
    const files = {
      "Cargo.toml": '[package]\nname = "node"',
      "src/main.rs": `enum Request { Echo { echo: Value }, Broadcast { message: u64 } }\n"echo" ${NODE}`,
      Makefile: `three:\n\tcargo build\n\t${RUN_3C} target/debug/node`,
    };
    expect(choose("3c", files)).toBe("--module src/main.rs");
  });

  it("is outdated if the code solves another challenge, and has the request only as a call or in a word", () => {
    const files = {
      "gossip/main.go": `${GO_NODE}\nfunc send(address string) { group.Add(1) }`,
      "counter/main.go": 'package main\nfunc main() { reply("add_ok") }',
      "README.md": "maelstrom test -w g-counter --bin ~/go/bin/gossip",
    };
    expect(choose("4", files)).toBe("--module counter");
  });

  it("gives its arguments to the program", () => {
    expect(choose("3c", { "a.mjs": NODE, "run.sh": `${RUN_3C} a.mjs -- gossip` })).toBe(
      "--module a.mjs -- gossip",
    );
  });

  it("does not hide the program of a part if it was copied from another", () => {
    const files = { "3b/main.go": GO_NODE, "3b/test.sh": `${RUN_3C} bin`, "3c/main.go": GO_NODE };
    expect(choose("3c", files)).toBe("--module 3c");
  });

  it("does not count if the program has since been rewritten for another challenge", () => {
    const files = { "a.mjs": '"echo_ok"', "b.mjs": BROADCAST, "README.md": `${RUN_3C} a.mjs` };
    expect(choose("3c", files)).toBe("--module b.mjs");
  });

  it("in a comment counts, unless a name or a live command points elsewhere", () => {
    const files = { "draft.mjs": BROADCAST, "mine.mjs": BROADCAST, "old.sh": `# ${RUN_3C} draft.mjs` };
    expect(choose("3c", files)).toBe("--module draft.mjs");
    expect(choose("3c", { ...files, "broadcast.mjs": BROADCAST })).toBe("--module broadcast.mjs");
    expect(choose("3c", { ...files, "new.sh": `${RUN_3C} mine.mjs` })).toBe("--module mine.mjs");
  });

  it.each([
    ["g-set", "4", '"add_ok"'],
    ["txn-list-append", "6a", '"txn_ok"'],
  ])("for %s keeps its program from challenge %s", (workload, part, code) => {
    expect(
      choose(part, { "mine.mjs": code, "run.sh": `maelstrom test -w ${workload} --bin mine.mjs` }),
    ).toEqual([]);
  });

  it.each([
    ["ruby", 'require_relative "../lib/mine"', "rb"],
    ["ruby", 'require "mine"', "rb"],
    ["python3", "from lib import mine", "py"],
  ])("names a launcher in %s with %s, and not its library", (interpreter, line, extension) => {
    const files = {
      "bin/mine": `#!/usr/bin/env ${interpreter}\n${line}`,
      [`lib/mine.${extension}`]: BROADCAST,
      "run.sh": `${RUN_3C} bin/mine`,
    };
    expect(choose("3c", files)).toBe(extension === "py" ? "--module bin/mine" : "--bin bin/mine");
  });

  it("only offers a target of the Makefile, and a script that does not look like a node", () => {
    expect(choose("3c", { "a.c": BROADCAST, Makefile: `t:\n\t${RUN_3C} out/a` })).toEqual(["out/a"]);
    expect(choose("3c", { "go.sh": "#!/bin/sh", "README.md": `${RUN_3C} ./go.sh` })).toEqual(["go.sh"]);
  });

  it.each(["/usr/bin/env", "../other/node", "--eval=x", "$(touch x)"])("does not offer %s", (bin) => {
    expect(choose("3c", { Makefile: `t:\n\t${RUN_3C}=${bin}` })).toEqual([]);
  });
});

describe("without a command", () => {
  it.each<[rule: string, files: Files, choice: string | readonly string[]]>([
    [
      "the part's name outweighs the challenge's",
      { "3c.mjs": NODE, "broadcast.mjs": NODE },
      "--module 3c.mjs",
    ],
    [
      "a name outweighs the messages",
      { "broadcast.mjs": BROADCAST, "a.mjs": BROADCAST },
      "--module broadcast.mjs",
    ],
    ["the messages decide among other names", { "a.mjs": BROADCAST, "b.mjs": '"echo_ok"' }, "--module a.mjs"],
    [
      "a name without a handler does not displace a node with one",
      { "broadcast.mjs": NODE, "a.mjs": BROADCAST },
      ["a.mjs", "broadcast.mjs"],
    ],
    ["the only node runs", { "a.mjs": NODE }, "--module a.mjs"],
    ["the latest part's program runs", { "3a.mjs": BROADCAST, "3b.mjs": BROADCAST }, "--module 3b.mjs"],
    ["no program runs for a part that was skipped", { "3b.mjs": BROADCAST, "3d.mjs": BROADCAST }, []],
    ["level programs are both offered", { "a.mjs": BROADCAST, "b.mjs": BROADCAST }, ["a.mjs", "b.mjs"]],
    [
      "a program that may precede an earlier part's is only offered",
      { "broadcast.mjs": NODE, "3b.mjs": NODE },
      ["broadcast.mjs"],
    ],
    ["a template outlasts its copies", { "node.mjs": BROADCAST, "3b.mjs": BROADCAST }, "--module node.mjs"],
  ])("%s", (_, files, choice) => {
    expect(choose("3c", files)).toEqual(choice);
  });

  it("a set is not taken for a counter", () => {
    expect(choose("4", { "a.mjs": '"add_ok"; body.element', "b.mjs": '"add_ok"; body.delta' })).toBe(
      "--module b.mjs",
    );
  });

  it("a crate's library lends its messages neither to a stub, nor to a binary that handles others", () => {
    const files = {
      "Cargo.toml": '[package]\nname = "answers"',
      "src/lib.rs": '"echo_ok" "generate_ok"',
      "src/main.rs": 'fn main() { println!("Hello, world!"); }',
      "src/bin/first.rs": "use answers::EchoOk;",
      "src/bin/second.rs": "use answers::AddOk;",
    };
    expect([choose("1", files), choose("2", files)]).toEqual(["--module src/bin/first.rs", []]);
  });

  it("a file with a template's name does not hide the node beside it", () => {
    expect(choose("1", { "node.py": "class Node: pass", "echo.py": NODE })).toBe("--module echo.py");
  });
});

describe("the node of a project from glomers new", () => {
  const TITLE = "// A node for Maelstrom's workload echo.\n";

  it("outlasts its copy after it was rewritten, and leaves its former challenge to another", () => {
    const files = { "node.mjs": TITLE + BROADCAST, "3c.mjs": BROADCAST, "echo.mjs": NODE };
    expect([choose("3c", files), choose("1", files)]).toEqual(["--module node.mjs", "--module echo.mjs"]);
  });

  it("outlasts its copy in the middle of an edit", () => {
    expect(choose("1", { "node.mjs": TITLE, "echo.mjs": NODE })).toBe("--module node.mjs");
  });

  it("outlasts its copy in a folder below, but not a program outside its project", () => {
    const files = { "mine/node.mjs": TITLE + BROADCAST, "mine/3c.mjs": BROADCAST, "3d.mjs": BROADCAST };
    expect([choose("3c", files), choose("3d", files)]).toEqual(["--module mine/node.mjs", "--module 3d.mjs"]);
  });

  it.each(["", "mine/"])("in %j, names the program for the part that it has displaced", (folder) => {
    const directory = createProject({
      [`${folder}node.mjs`]: TITLE + BROADCAST,
      [`${folder}3c.mjs`]: BROADCAST,
    });
    const place = { directory, env: { XDG_STATE_HOME: join(directory, ".state") } };
    const choice = chooseProgram(NO_FLAGS, toGoal("3c"), new Folder(place));
    expect(choice).toMatchObject({ guess: { evidence: { kind: "template", rival: `${folder}3c.mjs` } } });
  });

  it("is no library to a script that imports it", () => {
    const files = { "node.py": `${TITLE}maelstrom.serve(handle)`, "echo.py": `import node\n${NODE}` };
    expect(choose("1", files)).toBe("--module node.py");
  });

  it.each<[folder: string, file: string]>([
    ["", "Makefile"],
    ["", "README.md"],
    ["mine/", "mine/test.sh"],
  ])("in %j, yields to a command in %s, for that part only", (folder, file) => {
    const files = {
      [`${folder}node.mjs`]: TITLE + BROADCAST,
      [`${folder}retrying.mjs`]: TITLE + NODE + BROADCAST,
      [file]: `${RUN_3C} retrying.mjs`,
    };
    expect(choose("3c", files)).toBe(`--module ${folder}retrying.mjs`);
    expect(choose("3d", files)).toBe(`--module ${folder}node.mjs`);
  });

  it("yields to the user's command although its README has one for the same part", () => {
    const files = {
      "node.mjs": TITLE + BROADCAST,
      "README.md": `${RUN_3C} mine/node.mjs`,
      "other.mjs": NODE + BROADCAST,
      Makefile: `${RUN_3C} other.mjs`,
    };
    expect(choose("3c", files)).toBe("--module other.mjs");
  });

  it("outlasts a copy to which a command for the node itself also leads", () => {
    const command = { Makefile: `${RUN_3C} node.mjs` };
    const namesake = { "node.mjs": TITLE + BROADCAST, "3c/node.mjs": NODE + BROADCAST };
    expect(choose("3c", { ...command, ...namesake })).toBe("--module node.mjs");
    const halfWritten = { "node.mjs": TITLE.replace("echo", "broadcast"), "3c.mjs": NODE + BROADCAST };
    expect(choose("3c", { ...command, ...halfWritten })).toBe("--module node.mjs");
  });

  it("gets the arguments of the user's command", () => {
    const files = { "node.mjs": TITLE + BROADCAST, "run.sh": `${RUN_3C} node.mjs -- gossip` };
    expect(choose("3c", files)).toBe("--module node.mjs -- gossip");
  });
});

describe("a program that was named for 3a", () => {
  it("is carried over to 3b, also if it is started by sh -c", () => {
    expect(choose("3b", { "broadcast.py": NODE }, { "3a": "sh -c ./mine" })).toBe("--bin 'sh -c ./mine'");
  });

  it("is not carried over to a part that has its own", () => {
    expect(choose("3c", { "3c.mjs": NODE }, { "3a": "mine" })).toBe("--module 3c.mjs");
  });
});

it("a file behind an alias of tsconfig.json is a library of the program that imports it", () => {
  const files = {
    "tsconfig.json": '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
    "src/main.ts": 'import { serve } from "@/lib/broadcast";\nserve();',
    "src/lib/broadcast.ts": `export const serve = () => {};\nprocess.stdin.on(${NODE}, ${BROADCAST});`,
  };
  expect(choose("3a", files)).toBe("--module src/main.ts");
});
