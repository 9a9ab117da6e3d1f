/**
 * An esbuild plugin that appends the licences of the bundled packages to each script.
 *
 * Those licences require their text in every copy, but esbuild keeps only the few that appear in source
 * comments. Appending them as a comment keeps them with the script, even in a saved or shared page.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Options } from "tsup";

type EsbuildPlugin = NonNullable<Options["esbuildPlugins"]>[number];

/** The bytes that each input file contributes to an output file, as in esbuild's metafile. */
type BundleInputs = Readonly<Record<string, { readonly bytesInOutput: number }>>;

/**
 * Matches the package folder at the start of a path. Does not match a plugin's virtual module,
 * `namespace:path`.
 */
const PACKAGE_FOLDER = /^[^:]*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LICENCE_FILE = /^(licen[cs]e|copying|notice|thirdpartynotice)/i;

/** The plugin edits the outputs in memory, so it needs `write: false`, which tsup sets. */
export const licenceNotices: EsbuildPlugin = {
  name: "licence-notices",
  setup({ initialOptions, onEnd }) {
    initialOptions.metafile = true;
    const workingDirectory = initialOptions.absWorkingDir ?? process.cwd();
    onEnd(({ metafile, outputFiles = [] }) => {
      for (const [path, { inputs }] of Object.entries(metafile?.outputs ?? {})) {
        const script = outputFiles.find((file) => file.path === resolve(workingDirectory, path));
        const folders = listPackageFolders(inputs).map((folder) => resolve(workingDirectory, folder));
        if (script === undefined || !/\.c?js$/.test(path) || folders.length === 0) continue;
        script.contents = Buffer.from(`${script.text}${formatNotices(folders)}`);
      }
    });
  },
};

function listPackageFolders(inputs: BundleInputs): readonly string[] {
  const folders = new Set<string>();
  for (const [path, { bytesInOutput }] of Object.entries(inputs)) {
    const folder = PACKAGE_FOLDER.exec(path)?.[0];
    if (folder !== undefined && bytesInOutput > 0) folders.add(folder);
  }
  return [...folders].sort();
}

/** Packages with the same licence text share one copy of it. */
function formatNotices(folders: readonly string[]): string {
  const namesByLicence = new Map<string, string[]>();
  for (const folder of folders) {
    const { name, licence } = readLicence(folder);
    namesByLicence.set(licence, [...(namesByLicence.get(licence) ?? []), name]);
  }
  const notices = [...namesByLicence].map(([licence, names]) => `${names.join(", ")}:\n\n${licence}`);
  const text = notices.join("\n\n").replaceAll("*/", "* /");
  return `\n/*! Licences of the bundled packages\n\n${text}\n*/\n`;
}

/** Falls back on the licence's name if the package was published without its text. */
function readLicence(folder: string): { readonly name: string; readonly licence: string } {
  const { name, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const files = readdirSync(folder).filter((entry) => LICENCE_FILE.test(entry));
  if (files.length === 0 && typeof license !== "string") throw new Error(`${name} states no licence`);
  const texts = files.map((file) => readFileSync(join(folder, file), "utf8"));
  const text = texts.length === 0 ? `Licence: ${license}` : texts.join("\n");
  // Normalise line endings, as browsers do. Otherwise the script would not match its hash in the page's
  // Content Security Policy.
  return { name, licence: text.replace(/\r\n?/g, "\n").trim() };
}
