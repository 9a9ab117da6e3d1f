import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { relative } from "node:path";
import { describe, expect, test } from "vitest";
import { shellQuote, splitQuotedCommand } from "../run-store/argv.ts";
import { hideCredentials, hideSecrets } from "./hide-secrets.ts";
import { listSecrets } from "./list-secrets.ts";
import { mapPieces, toReference } from "./references.ts";

const VALUE = `made up 'x" $y 7f3a91`;
const DATABASE_URL = "pg://ann:made-up@db/x";
const LONG = "made-up-16-chars";
const ENV = {
  COPY: VALUE,
  TOKEN: VALUE,
  NODE_ENV: "production",
  DATABASE_URL,
  INTERVAL: "500",
  LONG,
  SHORTER: "fifteen-letters",
  COMMAND: "python3 -u node.py",
  FOLDER: import.meta.dirname,
  CACHE_KEY: "hide-secrets",
};
const TOKEN = toReference("TOKEN");

function runInShell(command: string, env: NodeJS.ProcessEnv) {
  return spawnSync("/bin/sh", ["-c", `printf '%s\\n' ${command}`], { env, encoding: "utf8" });
}

describe("hideSecrets", () => {
  // `<NAME>` stands for a reference.
  test.each([
    { given: ["--env", `TOKEN=${VALUE}`], hidden: "--env TOKEN=<TOKEN>" },
    { given: [`--env=AUTH=Bearer ${VALUE}`], hidden: "--env=AUTH=Bearer <TOKEN>" },
    { given: ["--env", "NODE_ENV=production"], hidden: "--env NODE_ENV=<NODE_ENV>" },
    { given: ["--bin", `node a.js ${VALUE}`], hidden: "--bin node a.js <TOKEN>" },
    { given: [`--build=make ${VALUE}`], hidden: "--build=make <TOKEN>" },
    { given: ["--", `--db=${DATABASE_URL}`], hidden: "-- --db=<DATABASE_URL>" },
    { given: ["--env", `A=${LONG}`, "--", `--auth=${LONG}`], hidden: "--env A=<LONG> -- --auth=<LONG>" },
    {
      given: ["--", `pg://${LONG}_ro:pw@db`],
      hidden: "-- pg://<LONG>_ro:<PASSWORD_FOR___ENV_LONG__RO_AT_DB>@db",
    },
    { given: ["--bin", "./hide-secrets hide-secrets"], hidden: "--bin ./hide-secrets <CACHE_KEY>" },
    { given: ["--build", "A=hide-secrets make"], hidden: "--build A=<CACHE_KEY> make" },
    { given: ["--env", "DB_PASS=made up 1"], hidden: "--env DB_PASS=<DB_PASS>" },
    { given: ["--env", "A_KEY=made-up-1", "--", "made-up-1"], hidden: "--env A_KEY=<A_KEY> -- <A_KEY>" },
    { given: ["--env", "TOKEN=made-up-1", "--", VALUE], hidden: "--env TOKEN=<TOKEN_2> -- <TOKEN>" },
    { given: ["--build", "A_KEY='made-up-1' make"], hidden: "--build A_KEY='<A_KEY>' make" },
    { given: ["--bin", "env A_KEY=made-up-1 ./a"], hidden: "--bin env A_KEY=<A_KEY> ./a" },
    { given: ["--", "--api-key", "made up 1", "-v"], hidden: "-- --api-key <API_KEY> -v" },
    { given: ["--", "--api-key=made up 1", "plain-text"], hidden: "-- --api-key=<API_KEY> plain-text" },
    { given: ["--", "-authToken", "made-up-1"], hidden: "-- -authToken <AUTHTOKEN>" },
    { given: ["--", "--token", "made-up-1"], hidden: "-- --token <TOKEN_2>" },
    { given: ["--", "--key", "made-up-4444dddd"], hidden: "-- --key <KEY>" },
    { given: ["--", "--db-pass=made-up-1", "made-up-1"], hidden: "-- --db-pass=<DB_PASS> <DB_PASS>" },
    { given: ["--bin", "./a --api-key made-up-1 -v"], hidden: "--bin ./a --api-key <API_KEY> -v" },
    { given: ["--bin=./a -v --db-pass=made-up-1"], hidden: "--bin=./a -v --db-pass=<DB_PASS>" },
    { given: ["--bin", "./a --secret 'made up; 1' b"], hidden: "--bin ./a --secret '<SECRET>' b" },
    { given: ["--bin", `sh -c './a --secret="made up 1"'`], hidden: `--bin sh -c './a --secret="<SECRET>"'` },
    { given: ["--build", "get --secret made-up-1; make"], hidden: "--build get --secret <SECRET>; make" },
    { given: ["--env", "URL=pg://u:pw@db/pw"], hidden: "--env URL=pg://u:<PASSWORD_FOR_U_AT_DB>@db/pw" },
    { given: ["--", "redis://:p@ss@a.b:1"], hidden: "-- redis://:<PASSWORD_FOR__AT_A_B>@a.b:1" },
    {
      given: ["--", "postgres://postgres:postgres@db"],
      hidden: "-- postgres://postgres:<PASSWORD_FOR_POSTGRES_AT_DB>@db",
    },
    {
      given: ["--bin", "./a pg://u:one@db:1 pg://u:two@db:2"],
      hidden: "--bin ./a pg://u:<PASSWORD_FOR_U_AT_DB>@db:1 pg://u:<PASSWORD_FOR_U_AT_DB_2>@db:2",
    },
  ])("turns $given into $hidden, which expands to the original", ({ given, hidden }) => {
    const env: NodeJS.ProcessEnv = { ...ENV };
    const words = hideSecrets(given, env);
    const render = (renderName: (name: string) => string) =>
      words.map((word) => mapPieces(word, String, renderName));
    expect(render((name) => `<${name}>`).join(" ")).toBe(hidden);
    expect(render((name) => env[name] ?? "")).toEqual(given);
    expect(hideSecrets(words, env)).toEqual(words);
    expect(hideSecrets(given, env)).toEqual(words);
  });

  test.each([
    ["--", "--profile", "production"],
    ["--env", "MODE=production", "--env", "MONKEY=made-up-1"],
    ["--env", "INTERVAL=500", "--env", "MAX_TOKENS=500"],
    ["--", ENV.SHORTER, ENV.FOLDER],
    ["--bin", ENV.COMMAND, "--build", ENV.COMMAND],
    ["--bin", "./hide-secrets-echo", "--build", "./hide-secrets.sh"],
    ["--bin", "hide-secrets"],
    ["--bin", `node '${relative(".", import.meta.filename)}'`],
    ["-w", "production", "--bin", "./a production"],
    ["--", "--counter-key=global-counter", "http://db:80/a@b", "ssh://git@host"],
    ["--", "--token-ring", "clockwise", "--use-token", "--log-everything", "--token", "n0"],
    ["--bin", `node --use-token ${relative(".", import.meta.filename)} --use-token --log-everything`],
    ["--build", 'get --token "$MY_VARIABLE" --secret $(cat file)'],
    ["--build", 'A_TOKEN=$(cat file) B_TOKEN="$MY_VARIABLE" make https://u:$MY_VARIABLE@host'],
    ["--env", `A_TOKEN=${toReference("VAULT")}`, "--", `pg://${toReference("USER")}@db`],
  ])("leaves %s %s as it is", (...args) => {
    const env = { ...ENV };
    expect(hideSecrets(args, env)).toEqual(args);
    expect(env).toEqual(ENV);
  });

  test("does not replace text inside a reference", () => {
    const args = ["--env", `A=${toReference("DATABASE")}`];
    expect(hideSecrets(args, { SECRET: "DATABASE" })).toEqual(args);
  });
});

