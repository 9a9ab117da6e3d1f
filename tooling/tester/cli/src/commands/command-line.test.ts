import { homedir } from "node:os";
import { join } from "node:path";
import { InvalidValue, type TestOptions } from "@gossip-glomers/engine";
import { defaultRelease, type InstallRequest } from "@gossip-glomers/maelstrom";
import type { SweepOptions } from "@gossip-glomers/runner/sweep/sweep";
import { describe, expect, it } from "vitest";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { createRecordedOutput } from "../terminal/recorded-output.fixture.ts";
import { runCommandLine } from "./command-line.ts";

const files: { readonly [path: string]: string } = {
  "hosts.txt": "alpha\n\n beta \n",
  "old-mac.txt": "1s pause n5\r2s kill n5\r",
};

/** The stub commands return different exit codes, to show that each code is passed on. */
const codes: { readonly [name: string]: ExitCode } = {
  check: exitCode.invalid,
  sweep: exitCode.unknown,
  doctor: exitCode.failed,
  "maelstrom install": exitCode.failed,
  "maelstrom doctor": exitCode.failed,
  "maelstrom test": exitCode.unknown,
  "maelstrom challenges": exitCode.invalid,
};

/** The options that each command received. */
interface Options {
  test?: TestOptions;
  challenges?: {
    readonly ids: readonly string[];
    readonly ownIds?: readonly string[];
  };
  sweep?: SweepOptions;
  install?: InstallRequest;
  check?: unknown;
  new?: unknown;
  doctor?: unknown;
  "maelstrom doctor"?: unknown;
  "maelstrom test"?: unknown;
  "maelstrom challenges"?: unknown;
}

/** Parses a command line without running the command. Returns its options, exit code and output. */
async function run(line: string | readonly string[], columns?: number) {
  const argv = typeof line === "string" ? line.split(" ").filter((word) => word !== "") : line;
  const output = { ...createRecordedOutput(), ...(columns !== undefined && { columns }) };
  const found: Options = {};
  const readFile = (path: string): string => {
    const text = files[path];
    if (text === undefined) throw new InvalidValue("Must be a file that can be read");
    return text;
  };
  const code = await runCommandLine(
    argv,
    { version: "1.2.3", output, directory: "/no-such-folder", entryPoint: "", env: {}, readFile },
    ({ options }, name) => {
      Reflect.set(found, name.replace("maelstrom install", "install"), options);
      return codes[name] ?? exitCode.valid;
    },
  );
  const out = output.printed.join("\n");
  const err = output.errors.join("\n");
  return { ...found, code, out, err };
}

/** Returns the options of `test --bin node`, followed by `line`. */
async function options(line: string): Promise<TestOptions> {
  const { test, err } = await run(`test --bin node ${line}`);
  if (test === undefined) throw new Error(`rejected: ${err}`);
  return test;
}

