import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { hasGo } from "@gossip-glomers/go/testing/go";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createTestDirectory, spawnGlomers, waitFor } from "../utils/glomers.ts";

/** Passes every command on to the real `go`, except `go list`, which leaves a temporary folder and never ends. */
const HANGING_GO = `#!/bin/sh
if [ "$1" != list ]; then PATH=\${PATH#*:} exec go "$@"; fi
mkdir -p "\${GOTMPDIR:-$TMPDIR}/go-build"
echo "$1" >> "$STARTS"
exec sleep 600
`;

test.skipIf(!hasGo).each([
  { signal: "SIGINT", expected: exitCode.interrupted },
  { signal: "SIGTERM", expected: exitCode.terminated },
] as const)("$signal during a Go build starts no other build, and leaves no files", async (row) => {
  const { path } = createTestDirectory();
  for (const name of ["bin", "tmp"]) mkdirSync(join(path, name));
  writeFileSync(join(path, "bin/go"), HANGING_GO, { mode: 0o755 });
  const starts = join(path, "starts");
  const env = {
    PATH: [join(path, "bin"), process.env.PATH].join(delimiter),
    TMPDIR: join(path, "tmp"),
    STARTS: starts,
  };
  const cli = spawnGlomers(
    path,
    ["test", "-w", "echo", "--module", join(GO_FIXTURES, "go-node")],
    undefined,
    env,
  );
  await waitFor(() => expect(existsSync(starts)).toBe(true));
  cli.kill(row.signal);

  expect((await cli.finished).code).toBe(row.expected);
  expect(readFileSync(starts, "utf8")).toBe("list\n");
  expect(readdirSync(join(path, "tmp")).filter((name) => name.includes("go-"))).toEqual([]);
});
