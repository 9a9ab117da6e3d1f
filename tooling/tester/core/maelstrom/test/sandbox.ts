/** A temporary home for installer tests, with local servers, a recording observer and no real pauses. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type InstallContext,
  type InstallOutcome,
  type InstallRequest,
  installMaelstrom,
} from "../src/install/install.ts";
import type { Progress } from "../src/install/install-error.ts";
import type { Release } from "../src/release.ts";
import { type ArchiveEntry, type Sample, sampleRelease, sha256, tarBz2 } from "./archive.ts";
import { type ArchiveServer, archiveServer, type Handler } from "./archive-server.ts";

export interface Sandbox {
  /** A release, the same for all tests of a file. */
  readonly sample: Sample;
  readonly home: string;
  readonly cache: string;
  readonly notes: string[];
  readonly progress: Progress[];
  readonly context: InstallContext;
  /** Installs the sample, unless another release is named. */
  install(overrides?: Partial<InstallRequest>, context?: InstallContext): Promise<InstallOutcome>;
  serve(...handlers: readonly Handler[]): Promise<ArchiveServer>;
  /** Writes an archive with these entries, and returns its path and a matching release. */
  archiveFile(entries: readonly ArchiveEntry[]): Promise<{ from: string; release: Release }>;
  /** Lists the cache, including hidden names. */
  cached(): readonly string[];
  /** Closes the servers and deletes the home. */
  remove(): Promise<void>;
}

/** Built once, because compressing takes a third of a second. */
let sharedSample: Promise<Sample> | null = null;

export async function createSandbox(): Promise<Sandbox> {
  sharedSample ??= sampleRelease();
  const sample = await sharedSample;
  const home = mkdtempSync(join(tmpdir(), "glomers-install-"));
  const cache = join(home, ".cache", "glomers", "maelstrom");
  const servers: ArchiveServer[] = [];
  const notes: string[] = [];
  const progress: Progress[] = [];
  const defaultContext: InstallContext = {
    env: {},
    platform: "linux",
    home,
    directory: home,
    signal: new AbortController().signal,
    observer: { note: (text) => notes.push(text), progress: (step) => progress.push(step) },
    pause: async () => {},
    retryDelayMs: 1,
  };
  return {
    sample,
    home,
    cache,
    notes,
    progress,
    context: defaultContext,
    install: (overrides = {}, context = defaultContext) =>
      installMaelstrom({ release: sample.release, from: null, force: false, ...overrides }, context),
    async serve(...handlers) {
      const server = await archiveServer(...handlers);
      servers.push(server);
      return server;
    },
    async archiveFile(entries) {
      const archive = await tarBz2(entries);
      const from = join(home, "archive.tar.bz2");
      writeFileSync(from, archive);
      return { from, release: { version: "9.9.9", sha256: sha256(archive), files: null } };
    },
    cached: () => readdirSync(cache).sort(),
    async remove() {
      for (const server of servers) await server.close();
      rmSync(home, { recursive: true });
    },
  };
}