describe("the options of test", () => {
  it("have Maelstrom's defaults", async () => {
    expect(await options("")).toMatchObject({
      subject: { kind: "bin", file: "node", args: [] },
      workload: "lin-kv",
      nodes: ["n1", "n2", "n3", "n4", "n5"],
      concurrency: 10,
      rate: 5,
      timeLimitSeconds: 60,
      latencyMs: 0,
      latencyDistribution: "constant",
      nemesis: [],
      nemesisIntervalSeconds: 10,
      faults: [],
      loss: 0,
      duplicate: 0,
      reorderMs: 0,
      slowMs: new Map(),
      script: null,
      recoverySeconds: 10,
      topology: "grid",
      availability: null,
      consistencyModels: ["strict-serializable"],
      keyCount: null,
      maxTxnLength: 4,
      maxWritesPerKey: 16,
      logStderr: false,
      logSend: false,
      logReceive: false,
      testCount: 1,
      seed: null,
      store: "store",
      watch: false,
      seqKv: "clamped",
      maelstromCompat: false,
      notes: ["no -w given, so the workload is lin-kv, as in Maelstrom"],
    } satisfies Partial<TestOptions>);
  });

  it.each<[line: string, expected: Partial<TestOptions>]>([
    ["-w echo", { workload: "echo" }],
    ["-wecho", { workload: "echo" }],
    ["--workload=unique-ids", { workload: "unique-ids" }],
    ["-w echo -w kafka", { workload: "kafka" }],
    ["--node-count 3", { nodes: ["n0", "n1", "n2"], concurrency: 6 }],
    ["--node-count 2 --nodes a,b,d", { nodes: ["n0", "n1"] }],
    ["-n a -n b", { nodes: ["a", "b"], concurrency: 4 }],
    ["-w echo -n a -n b", { concurrency: 2, notes: [] }],
    ["-w echo --concurrency 1n", { concurrency: 5, notes: [] }],
    [
      "-w txn-rw-register --consistency-models red-committed,serializable",
      {
        notes: [expect.stringMatching(/^red-committed is not a known consistency model, .* will be unknown/)],
      },
    ],
    ["-w echo --consistency-models red-committed", { notes: [expect.stringContaining("has no effect")] }],
    ["--node a --node b", { nodes: ["a", "b"] }],
    ["--nodes a,b", { nodes: ["a", "b"] }],
    ["--nodes-file hosts.txt --nodes d -n e", { nodes: ["alpha", "beta", "d", "e"] }],
    ["--concurrency 7", { concurrency: 7 }],
    ["--concurrency 2n --node-count 3", { concurrency: 6 }],
    ["--rate 0", { rate: 0 }],
    ["--rate 0.5", { rate: 0.5 }],
    ["--time-limit 10", { timeLimitSeconds: 10 }],
    ["--latency 100", { latencyMs: 100, latencyDistribution: "constant" }],
    ["--latency 10 --latency-dist uniform", { latencyMs: 10, latencyDistribution: "uniform" }],
    ["--nemesis partition", { nemesis: ["partition"] }],
    ["--nemesis kill,partition --faults pause,kill", { nemesis: ["partition"], faults: ["kill", "pause"] }],
    ["--faults pause,partition", { nemesis: ["partition"], faults: ["pause"] }],
    [
      "echo.py --rate 9 fast -- --verbose",
      {
        rate: 9,
        subject: expect.objectContaining({ args: ["echo.py", "fast", "--verbose"] }),
        notes: expect.arrayContaining(["echo.py fast is passed to the program, as in Maelstrom"]),
      },
    ],
    ["--nemesis-interval 2.5", { nemesisIntervalSeconds: 2.5 }],
    ["--topology tree3", { topology: "tree3" }],
    ["--availability total", { availability: "total" }],
    ["--availability 0.9", { availability: 0.9 }],
    ["--consistency-models a,b", { consistencyModels: ["a", "b"] }],
    [
      "--key-count 3 --max-txn-length 2 --max-writes-per-key 1",
      { keyCount: 3, maxTxnLength: 2, maxWritesPerKey: 1 },
    ],
    ["--log-stderr --log-net-send --log-net-recv", { logStderr: true, logSend: true, logReceive: true }],
    ["--test-count 3", { testCount: 3 }],
    [
      "--node-count 3 --faults pause,kill,pause --loss 0.1 --duplicate 1 --reorder 50 --slow n0=300,n2=0.5 --recovery 2",
      {
        nemesis: [],
        faults: ["pause", "kill"],
        loss: 0.1,
        duplicate: 1,
        reorderMs: 50,
        slowMs: new Map([
          ["n0", 300],
          ["n2", 0.5],
        ]),
        script: null,
        recoverySeconds: 2,
      },
    ],
    ["--seed 42 --store runs --maelstrom-compat", { seed: 42, store: "runs", maelstromCompat: true }],
    ["--seq-kv wrapping", { seqKv: "wrapping" }],
    ["-- --verbose -w x", { subject: { kind: "bin", file: "node", args: ["--verbose", "-w", "x"] } }],
    ["-- a -- b", { subject: { kind: "bin", file: "node", args: ["a", "--", "b"] } }],
    [
      "-w echo --username root --no-ssh --leave-db-running",
      {
        notes: ["--username", "--no-ssh", "--leave-db-running"].map((flag) =>
          expect.stringMatching(`^${flag} is ignored`),
        ),
      },
    ],
    ["--no-color", {}],
  ])("%s", async (line, expected) => {
    expect(await options(line)).toMatchObject(expected);
  });

  it("allow spaces around the commas of --consistency-models", async () => {
    const { test } = await run(["test", "--bin", "x", "--consistency-models", "read-committed , causal"]);
    expect(test?.consistencyModels).toEqual(["read-committed", "causal"]);
  });

  it("take a module in place of a program", async () => {
    expect((await run("test --module server.js")).test?.subject).toEqual({
      kind: "module",
      file: "server.js",
      args: [],
    });
    expect((await run("test --module server.js -- --frugal")).test?.subject.args).toEqual(["--frugal"]);
  });
});

