import { expect, test } from "vitest";
import { configureServer } from "./configure-server.ts";

const options = {
  profile: { type: "choice", choices: ["quick", "frugal"], default: "quick", description: "" },
  batchInterval: { type: "number", default: 50, description: "" },
};
const receivedValues: object[] = [];
const module = {
  server: () => {},
  options,
  createServer: (values: object) => {
    receivedValues.push(values);
    return () => {};
  },
};

test("without arguments, the exported server is used", async () => {
  const getServer = await configureServer(module, []);
  expect(getServer(module)).toBe(module.server);
});

test("arguments are parsed as the bin would, and passed to createServer", async () => {
  await configureServer(module, ["--profile", "frugal"]);
  expect(receivedValues.at(-1)).toEqual({ profile: "frugal", batchInterval: 50 });
});

test.each<[exports: unknown, args: readonly string[], message: RegExp]>([
  [{}, [], /^Must export a function `server`/],
  [null, [], /^Must export a function `server`/],
  [
    { server: module.server },
    ["--profile", "frugal"],
    /^Must export `options` and `createServer` to accept --profile/,
  ],
  [{ ...module, options: { profile: 3 } }, ["--x"], /^Must export `options` and `createServer`/],
  [{ ...module, createServer: () => null }, ["--profile", "quick"], /`createServer` that returns a server/],
  [module, ["--profile", "slow"], /--profile must be one of quick, frugal, not "slow"/],
  [module, ["--nonsense"], /Unknown option '--nonsense'/],
  [module, ["--help"], /--help is an option of the program/],
])("%o with %o is rejected", async (exports, args, message) => {
  await expect(configureServer(exports, args)).rejects.toThrow(message);
});

test.each([
  ["UsageError", "InvalidServer"],
  ["TypeError", "TypeError"],
])("a %s from createServer is reported as %s", async (thrownName, reportedName) => {
  const createServer = () => {
    throw Object.assign(new Error("the options conflict"), { name: thrownName });
  };
  await expect(configureServer({ options, createServer }, ["--profile", "quick"])).rejects.toMatchObject({
    name: reportedName,
    message: expect.stringContaining("the options conflict"),
  });
});
