import { expect, test } from "vitest";
import { adviseOnImport } from "./import-advice.ts";

test.each([
  ["linKv", "The requested module 'glomers' does not provide an export named 'linKv'"],
  ["seqKv", "The requested module 'glomers' does not provide an export named 'seqKv'"],
])("a wrong import of %s gets the name of the right package", (name, error) => {
  expect(adviseOnImport(error)).toContain(`Import ${name} from "@gossip-glomers/kv-client"`);
});

test("another missing export gets no advice", () => {
  expect(adviseOnImport("does not provide an export named 'sever'")).toBeNull();
});
