/** After a failure in virtual time, further runs tell whether it needed its faults. */
import { expect, test } from "vitest";
import { fixture, glomers, useTempDirectories } from "./glomers.ts";

const createDirectory = useTempDirectories();

async function testScript(workload: string, module: string, ...script: readonly string[]) {
  const { path } = createDirectory();
  const options = ["-w", workload, "--module", fixture(module), "--node-count", "2", "--seed", "1"];
  const { out } = await glomers(path, "test", ...options, ...script.flatMap((line) => ["--at", line]));
  return { path, out };
}

test("names the one fault that the failure needs, also when the run is checked again", async () => {
  const script = ["0-2s lose n0->n1", "3-4s pause n1", "1s n0 broadcast 1"];
  const { path, out } = await testScript("broadcast", "send-once.mjs", ...script);
  const result = /passes without message loss.*\n +No official/;
  expect(out).toMatch(result);
  expect(out).toMatch(/^▶ .* but the message is lost/m);
  expect((await glomers(path, "check", "store/latest")).out).toMatch(result);
});

test("does not call a partition unofficial, nor repeat that it is the cause", async () => {
  const { out } = await testScript("broadcast", "send-once.mjs", "0-2s cut n0", "1s n0 broadcast 1");
  expect(out).toMatch(/^▶ .* but the message is lost/m);
  expect(out).not.toContain("The same run passes");
  expect(out).not.toContain("No official challenge");
});

test("says so if the run fails without its faults, too", async () => {
  const script = ["1s n0 generate", "2-3s kill n0", "4s n0 generate"];
  const { out } = await testScript("unique-ids", "same-id.mjs", ...script);
  expect(out).toContain("n0 is killed");
  expect(out).toContain("without any fault");
});
