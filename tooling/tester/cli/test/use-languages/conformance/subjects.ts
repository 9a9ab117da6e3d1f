import type { Subject } from "./probe.ts";
import { CLOCKS } from "./probes/clocks.ts";
import { FILES } from "./probes/files.ts";
import { PURE_MODULES, UNSUPPORTED_FUNCTIONS } from "./probes/modules.ts";
import { RANDOMNESS } from "./probes/randomness.ts";
import { TIMERS } from "./probes/timers.ts";

export const SUBJECTS: Readonly<Record<string, Subject>> = {
  timers: TIMERS,
  clocks: CLOCKS,
  randomness: RANDOMNESS,
  files: FILES,
  "pure modules": PURE_MODULES,
  "unsupported functions": UNSUPPORTED_FUNCTIONS,
};
