/** A listing shows concurrent code as it ran, and explains how one handler interfered with another. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/go/testing/go";
import { findPythonOrWarn } from "@gossip-glomers/python/testing/python";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, test } from "vitest";
import { fixture, glomers, glomersAtSmallTerminal, SMALL_TERMINAL } from "../utils/glomers.ts";
import { script } from "../utils/lines-of-a-lost-value.ts";
import { findFalseListings, parseListing } from "../utils/true-listing.ts";

const hasPython = findPythonOrWarn() !== null;

const TEMPLATES: Readonly<Record<string, readonly string[]>> = {
  ".ts": ["--library"],
  ".py": ["--lang", "python"],
  ".go": ["--lang", "go"],
};

function canRun(file: string): boolean {
  return { ".go": hasGo, ".py": hasPython }[extname(file)] ?? true;
}

/** Runs a failing node, and checks that its listing is a true excerpt that fits a small terminal. */
async function report(file: string, args: readonly string[], edit = (source: string) => source) {
  const parent = createProject({});
  const folder = join(parent, "node");
  await glomers(parent, "new", "node", ...(TEMPLATES[extname(file)] ?? ["--lang", "js"]), "--empty");
  const entry = `main${extname(file)}`;
  const source = edit(readFileSync(fixture(`listings/${file}`), "utf8"));
  writeFileSync(join(folder, entry), source);
  copyFileSync(fixture("listings/wire.py"), join(folder, "wire.py"));
  const { code, out } = await glomersAtSmallTerminal(folder, ...args, "--module", entry, "--seed", "1");
  expect(code, out).toBe(1);
  expect(findFalseListings(out, folder), out).toEqual([]);
  expect(out.split("\n").filter((row) => /^[ ▶]/.test(row) && row.length > SMALL_TERMINAL.columns)).toEqual(
    [],
  );
  const rows = parseListing(out);
  expect(rows, out).not.toEqual([]);
  const marked = rows.filter(({ isMarked }) => isMarked).map(({ text }) => text);
  return { out, folder, rows, marked, listing: rows.map(({ text }) => text).join("\n") };
}

