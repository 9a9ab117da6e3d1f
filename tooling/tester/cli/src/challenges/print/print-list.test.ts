import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomers, glomersWithEnv } from "../../../test/utils/glomers.ts";

const writeNode = (reply: string): string => `"init_ok dest in_reply_to ${reply}"`;

it("the table says why each part has its program, or none", async () => {
  const folder = createProject({
    "echo.mjs": writeNode("echo_ok"),
    "3a.mjs": writeNode("broadcast_ok"),
    "x.mjs": writeNode("add_ok"),
    "y.mjs": writeNode("add_ok"),
  });
  const { out } = await glomers(folder, "challenges", "--list");
  expect(out).toMatch(/^1 +--module echo\.mjs +its name fits the challenge$/m);
  expect(out).toMatch(/^2 +none found$/m);
  expect(out).toMatch(/^3b–3e +not attempted$/m);
  expect(out).toMatch(/^4 +x\.mjs or y\.mjs\? +they fit equally well$/m);
});

it("a node without other evidence is called the only one", async () => {
  const { out } = await glomers(createProject({ "bin.mjs": writeNode("") }), "challenges", "1", "--list");
  expect(out).toMatch(/^1 +--module bin\.mjs +the only program here$/m);
});

it("a home folder is said to be no project", async () => {
  const home = createProject({ "Downloads/echo.mjs": writeNode("echo_ok") });
  const { err } = await glomersWithEnv({ HOME: home }, home, "challenges", "1", "--list");
  expect(err).toBe(
    "note: this folder is not a project, so a program in a subfolder runs only if you name it.\n",
  );
});

it("the owner's command is cited, with the variables that are left out", async () => {
  const command = "MODE=on LEVEL=$1 maelstrom test -w echo --bin node.mjs";
  const folder = createProject({ "node.mjs": writeNode("echo_ok"), "test.sh": command });
  const { out } = await glomers(folder, "challenges", "1", "--list");
  expect(out).toContain("a command in test.sh:1 runs it, but without LEVEL");
});

it("a pass of another program is listed with its folder", async () => {
  const folder = createProject({
    "glomers.json": '{ "parts": { "1": { "module": "other.mjs" } } }',
    "other.mjs": "",
    "echo/node.mjs": writeNode("echo_ok"),
    "echo/store/passed.json": '{ "../node.mjs": ["1"] }',
  });
  const { out } = await glomers(folder, "challenges", "1", "--list");
  expect(out).toContain("echo: not run yet");
  expect(out).toMatch(/^In the folders below:\nPart +Status +Folder\n1 +changed +echo$/m);
});

it("a learner is led to the first challenge that has no node", async () => {
  const folder = createProject({});
  await glomers(folder, "new", "echo");
  expect((await glomers(folder, "challenges", "--list")).out).toContain("To begin challenge 2: glomers new ");
});
