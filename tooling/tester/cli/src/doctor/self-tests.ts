/**
 * Checks the default Python and Rust toolchains. Ignores the project's shebang, environment and toolchain
 * file, which may point to project code that `doctor` must not run.
 */
import { findRealTimeNeed } from "@gossip-glomers/engine";
import { type DoctorResult, ok, warning } from "@gossip-glomers/maelstrom";
import { getWorkerOptions } from "@gossip-glomers/programs/resolve-subject";
import { createSelfTestRunner } from "@gossip-glomers/programs/self-test";

export function examinePython(directory: string): Promise<DoctorResult> {
  return examineLanguage("Python", "a node that uses python3 cannot run in virtual time", async () => {
    const { assertRunnerWorks, buildSelfTest } = await import("@gossip-glomers/python/build/self-test");
    const program = await buildSelfTest(directory);
    await assertRunnerWorks(program, createSelfTestRunner(getWorkerOptions(directory)));
    return program.version;
  });
}

export function examineRust(directory: string): Promise<DoctorResult> {
  return examineLanguage("Rust", "a node in Rust cannot run in virtual time", async () => {
    const { findToolchain, prepareShim } = await import("@gossip-glomers/rust/build/build");
    const toolchain = await findToolchain("/");
    await prepareShim(toolchain, createSelfTestRunner(getWorkerOptions(directory)));
    return toolchain.version;
  });
}

/**
 * Reports a failed self-test as a warning, because only nodes in that language are affected.
 *
 * @param selfTest - returns the version that it tested
 */
async function examineLanguage(
  name: string,
  consequence: string,
  selfTest: () => Promise<string>,
): Promise<DoctorResult> {
  try {
    return ok(name, `${await selfTest()}, which has passed the self-test of virtual time`);
  } catch (error) {
    const need = findRealTimeNeed(error);
    if (need === undefined) throw error;
    return warning(name, {
      what: need.reason.replace(/^Virtual/, "virtual").replace(/\.$/, ""),
      consequence,
    });
  }
}
