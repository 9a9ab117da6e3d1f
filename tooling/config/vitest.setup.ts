/** Makes the tests' results reproducible, whoever runs them. */
import fc from "fast-check";

// To try other cases in the property tests, run `FC_SEED=7 pnpm test`.
fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(process.env.FC_SEED ?? 1) });

// The user wants Vitest's report in colour. The programs that tests start would colour their output too.
Reflect.deleteProperty(process.env, "FORCE_COLOR");
