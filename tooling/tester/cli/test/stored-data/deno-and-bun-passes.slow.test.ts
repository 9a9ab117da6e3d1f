import { describe, expect, it } from "vitest";
import { createFolder, ECHO, glomers, writeFiles } from "../utils/built-cli.ts";

describe.each([
  ["deno", "../deno run -A src/echo.mjs", "deno.json"],
  ["bun", "../bun src/echo.mjs", "bun.lock"],
])("a stored pass of a program for %s", (command, key, projectFile) => {
  const PASS = {
    row: "1",
    code: "94e6542db64fab1edc52abd78d4ff382b9b78cbccf0dc5106ff4280d34fea854",
    digestMethod: "reachable-inputs",
    args: [],
    inputs: "3cf9bf4fc0e02aa3f031643447abf3bc0ae440624fe94fe63b53e2d6b94aa7a2",
    namedInputs: "0dccefda24fdfb11f2696f5e6b991d5c195028b29ef3ddc948f2c4bf8f2a2f79",
    msgsPerOp: 0,
  };

  function createPassedProject() {
    const folder = createFolder({
      "src/echo.mjs": `import "../lib/log.mjs"; // "limits.json"\n${ECHO}`,
      "lib/log.mjs": "",
      "lib/unused.mjs": "",
      "limits.json": "{}",
      [projectFile]: "{}",
      "store/passed.json": JSON.stringify({ [key]: [PASS] }),
    });
    // Nothing starts the runtime here.
    const variables = { PATH: createFolder({ [command]: "#!/bin/sh" }) };
    return { folder, variables, list: () => glomers(folder, "challenges 1 --list", variables).out };
  }

  it("is listed until the code changes", () => {
    const { folder, list } = createPassedProject();
    expect(list()).toContain("echo: passed");
    writeFiles(folder, { "lib/log.mjs": "// edited" });
    expect(list()).toContain("echo: changed");
  });

  it("outlives a failure of another part", () => {
    const { folder, variables, list } = createPassedProject();
    expect(glomers(folder, "challenges 2 --module src/echo.mjs --virtual", variables).code).toBe(1);
    expect(list()).toContain("echo: passed");
  });
});
