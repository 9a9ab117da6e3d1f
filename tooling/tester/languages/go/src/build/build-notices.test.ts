import { expect, test } from "vitest";
import { listBuildNotices, listReleaseNotices } from "./build-notices.ts";
import type { GoProject } from "./project.ts";

/** These tests have no platform-specific files, so they never run `go`. */
function stubGoProject(minorVersion: number): GoProject {
  const toolchain = { version: `go1.${minorVersion}.1`, minorVersion, settings: {} };
  const invocation = { directory: ".", env: {} };
  return { toolchain, goroot: "", invocation, flags: [], patterns: [], scratchFolder: "" };
}

function listNotices(installedMinor: number, required: string): Promise<string[]> {
  const packages = [{ ImportPath: "lib", Module: { Path: "example.com/lib", GoVersion: required } }];
  return listBuildNotices(stubGoProject(installedMinor), packages, ".");
}

test("a Go that gives loops another meaning than a module asks for gets a notice", async () => {
  expect(await listNotices(19, "1.22")).toEqual([
    expect.stringMatching(/go1\.19\.1, but the module example\.com\/lib asks for Go 1\.22\..*loop/),
  ]);
});

test.each([
  [19, "1.21"],
  [22, "1.22.0"],
  [22, "1.23"],
])("Go 1.%i gets no notice for a module of Go %s, whose loops mean the same", async (installed, required) => {
  expect(await listNotices(installed, required)).toEqual([]);
});

test("a symbol table in an unknown format gets a notice", () => {
  const listForMagic = (firstByte: number) =>
    listReleaseNotices(
      stubGoProject(99).toolchain,
      [],
      Uint8Array.of(7, firstByte, 255, 255, 255, 0, 0, 1, 8),
    );
  expect(listForMagic(0xf1)).toEqual([]);
  expect(listForMagic(0xf2)).toEqual([expect.stringMatching(/go1\.99\.1, .*races .* are not checked/)]);
});
