/**
 * The `prepack` script of every published package: builds the package in the current folder, and adapts its
 * files for the tarball. Arguments are passed to Turborepo.
 *
 * Manifests name this file by its path, because `npm pack` must work in a clone where nothing is installed yet.
 */
import { packageManager, runPnpm } from "./pnpm.ts";

runPnpm("exec", "turbo", "run", "build", "manuals", "--output-logs=errors-only", ...process.argv.slice(2));

// These modules import dependencies, which pnpm may only just have installed.
const { listManifestEdits, listPageEdits } = await import("../packing/package-edits.ts");
const { applyTemporarily, undoEdits } = await import("../packing/temporary-edits.ts");

// A pack that failed has left its edits behind.
undoEdits(".");
// pnpm adapts the manifest itself.
const manifestEdits = packageManager === "pnpm" ? [] : listManifestEdits(".");
applyTemporarily(".", [...listPageEdits("."), ...manifestEdits]);
