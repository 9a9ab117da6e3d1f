/** Checks the `python3` on the PATH. That of a project's shebang or environment is its code, which `doctor` never runs. */
import { findRealTimeNeed } from "@gossip-glomers/engine";
import { loadPythonSelfTest } from "@gossip-glomers/guests/node";
import { type Finding, ok, warning } from "@gossip-glomers/maelstrom";
import { selfTestPython } from "../program/python-self-test.ts";
import { getWorkerOptions } from "../program/resolve-subject.ts";

/** Only nodes in Python need it, so its absence is a warning. */
export async function examinePython(directory: string): Promise<Finding> {
  const { buildSelfTest } = await loadPythonSelfTest();
  try {
    const program = buildSelfTest(directory);
    await selfTestPython(program, getWorkerOptions(directory));
    return ok("Python", `${program.version}, which has passed the self-test of virtual time`);
  } catch (error) {
    const need = findRealTimeNeed(error);
    if (need === undefined) throw error;
    return warning("Python", {
      what: need.reason.replace(/^Virtual/, "virtual").replace(/\.$/, ""),
      consequence: "a node that uses python3 cannot run in virtual time",
    });
  }
}
