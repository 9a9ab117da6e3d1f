import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Scheduler } from "./scheduler.ts";

const MACHINE = {
  "proc/self/status": "Name:\tnode\nCpus_allowed_list:\t0,2-3\n",
  "proc/thread-self/schedstat": "1000000 2000000 3\n",
  "proc/stat": ["cpu  9 9 9 999 9", ...[0, 1, 2, 3].map((index) => `cpu${index} 9 9 9 10 1 0 0 50`)].join(
    "\n",
  ),
};

function createScheduler(files: Readonly<Record<string, string>>): Scheduler {
  const root = mkdtempSync(join(tmpdir(), "glomers-scheduler-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return new Scheduler(root);
}

/** The process has used ten ticks, with its children. */
function describeProcess(pid: number, parent: number, session: number, name = "a) (b") {
  return {
    [`proc/${pid}/stat`]: `${pid} (${name}) S ${parent} ${pid} ${session} 0 -1 0 9 9 9 9 1 2 3 4 20 0`,
    [`proc/${pid}/task/${pid}/schedstat`]: "5000000 7000000 1\n",
  };
}

it("a node's tree has every thread of its wrappers, orphans and children in other sessions", () => {
  const scheduler = createScheduler({
    ...MACHINE,
    ...describeProcess(10, 2, 10),
    ...describeProcess(11, 10, 10),
    "proc/11/task/15/schedstat": "1000000 3000000 1\n",
    ...describeProcess(12, 1, 10),
    ...describeProcess(13, 11, 13),
    ...describeProcess(20, 1, 20),
    ...describeProcess(30, 2, 30, "docker"),
  });
  // In the first reading, none of the processes is known to belong to a node.
  scheduler.read([]);
  const trees = scheduler.read([10, 30])?.trees;
  expect([...(trees?.get(10)?.threads.keys() ?? [])]).toEqual(["10", "11", "15", "12", "13"]);
  expect(trees?.get(10)?.threads.get("15")).toEqual({ ranMs: 1, waitedMs: 3 });
  expect([...(trees?.values() ?? [])]).toMatchObject([{ ranMs: 400, isProxy: false }, { isProxy: true }]);
});

it("only the processors that we may use count", () => {
  expect(createScheduler(MACHINE).read([])).toMatchObject({ processors: 3, idleMs: 330 });
});

it.each([
  ["version 2, on an ancestor", "0::/a/b\n", "a/cpu.stat", "throttled_usec 8000\n"],
  ["version 2, in a container", "0::/\n", "cpu.stat", "nr_throttled 1\nthrottled_usec 8000\n"],
  [
    "version 1, in a container",
    "3:cpuset:/\n2:cpu,cpuacct:/docker/x\n",
    "cpu/cpu.stat",
    "throttled_time 8000000\n",
  ],
])("reads the quota of cgroups in %s", (_, memberships, file, statistics) => {
  const files = { ...MACHINE, "proc/self/cgroup": memberships, [`sys/fs/cgroup/${file}`]: statistics };
  expect(createScheduler(files).read([])?.throttledMs).toBe(8);
});

it("has no reading on a system without these statistics", () => {
  expect(createScheduler({}).read([])).toBeNull();
  expect(createScheduler({ ...MACHINE, "proc/thread-self/schedstat": "0 0 0\n" }).read([])).toBeNull();
});
