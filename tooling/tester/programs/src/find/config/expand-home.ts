/**
 * Expands `~` in a config entry's paths and commands. As in a shell, the `~` must be unquoted, start a word,
 * and precede a slash.
 */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { type Subject, shellQuote } from "@gossip-glomers/engine";
import type { Place } from "../../place.ts";
import { replaceTildes } from "./commands.ts";
import type { Config } from "./config.ts";

export function locateHome({ directory, env }: Place): string {
  return resolve(directory, env.HOME || homedir());
}

export function expandHome(config: Config, place: Place): Config {
  const parts = [...config.parts].map(
    ([key, entry]) => [key, { ...entry, options: expandOptions(entry.options, place) }] as const,
  );
  return { ...config, parts: new Map(parts) };
}

/** Expands `~` in the program and the build. `args` and `env` stay literal, like quoted shell words. */
function expandOptions(options: Subject, place: Place): Subject {
  const { build } = options;
  return {
    ...options,
    file: expandProgram(options, place),
    ...(build !== undefined && { build: replaceTildes(build, shellQuote(locateHome(place))) }),
  };
}

/**
 * Expands `~` in the program's path or command line. If a file with that literal name exists, the text stays
 * unchanged. This matches how `--bin` treats existing files.
 */
function expandProgram({ kind, file }: Subject, place: Place): string {
  if (existsSync(resolve(place.directory, file))) return file;
  const home = locateHome(place);
  const path = /^~(\/|$)/.test(file) ? join(home, file.slice(1)) : file;
  const isPath = kind === "module" || !/\s/.test(file) || existsSync(resolve(place.directory, path));
  return isPath ? path : replaceTildes(file, shellQuote(home));
}
