import { afterEach, expect, test, vi } from "vitest";
import { loadWorkspace } from "./load-workspace.ts";
import { loadCode } from "./storage.ts";

afterEach(() => vi.unstubAllGlobals());

// Browsers hold work under these keys. Never change them here.
test("work that an earlier version saved is restored", async () => {
  const saved = new Map([
    ["glomers step", "3c"],
    ["glomers code 3c", "// current"],
    ["glomers solved 3c", "// solved"],
    ["glomers earlier 3c", "// earlier"],
  ]);
  vi.stubGlobal("localStorage", { getItem: (key: string) => saved.get(key) ?? null });
  expect(await loadWorkspace("")).toMatchObject({ step: "3c", code: "// current" });
  expect(loadCode("solved", "3c")).toBe("// solved");
  expect(loadCode("earlier", "3c")).toBe("// earlier");
});
