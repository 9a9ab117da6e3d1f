import { get } from "node:http";
import { networkInterfaces, tmpdir } from "node:os";
import { expect, test } from "vitest";
import { Interruption } from "../terminal/interruption.ts";
import { createRecordedOutput } from "../terminal/recorded-output.fixture.ts";
import { serveCommand } from "./serve.ts";

const localAddresses = Object.values(networkInterfaces()).flatMap((addresses = []) =>
  addresses.map(({ address }) => address),
);

test.each([
  ["127.0.0.1", "127.0.0.1"],
  ["::1", "[::1]"],
  ["[::1]", "[::1]"],
])("--host %s rejects requests for other host names", async (host, inUrl) => {
  // Some containers have no IPv6.
  if (inUrl === "[::1]" && !localAddresses.includes("::1")) return;
  const output = createRecordedOutput();
  const interruption = new Interruption(() => {});
  const ended = serveCommand(
    { store: "store", host, port: 0 },
    { output, directory: tmpdir(), interruption },
  );
  await expect.poll(() => output.printed).toHaveLength(1);
  const [address = ""] = /^http:\S+/.exec(output.printed[0] ?? "") ?? [];
  expect(new URL(address).hostname).toBe(inUrl);
  expect(await getStatus(address)).toBe(200);
  expect(await getStatus(address, "elsewhere.example")).toBe(403);
  interruption.interrupt({ code: 130, reason: "interrupted" });
  expect(await ended).toBe(0);
});

test("serves a store that does not exist yet, and says so", async () => {
  const output = createRecordedOutput();
  const interruption = new Interruption(() => {});
  const options = { store: "nosuch", host: "127.0.0.1", port: 0 };
  const ended = serveCommand(options, { output, directory: tmpdir(), interruption });
  await expect
    .poll(() => output.printed[0])
    .toContain("shows the runs in nosuch, a folder that does not exist yet");
  interruption.interrupt({ code: 130, reason: "interrupted" });
  expect(await ended).toBe(0);
});

function getStatus(address: string, name = new URL(address).host): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    get(address, { headers: { Host: name } }, (response) => {
      response.resume();
      resolve(response.statusCode);
    }).on("error", reject);
  });
}
