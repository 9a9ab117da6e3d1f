import { describe, expect, it } from "vitest";
import { fakeMachine, type MachineSettings } from "../../test/machine.ts";
import { checkBin, parseEnvProgram } from "./bin.ts";

const path = "/home/ada/echo";
const interpreters = { "/usr/bin/env": "", "/usr/bin/python3": "", "/bin/sh": "" };

/** Checks a program with this content, by default on Linux x64. */
function check(content: string | Uint8Array | null, settings: MachineSettings = {}) {
  return checkBin(
    "./echo",
    fakeMachine({ files: { [path]: content }, executable: [path], programs: interpreters, ...settings }),
  );
}

function elf(arch: number): Uint8Array {
  const bytes = Buffer.alloc(64);
  bytes.write("7f454c460201", "hex");
  bytes.writeUInt16LE(arch, 18);
  return bytes;
}

const macho = Buffer.from("cffaedfe0c000001", "hex");

describe("checkBin accepts", () => {
  it.each<[what: string, content: string | Uint8Array, found: string]>([
    ["a script", "#!/bin/sh\n", `${path}, run by /bin/sh`],
    ["a script for env", "#!/usr/bin/env python3\n", `${path}, run by /usr/bin/python3`],
    ["a script for env -S", "#!/usr/bin/env -S python3 -u\n", `${path}, run by /usr/bin/python3`],
    ["a native binary", elf(0x3e), path],
    ["a binary for an unrecognised architecture", elf(0x1234), path],
  ])("%s", async (_, content, found) => {
    expect(await check(content)).toEqual({
      check: "bin",
      state: "ok",
      what: found,
      consequence: null,
      remedies: [],
    });
  });

  it("binaries of either architecture, and arguments to env, on macOS", async () => {
    const mac = { platform: "darwin", arch: "x64" } as const;
    expect((await check(macho, mac)).state).toBe("ok");
    expect((await check(Buffer.from("cafebabe00000002", "hex"), mac)).state).toBe("ok");
    expect((await check("#!/usr/bin/env python3 -u\n", mac)).state).toBe("ok");
  });

  it("a program that is executable but not readable", async () => {
    expect((await check("", { readHead: async () => null })).state).toBe("ok");
  });

  it("a jar, with a warning that it needs a start script", async () => {
    expect(await check("PK\u0003\u0004")).toMatchObject({
      state: "warning",
      consequence: expect.stringContaining(`exec java -jar ${path} "$@"`),
    });
  });

  it("a script without a shebang, with a warning", async () => {
    expect(await check("print('hi')\n")).toMatchObject({
      state: "warning",
      what: expect.stringMatching(/no shebang line, so it runs with \/bin\/sh/),
    });
  });
});

describe("checkBin rejects a program that", () => {
  it.each<[what: string, content: string | Uint8Array | null, problem: RegExp, settings?: MachineSettings]>([
    ["is a folder", null, /^\/home\/ada\/echo is a folder$/],
    ["does not exist", null, /^\/home\/ada\/echo does not exist$/, { files: {}, executable: [] }],
    ["is empty", "", /is empty/],
    ["has Windows line ends", "#!/usr/bin/env python3\r\nx\r\n", /has a Windows line ending \(CRLF\)/],
    ["has a byte order mark", "\ufeff#!/bin/sh\n", /starts with a byte order mark/],
    ["names no interpreter", "#!\n", /names no interpreter/],
    [
      "names a missing interpreter",
      "#!/usr/bin/python2\n",
      /names \/usr\/bin\/python2, which is not a program/,
    ],
    [
      "names its interpreter by a relative path",
      "#!./node\n",
      /names \.\/node, which is relative to \/tmp, where nodes run/,
    ],
    [
      "asks env for a program not on the PATH",
      "#!/usr/bin/env ruby\n",
      /needs ruby, which is not on the PATH/,
    ],
    ["asks env for a missing relative path", "#!/usr/bin/env ./node\n", /needs \.\/node/],
    ["gives env two arguments", "#!/usr/bin/env python3 -u\n", /for a program named "python3 -u"/],
    ["gives env no argument", "#!/usr/bin/env\n", /calls env without a program/],
    ["is made for another processor", elf(0xb7), /was built for linux arm64, but this machine is linux x64/],
    ["is made for a Mac", macho, /was built for darwin, but this machine is linux x64/],
    ["is made for Windows", "MZ\0\0", /was built for win32, but/],
  ])("%s", async (_, content, problem, settings = {}) => {
    const finding = await check(content, settings);
    expect(finding).toMatchObject({ check: "bin", state: "failed", what: expect.stringMatching(problem) });
    // Every failure comes with advice.
    expect(finding.consequence).not.toBeNull();
  });

  it("is not executable, and suggests chmod", async () => {
    const settings = { files: { "/home/ada/my echo": "" }, executable: [] };
    expect(await checkBin("my echo", fakeMachine(settings))).toMatchObject({
      state: "failed",
      what: "/home/ada/my echo is not executable",
      remedies: [{ system: null, command: "chmod +x '/home/ada/my echo'" }],
    });
  });

  it.each([[[]], [["/home/ada/main.go"]]])("is a source file, executable: %j", async (executable) => {
    const files = { "/home/ada/main.go": "package main\n" };
    expect(await checkBin("main.go", fakeMachine({ files, executable }))).toMatchObject({
      what: "/home/ada/main.go is a source file",
      remedies: [],
    });
  });

  it("has the wrong path for its interpreter, and reports the right one", async () => {
    expect((await check("#!/usr/local/bin/python3\n")).consequence).toBe(
      "python3 is at /usr/bin/python3: write #!/usr/bin/env python3",
    );
  });

  it.each([
    ["#!/bin/sh\r\n", "perl -pi -e 's/\\r$//' /home/ada/echo"],
    ["\ufeff#!/bin/sh\n", "perl -pi -e 's/^\\xEF\\xBB\\xBF//' /home/ada/echo"],
  ])("starts with %j, and suggests a command that fixes it", async (content, command) => {
    expect((await check(content)).remedies).toEqual([{ system: null, command }]);
  });
});

it.each<[argument: string, linux: string | null, macOS: string | null]>([
  ["node", "node", "node"],
  ["", null, null],
  ["python3 -u", "python3 -u", "python3"],
  ["-S python3 -u", "python3", "python3"],
  ["-S PYTHONUNBUFFERED=1 python3", "python3", "python3"],
  ["--split-string=node --no-warnings", "node", "node"],
  ["-S", null, null],
])("with the argument %j, env looks for the right program", (argument, linux, macOS) => {
  expect([parseEnvProgram(argument, false), parseEnvProgram(argument, true)]).toEqual([linux, macOS]);
});
