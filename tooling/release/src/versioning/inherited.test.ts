import type { Package } from "@manypkg/get-packages";
import { expect, test } from "vitest";
import { type Changeset, listInheritedChangesets } from "./inherited.ts";

function createPackage(relativeDir: string, fields: object = {}): Package {
  const name = relativeDir.replace(/.*\//, "");
  return { dir: `/${relativeDir}`, relativeDir, packageJson: { name, version: "0.1.0", ...fields } };
}

const WORKSPACE = [
  createPackage("packages/protocol"),
  createPackage("packages/client", { peerDependencies: { protocol: "^" } }),
  createPackage("packages/counter", { bin: {}, dependencies: { client: "^" } }),
  createPackage("packages/echo", {
    bin: {},
    peerDependencies: { protocol: "^" },
    devDependencies: { client: "*" },
  }),
  createPackage("packages/unreleased", { version: "0.0.0", peerDependencies: { protocol: "^" } }),
  createPackage("tooling/tester/core/engine", { private: true, dependencies: { counter: "*" } }),
  createPackage("tooling/cli", { bin: {}, devDependencies: { engine: "*" } }),
];

function createChangeset(...releases: Changeset["releases"]): Changeset {
  return { id: "change", summary: "Add a function.", releases };
}

function listBumps(...releases: Changeset["releases"]): readonly string[] {
  const inherited = listInheritedChangesets([createChangeset(...releases)], WORKSPACE);
  return inherited.flatMap((changeset) => changeset.releases).map(({ name, type }) => `${name} ${type}`);
}

test.each(["patch", "minor", "major"] as const)(
  "a %s goes to every released package that bundles the changed one or has it as a peer",
  (type) => {
    const heirs = ["client", "counter", "echo", "cli"];
    expect(listBumps({ name: "protocol", type })).toEqual(heirs.map((name) => `${name} ${type}`));
  },
);

test("a package inherits nothing from one that only its tests import", () => {
  expect(listBumps({ name: "client", type: "patch" })).toEqual(["counter patch", "cli patch"]);
});

test("a changeset that names the heir is repeated only if it gives the heir a smaller bump", () => {
  const counter = { name: "counter", type: "minor" } as const;
  expect(listBumps(counter, { name: "cli", type: "minor" })).toEqual([]);
  expect(listBumps(counter, { name: "cli", type: "patch" })).toEqual(["cli minor"]);
});

test.each(["patch", "minor"] as const)("a %s to a solution releases no other solution or library", (type) => {
  expect(listBumps({ name: "counter", type })).toEqual([`cli ${type}`]);
});

function listSummaries(heir: string, changesets: readonly Changeset[]): readonly string[] {
  const inherited = listInheritedChangesets(changesets, WORKSPACE);
  return inherited.filter(({ releases }) => releases[0]?.name === heir).map(({ summary }) => summary);
}

const PATCHES: readonly Changeset[] = [
  { id: "a", summary: "Fix A.", releases: [{ name: "protocol", type: "patch" }] },
  { id: "b", summary: "Fix B.", releases: [{ name: "protocol", type: "patch" }] },
  { id: "c", summary: "Fix C.", releases: [{ name: "client", type: "patch" }] },
];

test("a package gets one line for all inherited patches", () => {
  expect(listSummaries("echo", PATCHES)).toEqual(["Update `protocol`."]);
  expect(listSummaries("client", PATCHES)).toEqual(["Update `protocol`."]);
  expect(listSummaries("counter", PATCHES)).toEqual(["Update `client`, `protocol`."]);
  expect(listSummaries("cli", PATCHES)).toEqual(["Update `client`, `protocol`."]);
});

test.each(["minor", "major"] as const)("the line for an inherited %s says where the steps are", (type) => {
  const changesets = [...PATCHES, createChangeset({ name: "protocol", type })];
  expect(listInheritedChangesets(changesets, WORKSPACE)).toContainEqual({
    id: "inherited-by-counter",
    releases: [{ name: "counter", type }],
    summary: "Update `client`, `protocol`. For upgrade steps, see the changelog of `protocol`.",
  });
});

test("a library patch that also names the solution gets no second line", () => {
  const changeset = createChangeset({ name: "protocol", type: "patch" }, { name: "echo", type: "patch" });
  expect(listSummaries("echo", [changeset])).toEqual([]);
});

test.each(["patch", "minor"] as const)("no %s is inherited twice", (type) => {
  const changesets = [createChangeset({ name: "protocol", type })];
  const inherited = listInheritedChangesets(changesets, WORKSPACE);
  expect(listInheritedChangesets([...changesets, ...inherited], WORKSPACE)).toEqual([]);
});
