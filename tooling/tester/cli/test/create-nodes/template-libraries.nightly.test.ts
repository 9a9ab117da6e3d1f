/** Tests the template libraries that need a compiler. Also tests every template with every workload. */
import { execFile } from "node:child_process";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { workloadNames } from "@gossip-glomers/engine";
import { LANGUAGES, languageNames } from "@gossip-glomers/programs/templates";
import { afterAll, describe, expect, it } from "vitest";
import { createTempDirectory } from "../utils/glomers.ts";
import {
  BUILD_TIMEOUT_MS,
  COMPILED_LANGUAGES,
  createFromTemplate,
  getEnvironment,
  TOOLCHAINS,
  testConversations,
} from "../utils/template-libraries.ts";

const run = promisify(execFile);
const directory = createTempDirectory();
afterAll(() => directory.remove());

testConversations(directory, COMPILED_LANGUAGES);

describe.for(languageNames)("the template in %s", { timeout: BUILD_TIMEOUT_MS }, (language) => {
  it.skipIf(!TOOLCHAINS[language].isTested)(
    "has a node for every workload that passes its first test",
    async () => {
      for (const workload of workloadNames) {
        const cwd = await createFromTemplate(directory, language, workload);
        await run("sh", ["-c", LANGUAGES[language].unitTestCommand ?? "false"], {
          cwd,
          env: getEnvironment(cwd),
        });
      }
    },
  );
});

it.skipIf(!TOOLCHAINS.rust.isTested)(
  "the template in Rust has an empty node for every workload that compiles without a warning",
  { timeout: BUILD_TIMEOUT_MS },
  async () => {
    // Put all nodes in one project, so that the library is built only once.
    const cwd = await createFromTemplate(directory, "rust", "echo");
    for (const workload of workloadNames) {
      const folder = await createFromTemplate(directory, "rust", workload, "--empty");
      cpSync(join(folder, LANGUAGES.rust.source), join(cwd, `src/bin/${workload}.rs`));
    }
    const { stderr } = await run("cargo", ["build", "--quiet", "--bins"], { cwd, env: getEnvironment(cwd) });
    expect(stderr).not.toContain("src/bin/");
  },
);
