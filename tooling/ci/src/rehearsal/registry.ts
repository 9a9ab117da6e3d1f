/** Starts Verdaccio on loopback. It has no uplink, so no request for one of our packages leaves the machine. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { run } from "./run.ts";

/**
 * Verdaccio has hundreds of dependencies, so we install it on demand rather than in every clone. There is no
 * lockfile, so `--before` pins the dependency versions.
 */
const VERDACCIO = ["verdaccio@6.10.4", "--before=2026-10-01"];

const START_TIMEOUT_MS = 120_000;
const POLL_INTERVAL_MS = 200;

export interface Registry {
  readonly url: string;
  /**
   * An environment that isolates npm and pnpm from other registries, and from the machine's credentials and
   * caches.
   */
  readonly env: NodeJS.ProcessEnv;
}

/** Starts a registry that runs until this process exits. */
export async function startRegistry(folder: string, env: NodeJS.ProcessEnv): Promise<Registry> {
  mkdirSync(folder);
  await run({ cwd: folder, env }, "npm", "install", "--prefix", folder, "--ignore-scripts", ...VERDACCIO);
  const address = `127.0.0.1:${await findFreePort()}`;
  const config = {
    listen: address,
    storage: "storage",
    max_body_size: "100mb",
    web: { enable: false },
    packages: { "**": { access: "$all", publish: "$all" } },
    log: { type: "stdout", level: "error" },
  };
  writeFileSync(join(folder, "config.yaml"), JSON.stringify(config));
  const args = ["node_modules/verdaccio/bin/verdaccio", "--config", "config.yaml"];
  const server = spawn(process.execPath, args, { cwd: folder, stdio: "inherit" });
  server.unref();
  process.on("exit", () => server.kill());

  const url = `http://${address}/`;
  const deadline = Date.now() + START_TIMEOUT_MS;
  while (!(await isAnswering(url))) {
    if (server.exitCode !== null || Date.now() > deadline) throw new Error("Verdaccio did not start.");
    await sleep(POLL_INTERVAL_MS);
  }

  // Set a dummy token. The registry ignores it, but clients refuse to publish without one.
  const userconfig = join(folder, "npmrc");
  writeFileSync(userconfig, `registry=${url}\n//${address}/:_authToken=rehearsal\n`);
  const withoutSettings = Object.entries(env).filter(([name]) => !/^p?npm_config_|_proxy$/i.test(name));
  return {
    url,
    env: {
      ...Object.fromEntries(withoutSettings),
      npm_config_userconfig: userconfig,
      npm_config_cache: join(folder, "npm-cache"),
      npm_config_prefer_online: "true",
      pnpm_config_store_dir: join(folder, "pnpm-store"),
      // By default, pnpm waits for a day before it installs a new version.
      pnpm_config_minimum_release_age: "0",
      pnpm_config_verify_deps_before_run: "false",
      XDG_CACHE_HOME: join(folder, "cache"),
      XDG_CONFIG_HOME: join(folder, "config"),
    },
  };
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  await once(server.close(), "close");
  if (address === null || typeof address === "string") throw new Error("The server has no port.");
  return address.port;
}

function isAnswering(url: string): Promise<boolean> {
  return fetch(`${url}-/ping`).then(
    ({ ok }) => ok,
    () => false,
  );
}
