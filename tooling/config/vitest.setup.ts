/** Makes the tests' results reproducible, whoever runs them. */
import * as fc from "fast-check";

// To try other cases in the property tests, run `FC_SEED=7 pnpm test`.
fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(process.env.FC_SEED ?? 1) });

// FORCE_COLOR is meant for Vitest's report. Unset it, so that programs started by tests do not colour their
// output.
Reflect.deleteProperty(process.env, "FORCE_COLOR");
