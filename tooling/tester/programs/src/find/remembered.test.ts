import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { toReference } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { listRememberedPrograms, type RememberedProgram, rememberPrograms } from "./remembered.ts";

function createEntry(row: string, file: string): RememberedProgram {
  return { row, workload: "broadcast", subject: { kind: "module", file, args: [] } };
}

it("a stored choice of one of our solutions is ignored, and a user's is not", () => {
  const directory = createProject({
    "packages/broadcast/package.json": JSON.stringify({ name: "@gossip-glomers/broadcast" }),
    "copy/package.json": JSON.stringify({ name: "@gossip-glomers/broadcast" }),
    "packages/mine/package.json": JSON.stringify({ name: "mine" }),
  });
  const place = { directory, env: { XDG_STATE_HOME: join(directory, ".state") } };
  const own = [
    createEntry("3a", "packages/mine"),
    createEntry("3d", "copy/src/server.ts"),
    createEntry("3e", "packages/broadcast/src/mine.ts"),
  ];
  const ours = [
    createEntry("3b", "packages/broadcast"),
    createEntry("3c", "packages/broadcast/src/parts/3c.ts"),
  ];
  rememberPrograms([...own, ...ours], place);
  expect(listRememberedPrograms(place)).toEqual(own);
});

it("a stored credential is read as a reference, and keeps its value even if no variable has it", () => {
  const createWithToken = (token: string): RememberedProgram => ({
    row: "1",
    workload: "echo",
    subject: {
      kind: "bin",
      file: `node a.js ${token}`,
      build: `make ${token}`,
      args: [`--key=${token}`],
      env: { API_TOKEN: token, INTERVAL: "500" },
    },
  });
  const directory = createProject({});
  const place = { directory, env: { XDG_STATE_HOME: join(directory, ".state") } };
  const exporting = { directory, env: { ...place.env, API_TOKEN: "made-up-7f3a91" } };
  rememberPrograms([createWithToken("made-up-7f3a91")], place);
  expect(listRememberedPrograms(exporting)).toEqual([createWithToken(toReference("API_TOKEN"))]);

  rememberPrograms([createEntry("3a", "mine")], exporting);
  expect(listRememberedPrograms(place)).toContainEqual(createWithToken(toReference("API_TOKEN")));
  expect(place.env).toMatchObject({ API_TOKEN: "made-up-7f3a91" });
});
