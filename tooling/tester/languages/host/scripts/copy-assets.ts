/** Copies the Go, Python and Rust sources into `dist`. They are compiled on the user's machine. */
import { copyFolder } from "@gossip-glomers/config/stray-files";

for (const folder of ["go/instrumenter", "python/runner", "rust/shim"]) {
  copyFolder(`src/${folder}`, `dist/${folder}`, (path) => !path.endsWith(".md"));
}
