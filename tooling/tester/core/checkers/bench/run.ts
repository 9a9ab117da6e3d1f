/**
 * Benchmarks the checkers on generated histories: `pnpm bench`, or `node bench/run.ts [maximum size]`.
 * The rate of each checker should stay about the same as the size grows.
 */
import { benchLogs } from "./logs.ts";
import { benchModels } from "./models.ts";
import { benchRegisters } from "./registers.ts";
import { benchSets } from "./sets.ts";
import { benchTransactions } from "./transactions.ts";

const maxSize = Number(process.argv[2] ?? 100_000);
for (const bench of [benchTransactions, benchLogs, benchSets, benchRegisters, benchModels]) bench(maxSize);