describe("a bad command line", () => {
  const workloads =
    "broadcast, echo, g-counter, g-set, kafka, lin-kv, pn-counter, txn-list-append, txn-rw-register, unique-ids";

  it.each<[line: string, message: string]>([
    ["test", "Expected a --bin PATH_TO_BINARY to test"],
    ["test --bin a --module b", "not both"],
    ["test --bin x -w nosuch", `Failed to validate "-w nosuch": Must be one of ${workloads}`],
    ["test --bin x --workload nosuch", `Failed to validate "--workload nosuch": Must be one of ${workloads}`],
    ["test --bin x --workload=nosuch", `Failed to validate "--workload nosuch": Must be one of ${workloads}`],
    ["test --bin x --node-count 0", 'Failed to validate "--node-count 0": Must be a positive integer'],
    ["test --bin x --node-count 2.5", "Must be a positive integer"],
    ["test --bin x --node-count -1", "Must be a positive integer"],
    ["test --bin x --node-count 99999999999999999999", "Must be a positive integer"],
    ["test --bin x --concurrency n", "Must be a positive integer, optionally followed by n"],
    ["test --bin x --concurrency 0", "Must be a positive integer, optionally followed by n"],
    ["test --bin x --concurrency 2m", "Must be a positive integer, optionally followed by n"],
    ["test --bin x --rate -1", "Must be a non-negative number"],
    ["test --bin x --rate 5x", "Must be a non-negative number"],
    ["test --bin x --rate Infinity", "Must be a non-negative number"],
    ["test --bin x --time-limit 0", "Must be a positive number"],
    ["test --bin x --latency 1.5", "Must be a non-negative integer"],
    ["test --bin x --latency-dist normal", "Must be one of constant, uniform, exponential"],
    [
      "test --bin x --nemesis fire",
      'Failed to validate "--nemesis fire": Must be one of partition, kill, pause',
    ],
    [
      "test --bin x --faults fire",
      "Must be one of pause, kill, one-way, power-loss, clock, straggle, partition",
    ],
    ["test --bin x --loss 1.1", 'Failed to validate "--loss 1.1": Must be a probability from 0 to 1'],
    ["test --bin x --duplicate -1", "Must be a probability from 0 to 1"],
    ["test --bin x --reorder x", "Must be a non-negative number"],
    ["test --bin x --slow n9=3", "such as n1=300; the nodes are n1, n2, n3, n4, n5"],
    ["test --bin x --slow n1", "Must list nodes with milliseconds"],
    ["test --bin x --slow n1=3,n1=4", "Must name each node once"],
    ["test --bin x --recovery -1", "Must be a non-negative number"],
    ["sweep --module x", 'Missing required option "--workload"'],
    ["sweep -w echo", "Expected a --bin"],
    ["sweep -w echo --module x --seeds 0", "Must be a positive integer"],
    ["sweep -w echo --module x --node-counts 3,0", "Must be a positive integer"],
    ["sweep -w echo --module x --faults fire", "Must be one of partition, one-way, pause, kill, loss"],
    ["sweep -w echo --module x --max-loss 0", "Must be a probability from 0.01 to 1"],
    ["explore -w echo", "Expected a --module: explore can only control the order of events in virtual time"],
    ["explore --module x", 'Missing required option "--workload"'],
    ["explore -w echo --module x --steps 0", "Must be a positive integer"],
    ["test --bin x --nemesis-interval 0", "Must be a positive number"],
    ["test --bin x --topology ring", "Must be one of line, grid, tree, tree2, tree3, tree4, total"],
    ["test --bin x --availability 1.1", "Must be total, or a number from 0 to 1"],
    ["test --bin x --key-count 0", "Must be a positive integer"],
    ["test --bin x --nodes a,,b", "Must be a name without spaces"],
    ["test --bin x --nodes a,a", "a is named twice"],
    ["test --bin x -n c7", 'Failed to validate "-n c7": Must not start with c'],
    ["test --bin x -n lin-kv", "Must not be the name of a service"],
    ["test --bin x --nodes-file gone.txt", 'Failed to validate "--nodes-file gone.txt": Must be a file'],
    ["test --bin x --seed -1", "Must be a non-negative integer"],
    [
      "test -w echo ./echo.py",
      "./echo.py does not belong to an option. If it is your program, use --bin ./echo.py",
    ],
    ["test --bin x -node-count 3", "-node-count needs two hyphens. Did you mean --node-count?"],
    [
      "test --bin x –-nemesis partition",
      "–-nemesis does not belong to an option. It starts with a typographic dash, probably copied from a web page. " +
        "Maelstrom would pass it to the program and ignore the option. Type --nemesis.",
    ],
    ["test --bin x —rate=5", "Type --rate=5."],
    ["test --bin x −nosuch", "Start options with two hyphens."],
    ["doctor --json stray", "stray does not belong to an option. If it is your program, use --bin stray"],
    [
      "sweep -w echo --module x stray",
      "stray does not belong to an option. To pass arguments to the program, put them after --",
    ],
    ["test --bin x --time-limt 3", "Did you mean --time-limit?"],
    ["test -workload echo -bin x", "-workload needs two hyphens. Did you mean --workload?"],
    ["test -w echo -bin=x", "-bin=x needs two hyphens. Did you mean --bin=x?"],
    ["help nosuch", "unknown command 'nosuch'"],
    ["help chek", "Did you mean check?"],
    ["maelstrom help nosuch", "unknown command 'nosuch'"],
    ["analyze --bin x", "Maelstrom's analyze is called check here: glomers check store/latest"],
    ["test --bin", "argument missing"],
    ["tset", "Did you mean test?"],
    ["test 3a --bin my-node/node.py", "Did you mean glomers challenges 3a --bin my-node/node.py?"],
    ["test 3a --module server.ts", "Did you mean glomers challenges 3a --module server.ts?"],
    ["test -w broadcast 3", "Did you mean glomers challenges 3 --bin ./my-node?"],
    ["3b", "Did you mean glomers challenges 3b --bin ./my-node?"],
    ["challenges 9z", 'Failed to validate part "9z": Must be one of 1, 2, 3a'],
  ])("%s is rejected with 254", async (line, message) => {
    const { code, err, out, test, challenges } = await run(line);
    expect(err).toContain(message);
    expect([code, out, test, challenges]).toEqual([exitCode.badArguments, "", undefined, undefined]);
  });

  it("without a command prints the usage and exits with 254", async () => {
    const { code, err } = await run("");
    expect(code).toBe(exitCode.badArguments);
    expect(err).toContain("Usage: glomers");
  });
});

