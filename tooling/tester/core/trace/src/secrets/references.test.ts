import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { describe, expect, test } from "vitest";
import { shellQuote, splitQuotedCommand } from "../run-store/argv.ts";
import { listSecrets } from "./list-secrets.ts";
import { hideSecrets, listTypedCredentials, toReference } from "./references.ts";

const VALUE = `made up 'x" $y 7f3a91`;
const ENV = { COPY: VALUE, TOKEN: VALUE, DATABASE: "db.example:5432", INTERVAL: "500" };
const TOKEN = toReference("TOKEN");
const DATABASE = toReference("DATABASE");

describe("hideSecrets", () => {
  test.each([
    { given: ["--env", `TOKEN=${VALUE}`], hidden: ["--env", `TOKEN=${TOKEN}`] },
    { given: [`--env=TOKEN=${VALUE}`], hidden: [`--env=TOKEN=${TOKEN}`] },
    { given: ["--env", "URL=pg://db.example:5432/a"], hidden: ["--env", `URL=pg://${DATABASE}/a`] },
    { given: ["--", "--db=db.example:5432"], hidden: ["--", `--db=${DATABASE}`] },
    { given: ["--bin", `node a.js ${VALUE}`], hidden: ["--bin", `node a.js ${TOKEN}`] },
    { given: [`--build=make ${VALUE}`], hidden: [`--build=make ${TOKEN}`] },
  ])("refers to the variable in $given", ({ given, hidden }) => {
    expect(hideSecrets(given, listSecrets(ENV))).toEqual(hidden);
  });

  test("leaves short values, our own options and a command that a variable holds readable", () => {
    const args = ["-w", "broadcast", "--bin", "python3 main.py", "--env", "INTERVAL=500"];
    const env = { JOB: "broadcast", COMMAND: "python3 main.py", INTERVAL: "500" };
    expect(hideSecrets(args, listSecrets(env))).toEqual(args);
  });

  test("does not replace text inside a reference", () => {
    const args = ["--env", `A=${DATABASE}`];
    expect(hideSecrets(args, listSecrets({ NAME: "DATABASE" }))).toEqual(args);
  });

  test("gives a command that a shell expands to the original, and that can be split again", () => {
    const args = ["--env", `AUTH=Bearer ${VALUE}!`, "--", VALUE, "$TOKEN", '"$TOKEN"', ""];
    const hidden = hideSecrets(args, listSecrets(ENV));
    const command = hidden.map(shellQuote).join(" ");
    const { stdout } = spawnSync("/bin/sh", ["-c", `printf '%s\\n' ${command}`], {
      env: ENV,
      encoding: "utf8",
    });
    expect(command).not.toContain("7f3a91");
    expect(stdout).toBe(`${args.join("\n")}\n`);
    expect(splitQuotedCommand(command)).toEqual(hidden);
  });
});

test("a typed value is a secret only if its variable is named like a credential", () => {
  const args = [
    "--env",
    "API_TOKEN=made-up-7f3a91",
    "--env",
    "MODE=anti-entropy",
    "--env",
    `A_TOKEN=${TOKEN}`,
  ];
  expect(listTypedCredentials(args)).toEqual([{ name: "API_TOKEN", value: "made-up-7f3a91" }]);
});

test("existing paths and a package's name are not secrets, but a token that starts with a slash is", () => {
  const env = { PATH: `/missing:${tmpdir()}`, npm_package_name: "broadcast", KEY: "/k3+made/up=" };
  expect(listSecrets(env)).toEqual([{ name: "KEY", value: "/k3+made/up=" }]);
});
