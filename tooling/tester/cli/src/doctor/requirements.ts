/** Checks the requirements of `glomers` itself: a recent version of Node, two writable folders, and perhaps Go. */

import { GO_DOWNLOAD_URL, MIN_GO_MINOR_VERSION } from "@gossip-glomers/go/build/toolchain";
import { type DoctorResult, failed, type Machine, ok, warning } from "@gossip-glomers/maelstrom";
import manifest from "../../package.json" with { type: "json" };

export async function examineGlomers(machine: Machine): Promise<readonly DoctorResult[]> {
  return [
    describeNode(machine),
    await checkFolder(
      machine,
      "store",
      machine.directory,
      "runs are stored there; use --store for another folder",
    ),
    await checkFolder(
      machine,
      "temporary folder",
      machine.temporaryDirectory,
      "nodes run there; set TMPDIR to a writable folder",
    ),
  ];
}

/** A missing or outdated Go is only a warning, because only Go nodes need it. */
export async function examineGo(machine: Machine): Promise<DoctorResult> {
  const path = await machine.which("go");
  const result = path === null ? null : await machine.run(path, ["version"]);
  const [version, minorVersion] = /go1\.(\d+)\S*/.exec(result?.text ?? "") ?? [];
  if (Number(minorVersion) >= MIN_GO_MINOR_VERSION)
    return ok("Go", `${version}, for --module with a Go program`);
  return warning("Go", {
    what: version === undefined ? "there is no working go command on the PATH" : `this is ${version}`,
    consequence: `only --module with a Go program needs Go, 1.${MIN_GO_MINOR_VERSION} or newer: ${GO_DOWNLOAD_URL}`,
  });
}

/** Always succeeds, because `bin.ts` has already rejected older versions of Node. */
function describeNode({ nodeVersion }: Machine): DoctorResult {
  return ok("Node", `${nodeVersion}; glomers needs Node ${manifest.engines.node.replace(">=", "")} or newer`);
}

async function checkFolder(
  machine: Machine,
  checkName: string,
  path: string,
  consequence: string,
): Promise<DoctorResult> {
  const isFolder = (await machine.fileKind(path)) === "folder";
  if (!isFolder) return failed(checkName, { what: `${path} is not a folder`, consequence });
  const isWritable = await machine.mayWrite(path);
  if (!isWritable) return failed(checkName, { what: `${path} is not writable`, consequence });
  return ok(checkName, `${path} is writable`);
}
