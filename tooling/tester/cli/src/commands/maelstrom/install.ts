/** `glomers maelstrom install`: downloads and unpacks a release of Maelstrom, unless it is installed. */

import { setTimeout } from "node:timers/promises";
import { flag, InvalidValue, OptionError, option, textThat } from "@gossip-glomers/engine";
import {
  type Installation,
  InstallError,
  type InstallOutcome,
  type InstallProgress,
  type InstallRequest,
  installationVariable,
} from "@gossip-glomers/maelstrom";
import { installMaelstrom } from "@gossip-glomers/maelstrom/install";
import { defaultRelease, releaseNamed } from "@gossip-glomers/maelstrom/release";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getHostEnvironment } from "../../maelstrom/requirements.ts";
import { throttleProgress } from "../../print/progress.ts";
import { defineCommand } from "../../terminal/command.ts";
import { exitCode } from "../../terminal/exit-code.ts";

export const install = defineCommand({
  description:
    "Downloads a release of Maelstrom, verifies its checksum, and unpacks it to your " +
    "cache, which all projects share. Downloads nothing if the release is already installed and intact. The other commands then run this release. " +
    "Supports HTTPS_PROXY, HTTP_PROXY, ALL_PROXY and NO_PROXY.",
  options: {
    from: option({
      flags: "--from <source>",
      parse: textThat(/./s, "Must be a file or a URL"),
      description: "file or URL of the archive (http, https or file); the checksum is still verified",
    }),
    version: option({
      flags: "--version <version>",
      fallback: defaultRelease.version,
      parse: parseVersion,
      description: "which release",
    }),
    sha256: option({
      flags: "--sha256 <checksum>",
      parse: parseChecksum,
      description: "checksum of the archive, for releases that glomers does not know",
    }),
    force: flag({ flags: "--force", description: "reinstall even if Maelstrom is intact" }),
  },
  help: `Examples:
  glomers maelstrom install
  glomers maelstrom install --from ~/Downloads/maelstrom.tar.bz2
  glomers maelstrom install --version 0.2.3
  glomers maelstrom install --version 0.2.2 --sha256 CHECKSUM

Environment:
  GLOMERS_MAELSTROM         Maelstrom installation to use instead of the cached one: its folder or launcher
  GLOMERS_MAELSTROM_MIRROR  URL to use instead of https://github.com/jepsen-io/maelstrom/releases/download
  XDG_CACHE_HOME            cache folder (default: ~/.cache, or ~/Library/Caches on macOS)

Exit codes:
  0 Maelstrom is installed   1 the installation failed and was rolled back   254 bad arguments   130 interrupted`,
  read({ values: { version, sha256, from, force } }): InstallRequest {
    const release = releaseNamed(version, sha256);
    if (typeof release !== "string") return { release, from, force };
    const culprit = sha256 === null ? `--version ${version}` : `--sha256 ${sha256}`;
    throw new OptionError(`Failed to validate "${culprit}": ${release}`);
  },
  async run(request, { output, interruption, directory, env }) {
    const { signal } = interruption;
    const showProgress = throttleProgress(output);
    try {
      const outcome = await installMaelstrom(request, {
        ...getHostEnvironment({ directory, env }),
        signal,
        observer: {
          note: (text) => output.print(text),
          progress: (progress) => showProgress(() => formatProgress(progress)),
        },
        pause: (ms) => setTimeout(ms, undefined, { signal }),
      });
      output.status(null);
      output.print(describeOutcome(outcome));
      return exitCode.valid;
    } catch (error) {
      output.status(null);
      if (interruption.cause !== null) {
        const { reason, code } = interruption.cause;
        output.printError(describeInterruption(reason));
        return code;
      }
      if (!(error instanceof InstallError)) throw error;
      output.printError(error.message);
      return exitCode.failed;
    }
  },
});

function parseChecksum(text: string): string {
  return textThat(/^[0-9a-f]{64}$/i, "Must be a SHA-256: 64 hexadecimal digits")(text).toLowerCase();
}

/** The version becomes the name of a folder, so it must not contain a path. */
function parseVersion(text: string): string {
  const version = /^v?(\d+\.\d+\.\d+(?:-[\w.]+)?)$/.exec(text)?.[1];
  if (version === undefined) throw new InvalidValue(`Must be a version, such as ${defaultRelease.version}`);
  return version;
}

export function describeOutcome({
  kind,
  installation: { launcher, version },
}: {
  readonly kind: InstallOutcome["kind"];
  readonly installation: Pick<Installation, "launcher" | "version">;
}): string {
  const name = version === null ? "Maelstrom" : `Maelstrom ${version}`;
  switch (kind) {
    case "installed":
      return `${name} is installed: ${launcher}\nTo check its dependencies, run: ${getCliName()} maelstrom doctor`;
    case "present":
      return `${name} is already installed and intact: ${launcher}`;
    case "named":
      return `${installationVariable} points to ${name} at ${launcher}; nothing to install`;
  }
}

export function describeInterruption(reason: string): string {
  return `install: ${reason}; nothing was installed`;
}

/** For example: `Downloading  43 % of 67.2 MB`. */
function formatProgress({ step, done, total }: InstallProgress): string {
  const heading = step.replace(/^./, (letter) => letter.toUpperCase());
  if (step === "checking") return heading;
  const amount = `${((total || done) / 1e6).toFixed(1)} MB`;
  return total ? `${heading}  ${Math.floor((100 * done) / total)} % of ${amount}` : `${heading}  ${amount}`;
}
