/**
 * Checks that a program can be started as a node, without running it: a node would wait for messages, and
 * may have side effects.
 *
 * Maelstrom starts the program without a shell, in the temporary directory. If that fails it reports "no such
 * file", whether the program or its interpreter is missing.
 */
import { basename, isAbsolute, resolve } from "node:path";
import { shellQuote } from "@gossip-glomers/trace";
import { type DoctorResult, failed, ok, onAnySystem, warning } from "./finding.ts";
import type { Machine } from "./machine.ts";

/**
 * Source files of compiled languages. `chmod +x` makes them runnable only if a shebang names a runner such as
 * `rust-script`.
 */
const COMPILED_SOURCE = /\.(c|cc|cpp|cs|go|kt|rs|swift|zig)$/;

/** This many bytes cover a shebang line, or the header of a binary. */
const HEAD_BYTES = 512;
const ZIP_SIGNATURE = "PK\x03\x04";

/** @param bin - the value of `--bin`, absolute or relative to the working directory */
export async function checkBin(bin: string, machine: Machine): Promise<DoctorResult> {
  const path = resolve(machine.directory, bin);
  const fail = (problem: string, consequence: string | null, command?: string): DoctorResult =>
    failed("bin", {
      what: `${path} ${problem}`,
      consequence,
      remedies: command === undefined ? [] : onAnySystem(`${command} ${shellQuote(path)}`),
    });
  const kind = await machine.fileKind(path);
  if (kind === "missing") return fail("does not exist", "check the path, or build it first");
  if (kind === "folder") return fail("is a folder", "use the program inside it");
  if (kind === "other") return fail("is a pipe, socket or device, not a file", "name a program");
  const failAsSource = (): DoctorResult =>
    fail("is a source file", "compile it, and use the resulting program");
  if (!(await machine.isExecutable(path)))
    return COMPILED_SOURCE.test(path) ? failAsSource() : fail("is not executable", null, "chmod +x");

  const head = await machine.readHead(path, HEAD_BYTES);
  // A binary can be executable without being readable. Nothing more can be checked then.
  if (head === null) return ok("bin", path);
  const text = Buffer.from(head).toString("latin1");
  if (text === "") return fail("is empty", "build it again");
  if (text.startsWith("#!")) return checkShebang(path, text, machine);
  // A byte order mark is invisible in an editor, but hides the #! from the kernel.
  if (text.startsWith("\xEF\xBB\xBF#!"))
    return fail(
      "starts with a byte order mark, so its first line is ignored",
      "save it as UTF-8 without a byte order mark",
      "perl -pi -e 's/^\\xEF\\xBB\\xBF//'",
    );
  if (text.startsWith(ZIP_SIGNATURE))
    return warning("bin", {
      what: `${path} is an archive, not a program`,
      consequence: `if it is a jar, use a script with the lines #!/bin/sh and exec java -jar ${shellQuote(path)} "$@"`,
    });
  const built = detectBinaryTarget(text);
  if (built !== null) {
    const [platform, arch = machine.arch] = built;
    if (platform === machine.platform && arch === machine.arch) return ok("bin", path);
    const here = `${machine.platform} ${machine.arch}`;
    return fail(`was built for ${built.join(" ")}, but this machine is ${here}`, "build it for this machine");
  }
  if (COMPILED_SOURCE.test(path)) return failAsSource();
  return warning("bin", {
    what: `${path} has no shebang line, so it runs with /bin/sh`,
    consequence: "start it with a line such as #!/usr/bin/env python3",
  });
}

/** Maps the `e_machine` field of an ELF header to Node's name for the architecture. */
const ELF_MACHINES: Readonly<Record<number, string>> = {
  3: "ia32",
  40: "arm",
  62: "x64",
  183: "arm64",
  243: "riscv64",
};

/** Reads the target platform from a binary's magic number. Returns null if the format is not recognised. */
function detectBinaryTarget(text: string): readonly [platform: string, arch?: string] | null {
  if (text.startsWith("\x7fELF")) {
    // `e_machine` is a little-endian 16-bit integer at offset 18.
    const arch = ELF_MACHINES[text.charCodeAt(18) + 256 * text.charCodeAt(19)];
    return arch === undefined ? ["linux"] : ["linux", arch];
  }
  // Mach-O. The architecture is not checked, because ARM Macs also run x64 programs.
  if (text.startsWith("\xCF\xFA\xED\xFE") || text.startsWith("\xCA\xFE\xBA\xBE")) return ["darwin"];
  return text.startsWith("MZ") ? ["win32"] : null;
}

/** Checks a script's shebang line, parsing it as the kernel does. */
async function checkShebang(path: string, text: string, machine: Machine): Promise<DoctorResult> {
  const fail = (problem: string, consequence: string): DoctorResult =>
    failed("bin", { what: `the first line of ${path} ${problem}`, consequence });
  // Linux passes everything after the interpreter as a single argument.
  const [, interpreter = "", argument = "", carriageReturn] =
    /^#![ \t]*(\S*)[ \t]*(.*?)[ \t]*(\r?)$/m.exec(text) ?? [];
  if (carriageReturn === "\r") {
    const problem = "has a Windows line ending (CRLF), so its interpreter is not found";
    const remedies = onAnySystem(`perl -pi -e 's/\\r$//' ${shellQuote(path)}`);
    return { ...fail(problem, "save it with Unix line endings"), remedies };
  }
  if (interpreter === "") return fail("names no interpreter", "add one after the #!");
  if (!isAbsolute(interpreter)) {
    const where = `which is relative to ${machine.temporaryDirectory}, where nodes run`;
    return fail(`names ${interpreter}, ${where}`, "use its absolute path, or /usr/bin/env");
  }
  if ((await machine.fileKind(interpreter)) !== "file" || !(await machine.isExecutable(interpreter))) {
    const name = basename(interpreter);
    const found = await machine.which(name);
    return fail(
      `names ${interpreter}, which is not a program`,
      found === null
        ? `install ${name}, or change that line`
        : `${name} is at ${found}: write #!/usr/bin/env ${name}`,
    );
  }
  if (basename(interpreter) !== "env") return ok("bin", `${path}, run by ${interpreter}`);

  const program = parseEnvProgram(argument, machine.platform === "darwin");
  if (program === null) return fail("calls env without a program", "add the interpreter after it");
  if (/\s/.test(program)) {
    const problem = `makes env look for a program named "${program}", because everything after env is a single argument`;
    return fail(problem, `write #!/usr/bin/env -S ${program}`);
  }
  // `env` does not search the PATH for a name that contains a slash.
  const isPath = program.includes("/");
  const found = isPath ? program : await machine.which(program);
  const isMissingPath = isPath && !(await machine.isExecutable(resolve(machine.temporaryDirectory, program)));
  if (found === null || isMissingPath)
    return fail(`needs ${program}, which is not on the PATH`, `install ${program}, or change that line`);
  return ok("bin", `${path}, run by ${found}`);
}

/**
 * Parses the shebang text after `env`. Returns the program that `env` would look up, or null.
 *
 * @param systemSplitsArgument - whether the OS splits that text at spaces. macOS does, but Linux needs
 * `env -S`.
 */
export function parseEnvProgram(argument: string, systemSplitsArgument: boolean): string | null {
  const splitFlag = /^(?:-S\s*|--split-string[= ]\s*)/.exec(argument);
  if (splitFlag === null && !systemSplitsArgument) return argument || null;
  const words = argument.slice(splitFlag?.[0].length ?? 0).split(/\s+/);
  return words.find((word) => word !== "" && !word.startsWith("-") && !/^\w+=/.test(word)) ?? null;
}
