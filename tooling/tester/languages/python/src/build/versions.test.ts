import { needsRealTime } from "@gossip-glomers/engine";
import { describe, expect, it } from "vitest";
import TESTED from "../tested-versions.json" with { type: "json" };
import { assertSupported, explainFailedSelfTest } from "./versions.ts";

describe("the self-test", () => {
  it.each([
    [3, 9, 0],
    [3, 10, 4],
    [3, 15, 1],
    [3, 99, 0],
    [4, 0, 0],
  ])("decides about CPython %i.%i.%i", (...version) => {
    expect(() =>
      assertSupported({ implementation: "CPython", version, isFreeThreaded: false }),
    ).not.toThrow();
  });

  it.each([
    ["CPython", [2, 7, 18], false, "this is CPython 2.7."],
    ["CPython", [3, 8, 20], false, "this is CPython 3.8."],
    ["CPython", [3, 14, 0], true, "this is free-threaded CPython 3.14."],
    ["CPython", [3, 99, 0], true, "this is free-threaded CPython 3.99."],
    ["PyPy", [3, 11, 0], false, "this is PyPy 3.11."],
  ] as const)(
    "is not tried on %s %j, which needs real time",
    (implementation, version, isFreeThreaded, reason) => {
      const check = (): void => assertSupported({ implementation, version, isFreeThreaded });
      expect(check).toThrow(reason);
      expect(check).toThrow(expect.toSatisfy(needsRealTime));
    },
  );
});

describe("a failed self-test", () => {
  it.each(["3.99.0", "4.0.0"])("names the newest tested version for Python %s", (version) => {
    expect(explainFailedSelfTest(version, "/bin/python3")).toBe(
      `Virtual time has failed its self-test with Python ${version} (/bin/python3), and was tested only up to ${TESTED.newest}.`,
    );
  });

  it.each([`${TESTED.oldest}.0`, `${TESTED.newest}.7`])("does not blame the version %s", (version) => {
    expect(explainFailedSelfTest(version, "/bin/python3")).toMatch(/\(\/bin\/python3\)\.$/);
  });
});
