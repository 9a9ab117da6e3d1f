/** `glomers maelstrom install` against a local server: concurrent, interrupted, killed, proxied, offline. */

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, utimesSync } from "node:fs";
import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { describeInterruption, describeOutcome } from "../../src/commands/maelstrom/install.ts";
import {
  type CliResult,
  createTempDirectory,
  fixture,
  glomers,
  glomersWithEnv,
  type RunningCli,
  spawnGlomers,
  type TempDirectory,
} from "../utils/glomers.ts";
import { ANY_TEXT, toPattern } from "../utils/wording.ts";

const archive = readFileSync(fixture("maelstrom.tar.bz2"));
const checksum = createHash("sha256").update(archive).digest("hex");
const half = archive.length >> 1;

let directory: TempDirectory;
let servers: Server[];
beforeEach(() => {
  directory = createTempDirectory();
  servers = [];
  // Bypass any proxy that this machine has configured.
  for (const name of ["no_proxy", "NO_PROXY"]) vi.stubEnv(name, "*");
  vi.stubEnv("HOME", directory.path);
});
afterEach(async () => {
  for (const server of servers) {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
  directory.remove();
  vi.unstubAllEnvs();
});

/** Starts a local server and returns its URL. */
async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const INSTALL = ["maelstrom", "install", "--version", "9.9.9", "--sha256", checksum, "--from"];
const home = () => ({
  HOME: directory.path,
  XDG_CACHE_HOME: join(directory.path, "cache"),
  GLOMERS_MAELSTROM: "",
});

/** Installs the test archive, in this process. */
function install(from: string): Promise<CliResult> {
  return glomersWithEnv(home(), directory.path, ...INSTALL, from);
}

/** Installs in a child process, which can receive signals and have its own proxy settings. */
function startInstall(from: string, env: NodeJS.ProcessEnv = {}): RunningCli {
  return spawnGlomers(directory.path, [...INSTALL, from], undefined, { ...home(), NO_PROXY: "*", ...env });
}

const cache = (): string => join(directory.path, "cache", "glomers", "maelstrom");
const cached = (): readonly string[] => readdirSync(cache()).sort();
const launcher = (): string => join(cache(), "9.9.9", "maelstrom");

function describeInstallation(kind: "installed" | "present"): string {
  return describeOutcome({ kind, installation: { launcher: launcher(), version: "9.9.9" } });
}

function expectInstalled({ code, out, err }: CliResult): void {
  expect([code, err]).toEqual([0, ""]);
  // Compare only the first line. The second line includes the CLI's name, and that name differs in a child
  // process.
  expect(out).toContain(describeInstallation("installed").split("\n")[0]);
  expect(cached()).toEqual(["9.9.9"]);
}

describe("glomers maelstrom install", () => {
  it("installs once, and downloads nothing the second time", async () => {
    expectInstalled(await install(fixture("maelstrom.tar.bz2")));
    const { code, out } = await install("http://nobody.invalid/");
    expect([code, out]).toEqual([0, `${describeInstallation("present")}\n`]);
  });

  it("waits for a concurrent installation", async () => {
    let requests = 0;
    let second: RunningCli | undefined;
    const finished: Promise<CliResult>[] = [];
    const address = await listen((_, response) => {
      requests += 1;
      response.writeHead(200, { "content-length": archive.length });
      response.write(archive.subarray(0, half));
      // The first installation holds the lock. Stall its download until the second one says that it waits.
      second = startInstall(address);
      finished.push(second.finished);
      second.waitForOutput("\n").then(() => response.end(archive.subarray(half)));
    });
    const first = await install(address);
    // The second installation then takes the lock and finds Maelstrom installed.
    const [other] = await Promise.all(finished);
    expectInstalled(first);
    expect(other?.out).toContain(describeInstallation("present"));
    expect([other?.code, requests]).toEqual([0, 1]);
  });

  it.each<[NodeJS.Signals, number]>([
    ["SIGINT", 130],
    ...includeIfNightly<[NodeJS.Signals, number]>(["SIGTERM", 143]),
  ])("installs nothing if interrupted by %s, and succeeds the next time", async (signal, code) => {
    const { address, running } = await startStalledInstall();
    running.kill(signal);
    const finished = await running.finished;
    expect(finished.code).toBe(code);
    expect(finished.err).toMatch(toPattern(describeInterruption(ANY_TEXT)));
    expect(finished.err).toContain(signal);
    expect(cached()).toEqual([]);
    expectInstalled(await install(address));
  });

  it("installs nothing if killed, and takes over the stale lock the next time", async () => {
    const { address, running } = await startStalledInstall();
    running.kill("SIGKILL");
    await running.finished;
    expect(cached()).toEqual([".lock", expect.stringMatching(/^\.staging-/)]);
    // Backdate the lock, which would otherwise take twenty seconds to become stale.
    utimesSync(join(cache(), ".lock"), 0, 0);
    expectInstalled(await install(address));
  });

  it("uses the proxy", async () => {
    const proxiedUrls: (string | undefined)[] = [];
    const proxy = await listen(({ url }, response) => {
      proxiedUrls.push(url);
      response.end(archive);
    });
    const address = "http://release.invalid/maelstrom.tar.bz2";
    expectInstalled(await startInstall(address, { http_proxy: proxy, no_proxy: "", NO_PROXY: "" }).finished);
    expect(proxiedUrls).toEqual([address]);
  });

  it("suggests three alternatives if the server is unreachable", async () => {
    const address = await listen(() => {});
    const [server] = servers.splice(0);
    await new Promise((resolve) => server?.close(resolve));
    const { code, err } = await install(address);
    expect(code).toBe(1);
    expect(err).toMatch(/^install: .* ECONNREFUSED /m);
    for (const alternative of ["--from FILE", "GLOMERS_MAELSTROM_MIRROR=URL", "GLOMERS_MAELSTROM=FOLDER"]) {
      expect(err).toContain(alternative);
    }
  });

  it("rejects an archive with the wrong checksum", async () => {
    const { code, err } = await install(fixture("echo.py"));
    expect(code).toBe(1);
    expect(err).toMatch(/^install: .*echo\.py .* 9\.9\.9\b.* [0-9a-f]{64}/);
    expect(cached()).toEqual([]);
  });

  /** Starts an installation whose download stalls halfway. A later request gets the whole archive. */
  async function startStalledInstall(): Promise<{ address: string; running: RunningCli }> {
    let requests = 0;
    const address = await listen((_, response) => {
      requests += 1;
      response.writeHead(200, { "content-length": archive.length });
      if (requests === 1) response.write(archive.subarray(0, half));
      else response.end(archive);
    });
    const running = startInstall(address);
    await expect.poll(() => requests).toBe(1);
    return { address, running };
  }
});

describe("doctor", () => {
  it("reports Maelstrom as missing before the installation, and as ok after it", async () => {
    const maelstrom = async () => {
      const { out } = await glomersWithEnv(home(), directory.path, "maelstrom", "doctor", "--json");
      const { ok, sections } = JSON.parse(out);
      const finding = sections[0].findings.find(({ check }: { check: string }) => check === "Maelstrom");
      return { ok, state: finding.state, remedy: finding.remedies[0]?.command };
    };
    expect(await maelstrom()).toEqual({ ok: false, state: "failed", remedy: "glomers maelstrom install" });
    expectInstalled(await install(fixture("maelstrom.tar.bz2")));
    expect((await maelstrom()).state).toBe("ok");
  });

  it("only warns if the memory is too small for Maelstrom", async () => {
    const preload = "data:text/javascript,process.constrainedMemory = () => 3e8";
    const { code, out } = await spawnGlomers(directory.path, ["doctor", "--json"], preload).finished;
    expect(code).toBe(0);
    expect(JSON.parse(out).sections[0].findings.at(-1)).toMatchObject({ check: "memory", state: "warning" });
  });

  it("exits with 0 if nothing is missing, and with 1 if the program cannot be started", async () => {
    const fine = await spawnGlomers(directory.path, ["doctor", "--bin", fixture("echo.py")]).finished;
    expect([fine.code, fine.err]).toEqual([0, ""]);
    expect(fine.out).toMatch(/^glomers\n✓ Node .*✓ bin .*\n\n[^\n]*\bglomers maelstrom\b/s);
    const broken = await glomers(directory.path, "doctor", "--bin", "gone");
    expect(broken.code).toBe(1);
    expect(broken.out).toMatch(/^✗ bin .*gone/m);
  });
});
