/** Classifies a module by its path. */

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

export function isInstalled(path: string): boolean {
  return /(^|[\\/])node_modules[\\/]/.test(path);
}

/**
 * Whether an import of `a.js` in this file should resolve to `a.ts`, even if `tsc` has left an `a.js` there.
 */
export function prefersTypeScript(importer: string): boolean {
  return isTypeScript(importer) && !isInstalled(importer);
}
