import { describe, expect, it } from "vitest";
import { launcherArguments, parseDuration } from "./command-line.ts";

function line(text: string, ...rest: readonly string[]) {
  return { flags: text.split(" "), rest };
}

describe("parseDuration", () => {
  it("uses Maelstrom's defaults, and adds a recovery for workloads with final reads", () => {
    expect(parseDuration(line("--bin x"))).toEqual({ mainSeconds: 60, recoverySeconds: 0 });
    expect(parseDuration(line("-w broadcast --time-limit 20"))).toEqual({
      mainSeconds: 20,
      recoverySeconds: 10,
    });
    expect(parseDuration(line("-wkafka"))).toMatchObject({ recoverySeconds: 10 });
    expect(parseDuration(line("-w echo --time-limit soon"))).toMatchObject({ mainSeconds: 60 });
  });
});

describe("launcherArguments", () => {
  it("makes files absolute, and leaves everything else as it was typed", () => {
    expect(
      launcherArguments(line("-w echo --bin ./e --nodes-file=n.txt --new 3", "--bin", "x"), "/b/e", "/h"),
    ).toEqual("test -w echo --bin /b/e --nodes-file=/h/n.txt --new 3 -- --bin x".split(" "));
    expect(launcherArguments(line("--bin=e"), "/b/e", "/h")).toEqual(["test", "--bin=/b/e"]);
  });
});