describe("an interference", { timeout: GO_BUILD_TIMEOUT_MS }, () => {
  test.for([
    ["clear-outbox.ts", "3b", "await node.rpc", "outbox.add", "outbox.clear()"],
    ...includeIfNightly(
      ["lazy_log.py", "5a", "await restore", "logs[key].append", "logs[key] = [] (was ["],
      ["saved-counter.ts", "2", "await kv.write", "counter += 1", "counter = reached + 1"],
      ["shared-result.ts", "6b", "await tellPeers", "done = apply", "return { txn: done"],
      ["late_dedupe.py", "4", "await seq_kv.write", "applied.add", "applied.add"],
      ["acked-length.go", "3c", "news := own", "own = append", "acked[peer] = len(own)"],
      ["stale-counts.go", "4", "range counts", "+= body.Delta", "counts = next"],
    ),
  ] as const)(
    "is listed in order, and marked, in %s",
    async ([file, part, before, change, misuse], { skip }) => {
      skip(!canRun(file));
      const { out, rows, marked } = await report(file, ["challenges", part]);
      expect(marked, out).toEqual([expect.stringContaining(misuse)]);
      const end = rows.findIndex(({ isMarked }) => isMarked);
      const earlier = rows.slice(0, end).filter(({ node }) => node === rows[end]?.node);
      const waiter = rows[end]?.message;
      const start = earlier.findIndex(({ message, text }) => message === waiter && text.includes(before));
      const middle = earlier.findLastIndex(
        ({ message, text }) => message !== waiter && text.includes(change),
      );
      expect(start, out).toBeGreaterThanOrEqual(0);
      expect(middle, out).toBeGreaterThan(start);

      // The shell's prompt takes a row, too.
      const lastScreen = out
        .trimEnd()
        .split("\n")
        .slice(1 - SMALL_TERMINAL.rows)
        .join("\n");
      const ending = new RegExp(
        `^✗ ${part} .* waited\\n.* ran meanwhile\\n▶ +main.\\w+:${rows[end]?.line} `,
        "ms",
      );
      expect(lastScreen.replace("preempted here", "waited")).toMatch(ending);
    },
  );

  test.each([
    ["challenges", "4"],
    ...includeIfNightly(
      ["challenges", "4", "--verbose"],
      [
        "test",
        "-w",
        "g-counter",
        "--node-count",
        "3",
        "--time-limit",
        "5",
        "--rate",
        "100",
        "--latency",
        "10",
      ],
    ),
  ])("is named in the cause of `%s`, in its repetition, on the page, and by `check`", async (...args) => {
    const { out, folder } = await report("unsaved-adds.mjs", args);
    const findLines = (text: string) => {
      const causes = text
        .replace(/\s+/g, " ")
        .matchAll(/While n\d waited at main.mjs:(\d+),\D+(\d+)\D+(\d+) went wrong/g);
      return [...causes].map(([, ...lines]) => lines.join(" "));
    };
    expect(findLines(out), out).toEqual(["12 22 13", "12 22 13"]);
    expect(findLines((await glomers(folder, "check", "store/latest")).out)).toEqual(["12 22 13"]);
    expect(findLines(readFileSync(join(folder, "store/latest/page.html"), "utf8"))).toContain("12 22 13");
    const json = await glomers(folder, ...args, "--module", "main.mjs", "--seed", "1", "--json");
    expect(findLines(json.out)).toContain("12 22 13");
  });

  test("is found in a tick that setup code ran, and hides no other write to the reply's state", async () => {
    const source = `import { setTimeout as sleep } from "node:timers/promises";
import { serve } from "./maelstrom.mjs";
let total = 0;
async function save() {
  const saved = total;
  await sleep(1000);
  total = saved;
}
save();
setInterval(() => {
  total = Math.min(total, 100);
}, 700);
serve({
  add({ delta }) {
    total += delta;
    return { type: "add_ok" };
  },
  read: () => ({ type: "read_ok", value: total }),
});`;
    const { listing, marked } = await report(
      "two-calls.mjs",
      ["test", ...script("g-counter", 1, "0.5s n0 add 3")],
      () => source,
    );
    expect(listing).toMatch(/await sleep.*total \+= delta.*total = saved/s);
    expect(marked).toEqual([expect.stringContaining("total = saved")]);
    expect(listing).toContain("Math.min");
  });

  test.skipIf(!hasGo)(
    "is listed although a key's call creates the map that it indexes",
    { tags: "nightly" },
    async () => {
      const lazy =
        "var p *struct{ m map[int]int }\nf := func() int { p = &struct{ m map[int]int }{map[int]int{}}; return 0 }\np.m[f()] = 1\n";
      // The add arrives while the first tick waits for n1.
      const args = ["test", ...script("g-counter", 2, "0.35s n0 add 3"), "--latency", "90"];
      await report("stale-counts.go", args, (source) => source.replace("n.Run()", `${lazy}n.Run()`));
    },
  );

  test("is shown on the node that the cause names, and loses an add other than 0", {
    tags: "nightly",
  }, async () => {
    const { out, rows } = await report("unsaved-adds.mjs", ["challenges", "4"]);
    const [, node] = /(n\d)'s clients added/.exec(out) ?? [];
    const text = expect.stringMatching(/unsaved = \[\].*\(was \[\d+, [1-9]/);
    expect(
      rows.filter(({ isMarked }) => isMarked),
      out,
    ).toMatchObject([{ node, text }]);
  });

  test("on a cache is not marked beside the write that overwrote a service's key", async () => {
    const { out, marked } = await report("harmless-hint.mjs", ["challenges", "5a"]);
    expect(marked, out).toEqual([expect.stringContaining("linKv.write")]);
    expect(out).not.toContain("▲");
  });

  test("on a cache is neither marked nor the cause, if a service rejected the handler's cas", {
    tags: "nightly",
  }, async () => {
    const { out, marked } = await report("harmless-hint.mjs", ["challenges", "5a"], (source) =>
      source.replace(/write\((.*), msg\)/, "cas($1, null, msg, { createIfNotExists: true }).catch(() => {})"),
    );
    expect(marked, out).toEqual([]);
    expect(out).not.toContain("changed the same state");
  });

  test("on a cache is not the cause if only a cas on another key follows the rejected one", {
    tags: "nightly",
  }, async () => {
    const rejected = "cas($1, null, msg, { createIfNotExists: true }).catch(() => {})";
    const unrelated = 'await linKv.cas("used", true, true, { createIfNotExists: true })';
    const { out } = await report("harmless-hint.mjs", ["challenges", "5a"], (source) =>
      source.replace(/write\((.*), msg\)/, `${rejected};\n    ${unrelated}`),
    );
    expect(out).not.toContain("changed the same state");
  });

  test("is still marked if the handler's rejected cas succeeded on a retry", {
    tags: "nightly",
  }, async () => {
    const { out, marked } = await report("retried-cas.mjs", ["challenges", "4"]);
    expect(marked, out).toEqual([expect.stringContaining("pending = 0")]);
  });

  test("in an earlier pass of a loop does not hide the pass that sent the marked message", {
    tags: "nightly",
  }, async () => {
    const args = "test -w g-counter --node-count 2 --concurrency 4n --rate 100 --latency 20 --time-limit 3";
    const { out, listing } = await report("capped-batch.mjs", args.split(" "));
    const [, from, to] = /^▶.* from (\d+) to\s[\s│]*(\d+)/m.exec(out) ?? [];
    expect(listing, out).toContain(`"from":${from},"to":${to}`);
    expect(listing).toContain("batch = 9");
  });

  test("is listed without a mark if the other handler only gave up", { tags: "nightly" }, async () => {
    const { out, listing, marked } = await report("sending-flag.mjs", ["challenges", "3c"]);
    expect(listing).toMatch(/await call.*queue\.push.*if \(link\.sending\) return.*link\.sending = false;/s);
    expect(out).toContain("resumes background work");
    expect(marked).toEqual([]);
  });

  test.each([
    "for (const item of items) outbox.delete(item);",
    ...includeIfNightly("outboxes.set(peer, new Set([...outboxes.get(peer)!].slice(items.length)));"),
  ])("is not blamed for another bug if it is harmless: %s", async (removal) => {
    const args = [
      "test",
      ...script("broadcast", 2, "0s n0 broadcast 50", "0.2s n0 broadcast 60"),
      "--latency",
      "100",
    ];
    const { out, marked } = await report("clear-outbox.ts", args, (source) =>
      source
        .replace("try {", "const items = [...outbox];\n    try {")
        .replace("outbox.clear();", removal)
        .replace("known.add(item)", "if (item !== 60) known.add(item)"),
    );
    expect(marked, out).toEqual([]);
    expect(out).toContain("item !== 60");
  });
});

test.each([
  ["total = delta", script("g-counter", 1, "0.6s n0 add 3", "0.7s n0 add 4")],
  ["next++ % 2", script("unique-ids", 1, ...[1, 2, 3, 4].map((tenths) => `0.${tenths}s n0 generate`))],
])("an overlap on a logged statistic is not blamed for `%s`", async (bug, args) => {
  const { out, listing, marked } = await report("logged-statistics.mjs", ["test", ...args]);
  expect(marked, out).toEqual([]);
  expect(listing).toContain(bug);
});

test("of overlapping calls, the listing follows the one that failed, with a bar for each call", async () => {
  const { out, folder, listing, rows } = await report("two-calls.mjs", ["challenges", "3c"]);
  expect(listing).toMatch(/hasArrived = false.*offline\.add/s);
  expect(listing).not.toContain("confirmed.push");
  expect(out).toMatch(/learn\(value\).* │ for .* │ │ const hasArrived.* │ │ │ +await rpc/s);
  expect(out).not.toMatch(/in (learn|share|tell):/);

  // The check of the invariant must notice a line from another peer's call.
  const line = rows.at(-1)?.line ?? 0;
  const mixed = out.replace(`main.mjs:${line} `, `main.mjs:${line - 2} `);
  expect(findFalseListings(mixed, folder)).toHaveLength(1);
});

test("an error that misstates a key's value is traced like a wrong value", async () => {
  const writes = ["0.1s n0 write [0 1]", "0.5s n0 write [0 2]"];
  const faults = ["0.115-0.13s lose n0->n1", "0.15-0.2s delay n0->n1 500ms", "0.515-1s lose n0->n1"];
  const args = script("lin-kv", 2, ...writes, ...faults, "0.8s n1 read [0 nil]");
  const { listing } = await report("late-resume.mjs", [
    "test",
    ...args,
    "--latency",
    "10",
    "--no-final-phase",
  ]);
  expect(listing).toContain("isCurrent = true;");
});

test("a logger's line is marked if it printed to stdout", async () => {
  const { marked } = await report("stdout-logger.mjs", ["challenges", "1"]);
  expect(marked).toEqual([expect.stringContaining("log.info")]);
});

test("the compiler's helpers are not listed", async () => {
  const { out, rows } = await report("same-prefix.ts", ["challenges", "2"], (source) =>
    source
      .replace("last?: { count: number };", "last = { count: Math.min(1, 2) };")
      .replace("ids.next()", 'new Ids("id-").next()'),
  );
  expect(out).toContain("in a field initializer:");
  expect(out).not.toContain("__init");
  expect(rows.map(({ line }) => line)).not.toContain(1);
});

test.skipIf(!hasPython)(
  "a send helper that runs as a task is not marked in place of its caller",
  { tags: "nightly" },
  async () => {
    const { out, rows, marked } = await report("gathered_sends.py", ["challenges", "3c"]);
    expect(marked).toEqual([expect.stringContaining("asyncio.gather")]);
    expect(out).toContain(`main.py:${rows.find(({ isMarked }) => isMarked)?.line})`);
  },
);

test.skipIf(!hasPython)(
  "a caught exception is marked, and repeated on the last screen",
  { tags: "nightly" },
  async () => {
    const { out, marked } = await report("caught_exception.py", ["challenges", "5a"]);
    expect(marked).toEqual([expect.stringContaining("len(entries)")]);
    expect(out.slice(out.lastIndexOf("✗ 5a"))).toMatch(/TypeError.*main\.py:13/s);
    expect(out.lastIndexOf("✗ 5a")).toBeGreaterThan(out.indexOf("len(entries)"));
  },
);

test("a long report ends with the marked line that has a note, in place of a bare verdict", {
  tags: "nightly",
}, async () => {
  const { out } = await report("clear-outbox.ts", ["challenges", "3c"], (source) =>
    source.replace("await node.rpc", "node.rpc"),
  );
  const ending = out.slice(out.lastIndexOf("✗ 3c"));
  expect(ending).toMatch(/^▶ +main\.ts:13 .*not awaited/ms);
  expect(ending).not.toContain("Scroll up");
});

test("a long report without such a line ends with a pointer to the listing", async () => {
  const { out } = await report("clear-outbox.ts", ["challenges", "3b"], (source) =>
    source.replace("known.add(item)", "known.has(item)").replace("outbox.clear();", ""),
  );
  expect(out.slice(out.lastIndexOf("✗ 3b"))).toMatch(
    /Scroll up for the diagram and the code\.\n\nChallenge 3b failed\./,
  );
});

test("a listing shows the whole of a warning in the library's log", { tags: "nightly" }, async () => {
  const warning = 'The destination "0" is not a node ID. To loop over IDs, use for...of, not for...in.';
  const { listing } = await report("clear-outbox.ts", ["challenges", "3b"], (source) =>
    source.replace("known.add(message);", "node.log.warn(WARNING);").concat(`const WARNING = '${warning}';`),
  );
  expect(listing).toMatch(/logged: WARN .* not for\.\.\.in\./);
});

test("the closing row of `check` wraps in a small terminal", async () => {
  const { folder } = await report("stdout-logger.mjs", ["challenges", "1"]);
  const { out } = await glomersAtSmallTerminal(folder, "check", "store/latest");
  const rows = out.slice(out.lastIndexOf("\nStored ") + 1).split("\n");
  expect(rows[0]).toMatch(/^Stored /);
  expect(rows.filter((row) => row.length > SMALL_TERMINAL.columns)).toEqual([]);
});
