/** The example Raft as a program, in a long sweep. */
import { join } from "node:path";
import { SWEEP_FAULTS } from "@gossip-glomers/runner/sweep/sweep-range";
import { expect, test } from "vitest";
import { RAFT_FOLDER } from "../../bench/raft-bugs.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

// Transactions are checked for strict serializability by default.
test.each(["lin-kv", "kafka", "txn-rw-register"])(
  "the Raft passes a sweep of %s with all faults",
  async (workload) => {
    const program = ["-w", workload, "--module", join(RAFT_FOLDER, "main.ts")];
    const range = ["--faults", SWEEP_FAULTS.join(), "--seeds", "20", "--jobs", "1"];
    const { code, out } = await glomers(createDirectory().path, "sweep", ...program, ...range);
    expect(code, out).toBe(exitCode.valid);
  },
);
