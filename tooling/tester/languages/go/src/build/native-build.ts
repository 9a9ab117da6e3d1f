/** Builds a native executable from a Go program, for runs that fall back to real time. */
import { devNull } from "node:os";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { listPackageFiles, resolveTarget } from "./target.ts";
import { GoCommandError, runGo, withScratchFolder } from "./toolchain.ts";

interface NativeBuild {
  /** The command's working directory. */
  readonly directory: string;
  readonly words: readonly string[];
}

/**
 * Compiles the same files as the virtual-time build, and returns the command used.
 *
 * @throws {InvalidValue} with the compiler's output, if it fails
 */
export async function buildNativeProgram(
  path: string,
  executable: string,
  signal?: AbortSignal,
): Promise<NativeBuild> {
  const { directory, files } = resolveTarget(path);
  const invocation = { directory, env: process.env, signal };
  try {
    const goMod = (await runGo(["env", "GOMOD"], invocation)).trim();
    const isInModule = goMod !== "" && goMod !== devNull;
    const args = [
      "build",
      "-o",
      executable,
      ...(files ?? (isInModule ? ["."] : listPackageFiles(directory))),
    ];
    await withScratchFolder((folder) =>
      runGo(args, { ...invocation, env: { ...process.env, GOTMPDIR: folder } }),
    );
    return { directory, words: ["go", ...args] };
  } catch (error) {
    if (error instanceof GoCommandError) throw new InvalidValue(`It does not compile:\n${error.message}`);
    throw error;
  }
}