describe("an unusual command line", () => {
  it("is accepted with a note if it is probably a mistake", async () => {
    const notes = async (line: string) => (await run(`test -w echo --bin x ${line}`)).test?.notes;
    expect(await notes("--nodes 5")).toEqual([
      "there is a single node, named 5; for 5 nodes, use --node-count 5",
    ]);
    expect(await notes("--nodes n5 --script old-mac.txt")).toEqual([]);
  });

  it("may name a script whose lines end in CR", async () => {
    const { test } = await run("test -w echo --bin x --nodes n5 --script old-mac.txt");
    expect(test?.script?.faults).toHaveLength(2);
  });

  it("has ~ expanded after =, except in the program's arguments", async () => {
    const { test } = await run("test -w echo --bin=~/echo -- --log=~/x");
    expect(test?.subject).toEqual({ kind: "bin", file: join(homedir(), "echo"), args: ["--log=~/x"] });
  });
});

describe("help", () => {
  it("has examples for the program and for each command", async () => {
    const lines = ["--help", "help", "test --help", "help test", "challenges --help", "sweep --help"];
    for (const line of [
      ...lines,
      "maelstrom install --help",
      "maelstrom help install",
      "doctor --help",
      "maelstrom doctor --help",
    ]) {
      const { code, out, err } = await run(line);
      expect(out).toContain("Examples:");
      expect(out).toContain("Exit codes:");
      expect([code, err]).toEqual([exitCode.valid, ""]);
    }
  });

  it("lists our options separately from Maelstrom's, with defaults", async () => {
    const { out } = await run("test --help");
    expect(out).toMatch(
      /Maelstrom's options:.*--rate <r>.*\(default: 5\).*Options added by glomers:.*--seed/s,
    );
    expect(out).toMatch(/Accepted for compatibility, but ignored:.*--ssh-private-key/s);
  });

  it("lists the subcommands of a group", async () => {
    for (const line of ["maelstrom --help", "help maelstrom"]) {
      const { code, out, err } = await run(line);
      expect(out).toMatch(/Commands:\s+install /);
      expect([code, err]).toEqual([exitCode.valid, ""]);
    }
    const { code, err } = await run("maelstrom");
    expect(code).toBe(exitCode.badArguments);
    expect(err).toContain("Usage: glomers maelstrom");
  });

  it("is an ordinary operand of a command that has no subcommands", async () => {
    expect(await run("new help --lang python")).toMatchObject({
      new: { folder: "help", language: "python" },
      err: "",
    });
  });

  it("prints the version", async () => {
    expect(await run("--version")).toMatchObject({ code: exitCode.valid, out: "1.2.3", err: "" });
  });
});