describe("a printed command", () => {
  const args = ["--env", `AUTH=Bearer ${VALUE}!`, "--", VALUE, "$TOKEN", '"$TOKEN"', ""];
  const hidden = hideSecrets(args, { ...ENV });
  const command = hidden.map(shellQuote).join(" ");

  test("expands to the original in a shell, and can be split again", () => {
    expect(command).not.toContain("7f3a91");
    expect(runInShell(command, ENV).stdout).toBe(`${args.join("\n")}\n`);
    expect(splitQuotedCommand(command)).toEqual(hidden);
  });

  test("does not run without its variable, and names it", () => {
    expect(runInShell(command, {})).toMatchObject({ stdout: "", stderr: expect.stringContaining("TOKEN") });
  });

  test("from an older stored run keeps its references", () => {
    expect(splitQuotedCommand('--env A="$TOKEN"')).toEqual(["--env", `A=${TOKEN}`]);
  });
});

test("existing paths and a package's name are not secrets, but a token that starts with a slash is", () => {
  const env = { PATH: `/missing:${tmpdir()}`, npm_package_name: "broadcast", KEY: "/k3+made/up=" };
  expect(listSecrets(env)).toEqual([{ name: "KEY", value: "/k3+made/up=" }]);
});

test.each([
  ["COUNTER_KEY=global-counter", "COUNTER_KEY=global-counter"],
  [`STRIPE_KEY=${LONG}`, `STRIPE_KEY=${toReference("CONFIG_STRIPE_KEY")}`],
  ["DB_PASS=plain-words", `DB_PASS=${toReference("CONFIG_DB_PASS")}`],
])("among settings from a file, %s becomes %s", (setting, hidden) => {
  expect(hideCredentials(["--env", setting], {}, "CONFIG_")).toEqual(["--env", hidden]);
});
