import { expect, test } from "vitest";
import { findPackageExporting } from "./packages.ts";

test("linKv is imported from kv-client, and linKvWorkload from protocol", () => {
  expect(findPackageExporting("linKv")).toBe("@gossip-glomers/kv-client");
  expect(findPackageExporting("linKvWorkload")).toBe("@gossip-glomers/protocol");
});