describe("sweep", () => {
  it("defaults to the faults that need no disk or clock, and passes the options of test on", async () => {
    const { sweep, code } = await run("sweep -w echo --module m --key-count 3 --seq-kv wrapping -- --fast");
    expect(code).toBe(exitCode.unknown);
    expect(sweep).toMatchObject({
      workload: "echo",
      subject: { kind: "module", file: "m", args: ["--fast"] },
      seeds: 100,
      from: 1,
      nodeCounts: [1, 2, 3, 5],
      faults: ["partition", "one-way", "pause", "loss", "duplicate", "reorder", "slow", "straggle"],
      testArguments: ["--key-count", "3", "--seq-kv", "wrapping"],
    });
    expect((await run("sweep -w echo --module m --faults kill,loss")).sweep?.faults).toEqual([
      "kill",
      "loss",
    ]);
  });
});

describe("challenges", () => {
  it("selects all parts by default, and keeps the table's order", async () => {
    expect((await run("challenges")).challenges?.ids).toContain("6c");
    expect((await run("challenges 3d 1")).challenges?.ids).toEqual(["1", "3d"]);
  });

  it("selects all parts of a challenge by its number", async () => {
    expect((await run("challenges 5")).challenges?.ids).toEqual(["5a", "5b", "5c", "5c+f"]);
  });

  it("gives the user's program only official parts, unless others are named", async () => {
    const { challenges } = await run("challenges 5 --bin ./node -- --fast");
    expect(challenges).toMatchObject({
      ownIds: ["5a", "5b", "5c"],
      flags: { named: { file: "./node" }, args: ["--fast"] },
    });
    expect((await run("challenges 5c+f --bin ./node")).challenges?.ownIds).toEqual(["5c+f"]);
    expect((await run("challenges --bin ./node")).err).toMatch(
      /Name its parts: glomers challenges 3d --bin \.\/node/,
    );
    expect((await run("challenges 3d --bin ./node --virtual")).code).toBe(exitCode.badArguments);
  });

  it("runs the user's module in virtual time", async () => {
    expect((await run("challenges 3d --module server.ts")).challenges).toMatchObject({
      flags: { named: { kind: "module", file: "server.ts" } },
    });
  });

  it("reads its options", async () => {
    expect((await run("challenges --list --virtual --seed 3 --store runs")).challenges).toMatchObject({
      list: true,
      virtual: true,
      seed: 3,
      store: "runs",
    });
  });
});

