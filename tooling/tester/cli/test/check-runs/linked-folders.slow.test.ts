import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

const HISTORY = `{:type :invoke :f :echo :value "a" :process 0}
{:type :ok :f :echo :value {:type "echo_ok" :echo "a"} :process 0}
`;

it("check finds the histories in a linked folder, beside links that lead nowhere or back", () => {
  const folder = createFolder({ "elsewhere/a.edn": HISTORY, "histories/notes.txt": "" });
  symlinkSync("../elsewhere", join(folder, "histories/linked"));
  symlinkSync("missing", join(folder, "histories/broken"));
  symlinkSync(".", join(folder, "histories/loop"));
  const { code, out } = glomers(folder, "check histories -w echo");
  expect(out).toContain("linked/a.edn");
  expect(code).toBe(0);
});
