/**
 * Makes Maelstrom's JVM write UTF-8 to the nodes, whatever the locale (MAELSTROM.md 3).
 *
 * The launcher passes no options to the JVM, and `JAVA_TOOL_OPTIONS` or a locale would also reach the nodes.
 * So we put a `java` script first on the PATH, which removes itself from the PATH and adds the option.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { which } from "../doctor/machine.ts";

const SCRIPT = `#!/bin/sh
entry=\${0%/*}:
PATH=\${PATH%%"$entry"*}\${PATH#*"$entry"}
exec java -Dfile.encoding=UTF-8 "$@"
`;

/** Calls `work` with the environment for Maelstrom's launcher. */
export async function withUtf8Java<Result>(
  env: NodeJS.ProcessEnv,
  directory: string,
  work: (env: NodeJS.ProcessEnv) => Promise<Result>,
): Promise<Result> {
  const path = env.PATH ?? "";
  // A custom launcher may look for Java elsewhere if the PATH has none.
  if ((await which("java", path, directory)) === null) return work(env);
  const folder = mkdtempSync(resolve(tmpdir(), "glomers-java-"));
  try {
    writeFileSync(join(folder, "java"), SCRIPT, { mode: 0o755 });
    return await work({ ...env, PATH: `${folder}${delimiter}${path}` });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
