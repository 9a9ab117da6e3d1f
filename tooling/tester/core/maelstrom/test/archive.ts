/** Builds valid and malformed release archives in memory. */
import { createHash, randomFillSync } from "node:crypto";
import { buffer } from "node:stream/consumers";
import compressjs from "compressjs";
import { pack } from "tar-stream";
import type { Release } from "../src/release.ts";

export interface ArchiveEntry {
  readonly name: string;
  readonly content?: string | Uint8Array;
  readonly type?: "file" | "directory" | "symlink" | "link" | "fifo" | "character-device" | "block-device";
  readonly linkname?: string;
  readonly mode?: number;
}

export async function tarBz2(entries: readonly ArchiveEntry[]): Promise<Buffer> {
  const tar = pack();
  for (const { name, content = "", type = "file", linkname, mode = 0o644 } of entries) {
    const bytes = Buffer.from(content);
    const link = linkname === undefined ? {} : { linkname };
    tar.entry({ name, type, mode, size: bytes.length, ...link }, bytes);
  }
  tar.finalize();
  return Buffer.from(compressjs.Bzip2.compressFile(await buffer(tar), null, 1));
}

export function sha256(bytes: string | Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}

export const launcherText = "#!/bin/sh\necho this is no Maelstrom\n";

/** The entries of a release, in the order in which `tar` lists them. */
export function releaseEntries(jar: Uint8Array): readonly ArchiveEntry[] {
  return [
    { name: "maelstrom/", type: "directory", mode: 0o755 },
    { name: "maelstrom/README.md", content: "# Maelstrom\n" },
    { name: "maelstrom/lib/", type: "directory", mode: 0o755 },
    { name: "maelstrom/lib/maelstrom.jar", content: jar },
    { name: "maelstrom/demo/ruby/echo.rb", content: "#!/usr/bin/env ruby\n", mode: 0o755 },
    { name: "maelstrom/demo/echo", type: "symlink", linkname: "ruby/echo.rb" },
    { name: "maelstrom/demo/again.rb", type: "link", linkname: "maelstrom/demo/ruby/echo.rb" },
    // Not executable, so that tests see the installer set the mode.
    { name: "maelstrom/maelstrom", content: launcherText },
  ];
}

/** A release with its archive. */
export interface Sample {
  readonly archive: Buffer;
  readonly jar: Buffer;
  readonly release: Release;
}

/** Builds a release of an unknown version. Its jar is incompressible, so a download takes several chunks. */
export async function sampleRelease(): Promise<Sample> {
  const jar = randomFillSync(Buffer.alloc(150_000));
  const archive = await tarBz2(releaseEntries(jar));
  const files = { launcher: sha256(launcherText), jar: sha256(jar) };
  return { archive, jar, release: { version: "9.9.9", sha256: sha256(archive), files } };
}