describe("maelstrom install", () => {
  const sum = "a".repeat(64);

  it("installs the default release, whose checksum is known", async () => {
    const { install, code } = await run("maelstrom install");
    expect(install).toEqual({ release: defaultRelease, from: null, force: false });
    expect(code).toBe(exitCode.failed);
  });

  it("accepts a known version, or any version with a checksum", async () => {
    expect((await run("maelstrom install --version v0.2.3")).install?.release.version).toBe("0.2.3");
    const other = await run(
      `--no-color maelstrom install --version 0.2.2 --sha256 ${sum.toUpperCase()} --from x --force`,
    );
    expect(other.install).toEqual({
      release: { version: "0.2.2", sha256: sum, files: null },
      from: "x",
      force: true,
    });
    expect((await run("maelstrom install --no-color")).install).toBeDefined();
  });

  it.each<[line: string, message: string]>([
    [
      "--version 0.2.2",
      'Failed to validate "--version 0.2.2": Must be 0.2.4 or 0.2.3, or have its archive\'s checksum',
    ],
    [
      `--sha256 ${sum}`,
      `Failed to validate "--sha256 ${sum}": Must be ${defaultRelease.sha256} for version 0.2.4`,
    ],
    ["--version ../x", 'Failed to validate "--version ../x": Must be a version, such as 0.2.4'],
    ["--version 0.2.2 --sha256 abc", "Must be a SHA-256: 64 hexadecimal digits"],
    ["--from=", "Must be a file or a URL"],
    ["--form x", "Did you mean --from?"],
    [
      "stray",
      "too many arguments for 'install': stray does not belong to an option. Options start with two hyphens",
    ],
  ])("%s is rejected with 254", async (line, message) => {
    const { code, err, install } = await run(`maelstrom install ${line}`);
    expect(err).toContain(message);
    expect([code, install]).toEqual([exitCode.badArguments, undefined]);
  });
});

describe("doctor", () => {
  it("has the same options as maelstrom doctor", async () => {
    const options = { bin: "x", json: true };
    expect(await run("doctor --bin x --json")).toMatchObject({ code: exitCode.failed, doctor: options });
    expect(await run("maelstrom doctor --bin x --json")).toMatchObject({ "maelstrom doctor": options });
    expect((await run("doctor")).doctor).toEqual({ bin: null, json: false });
  });
});

describe("maelstrom test", () => {
  it("passes all other options to Maelstrom unchanged, including unknown ones", async () => {
    const { code, "maelstrom test": maelstromTest } = await run(
      "maelstrom test -w echo --bin ./e --verbose --rate=5 --brand-new 3 --store runs --log-stderr -- --store x",
    );
    expect(code).toBe(exitCode.unknown);
    expect(maelstromTest).toEqual({
      line: {
        flags: ["-w", "echo", "--bin", "./e", "--rate=5", "--brand-new", "3", "--log-stderr"],
        rest: ["--store", "x"],
      },
      store: "runs",
      verbose: true,
      summary: null,
    });
  });

  it("defaults to Maelstrom's store", async () => {
    expect((await run("maelstrom test --bin e"))["maelstrom test"]).toMatchObject({
      store: "store",
      verbose: false,
    });
  });

  it("has help of its own", async () => {
    const { code, out } = await run("maelstrom test --help");
    expect(code).toBe(exitCode.valid);
    expect(out).toContain("--verbose");
  });
});

describe("maelstrom challenges", () => {
  it("selects parts by id or by package", async () => {
    const { "maelstrom challenges": maelstromChallenges, code } = await run(
      "maelstrom challenges 1 kafka --json r.json --jobs 2",
    );
    expect(code).toBe(exitCode.invalid);
    expect(maelstromChallenges).toEqual({
      ids: ["1", "5a", "5b", "5c", "5c+f"],
      solutions: false,
      list: false,
      jobs: 2,
      store: "store/maelstrom",
      json: "r.json",
      summary: null,
    });
  });

  it.each(["nosuch", "1 --jobs 0"])("rejects %s", async (line) => {
    expect((await run(`maelstrom challenges ${line}`)).code).toBe(exitCode.badArguments);
  });
});

describe("check", () => {
  it("accepts several paths, and overrides no setting by default", async () => {
    expect(await run("check store/latest other")).toMatchObject({
      code: exitCode.invalid,
      check: {
        paths: ["store/latest", "other"],
        settings: { workload: null, consistencyModels: null, availability: null, maelstromCompat: false },
        json: false,
      },
    });
  });

  it("accepts settings that a folder may lack", async () => {
    const { check } = await run(
      "check -w txn-rw-register --consistency-models read-committed,serializable --availability 0.9 --json run",
    );
    expect(check).toMatchObject({
      settings: {
        workload: "txn-rw-register",
        consistencyModels: ["read-committed", "serializable"],
        availability: 0.9,
      },
      json: true,
    });
  });

  it("rejects a missing path and an unknown workload", async () => {
    expect((await run("check")).code).toBe(exitCode.badArguments);
    const { code, err } = await run("check -w nosuch run");
    expect(code).toBe(exitCode.badArguments);
    expect(err).toMatch(/^Failed to validate "-w nosuch": Must be one of broadcast, /);
  });
});
