import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { type NamedFile, unpackFiles } from "./unpack.ts";

function createZip(path: string, innerPath: string): NamedFile {
  return { path, file: new File([zipSync({ [innerPath]: strToU8(path) })], path) };
}

test("archives with the same inner paths do not overwrite each other", async () => {
  const files = await unpackFiles(["a.zip", "b.zip"].map((path) => createZip(path, "latest/history.edn")));
  expect([...files.keys()]).toEqual(["a.zip/latest/history.edn", "b.zip/latest/history.edn"]);
});

test("a zip entry that begins with ./ is not taken for a hidden file", async () => {
  const files = await unpackFiles([createZip("a.zip", "./history.edn")]);
  expect([...files.keys()]).toEqual(["history.edn"]);
});
