/** `glomers play`: serves the playground on localhost. With `--bin` or `--module`, the page runs a program on disk. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PARTS } from "@gossip-glomers/challenges";
import { OptionError, oneOf, option, readSubject, textOption } from "@gossip-glomers/engine";
import { getTestArguments, getWorkload } from "@gossip-glomers/runner/parts/part-options";
import { selectParts } from "../challenges/assign/select-parts.ts";
import { portOption, serveUntilAborted } from "../serve/http.ts";
import { ProgramRunner } from "../serve/program-runner.ts";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { openBrowser } from "../terminal/open-browser.ts";

export const play = defineCommand({
  description:
    "Serves the playground on localhost, where you can solve the challenges in a browser. With --bin or --module, runs your own " +
    "program, and reruns it after each change. Arguments after -- are passed to the program.",
  operands: [["[challenge]", "the challenge to begin with, such as 3d"]],
  options: {
    workload: option({
      flags: "-w, --workload <name>",
      parse: oneOf([...new Set(PARTS.map(getWorkload))]),
      description: "begin with this workload",
    }),
    bin: textOption("--bin <file>", "run this program instead of the code in the playground's editor"),
    module: textOption(
      "--module <file>",
      "source to run in virtual time: a program in Go, JavaScript, TypeScript, Python or Rust",
    ),
    port: portOption("8081"),
  },
  help: "The playground opens in your browser. To only print its address, set BROWSER=none.",
  acceptsProgramArgs: ({ bin, module }) => bin !== undefined || module !== undefined,
  read({ reader, operands, programArgs, values: { workload, bin, module, port } }) {
    const subject = bin === null && module === null ? null : readSubject(reader, programArgs);
    const namedId = operands.length > 0 ? selectParts(operands)[0] : undefined;
    return {
      subject,
      port,
      challengeId: namedId ?? chooseChallenge(workload ?? guessWorkload(bin ?? module)),
    };
  },
  async run({ subject, port, challengeId }, { output, directory, installDirectory, interruption }) {
    const { signal } = interruption;
    const page = readPlaygroundPage(installDirectory);
    const runner = subject === null ? null : await ProgramRunner.create(subject, directory, signal);
    // Import lazily, because Node's HTTP server is slow to load and most commands do not need it.
    const { createPlayServer } = await import("../serve/play-server.ts");
    const server = createPlayServer({ page, runner, challengeId });
    await serveUntilAborted(signal, server, "127.0.0.1", port, (baseUrl) => {
      const url = challengeId === null ? baseUrl : `${baseUrl}#${challengeId}`;
      const purpose = subject === null ? "is the playground" : `runs ${subject.file} whenever it changes`;
      output.print(`${url} ${purpose}. Press Ctrl-C to stop.`);
      return openBrowser(url);
    });
    return exitCode.valid;
  },
});

/**
 * @throws {OptionError} if the page is missing. Only the build of the `glomers` package adds it to the
 * bundle.
 */
function readPlaygroundPage(installDirectory: string): Buffer<ArrayBuffer> {
  const path = join(installDirectory, "playground.html.br");
  if (existsSync(path)) return readFileSync(path);
  throw new OptionError("the playground is not built. In the clone's root, run: npx -y pnpm@12 build");
}

/** Words that suggest a workload in a program's path, as in `~/go/bin/maelstrom-broadcast`. */
const WORKLOAD_BY_KEYWORD: Readonly<Record<string, string>> = {
  echo: "echo",
  unique: "unique-ids",
  broadcast: "broadcast",
  counter: "g-counter",
  kafka: "kafka",
  txn: "txn-rw-register",
};

/**
 * Guesses the workload from the program's path. If the guess is wrong, the user can choose another challenge
 * in the playground.
 */
function guessWorkload(path: string | null): string | null {
  const words = path?.toLowerCase().split(/[^a-z]+/) ?? [];
  const keyword = words.findLast((word) => Object.hasOwn(WORKLOAD_BY_KEYWORD, word));
  return WORKLOAD_BY_KEYWORD[keyword ?? ""] ?? null;
}

/**
 * Picks an official challenge for the workload, preferably one with partitions, where there is more to see.
 */
function chooseChallenge(workload: string | null): string | null {
  const candidates = PARTS.filter((part) => getWorkload(part) === workload && part.limit !== null);
  const withPartitions = candidates.find((part) => getTestArguments(part).includes("--nemesis"));
  return (withPartitions ?? candidates[0])?.id ?? null;
}
