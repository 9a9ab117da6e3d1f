import { getTemplate, languageNames, type TemplateName } from "@gossip-glomers/programs/templates";
import { expect, test } from "vitest";
import { planProject } from "./project.ts";

const getTestCommand = (language: TemplateName, folder = "my-node"): string =>
  planProject(language, "echo", folder, {
    here: "npx glomers",
    inFolder: "glomers",
  }).testCommand;

test("the test command is quoted for a shell", () => {
  expect(getTestCommand("python")).toBe(
    "npx glomers test -w echo --bin my-node/node.py --node-count 1 --time-limit 3",
  );
  expect(getTestCommand("js", "it's mine/")).toMatch(/ --bin 'it'\\''s mine\/node\.mjs' /);
});

test("the test command builds a compiled language first", () => {
  expect(getTestCommand("go", "a b")).toMatch(
    /^\(cd 'a b\/' && go build -o node \.\) && npx glomers .* --bin 'a b\/node' /,
  );
});

test.each([
  ["ts", "--bin n/node.ts"],
  ["library", "--module n/server.ts"],
] as const)("the test command of the %s template uses %s, and needs no build", (name, program) => {
  expect(getTestCommand(name, "n")).toBe(`npx glomers test -w echo ${program} --node-count 1 --time-limit 3`);
});

test("the README of the library's template has the build, and Maelstrom's command for each part", () => {
  const cliNames = { here: "glomers", inFolder: "glomers" };
  const { files } = planProject("library", "kafka", "n", cliNames);
  const readme = (files.get("README.md") ?? []).map((part) => ("text" in part ? part.text : "")).join("");
  expect(readme).toContain("    npm install && npm run build\n");
  expect(readme.match(/maelstrom test -w kafka --bin dist\/bin\.js /g)).toHaveLength(3);
  // Node cannot run every `bin.ts` that passes the type check.
  expect(readme).not.toMatch(/--bin \S*bin\.ts/);
});

test("only a project in Go points to sweep", () => {
  const plan = (name: "go" | "js") =>
    planProject(name, "echo", "n", { here: "glomers", inFolder: "glomers" });
  const command = "glomers sweep -w echo --module n/ --node-counts 1 ";
  expect(plan("go").files.get("README.md")).toContainEqual({ text: expect.stringContaining(command) });
  expect(plan("js").sweepOffers).toEqual([]);
});

test.each([...languageNames, "library" as const])(
  "in %s, the nodes of challenges 4 and 5 show a service's JSON",
  (name) => {
    const language = getTemplate(name);
    const cliNames = { here: "glomers", inFolder: "glomers" };
    for (const workload of ["g-counter", "kafka"] as const) {
      for (const isEmpty of [false, true]) {
        const part = planProject(name, workload, "n", cliNames, isEmpty).files.get(language.source)?.at(-1);
        const comment = part !== undefined && "text" in part ? part.text : "";
        for (const text of [
          '"read"',
          '"write"',
          '"cas"',
          '"code":20',
          '"code":22',
          "glomers workloads seq-kv",
        ]) {
          expect(comment).toContain(text);
        }
      }
    }
  },
);
