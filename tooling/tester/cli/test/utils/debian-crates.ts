import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const DEBIAN_CRATES = "/usr/share/cargo/registry";

/** Follows the README, if Debian's serde_json is installed. Elsewhere, cargo uses crates.io. */
export function useDebianCrates(folder: string): void {
  const crates = existsSync(DEBIAN_CRATES) ? readdirSync(DEBIAN_CRATES) : [];
  if (!crates.some((crate) => crate.startsWith("serde_json-"))) return;
  const [, config = ""] = /```toml\n(.*?)```/s.exec(readFileSync(join(folder, "README.md"), "utf8")) ?? [];
  mkdirSync(join(folder, ".cargo"));
  writeFileSync(join(folder, ".cargo/config.toml"), `${config}\n[net]\noffline = true\n`);
}
