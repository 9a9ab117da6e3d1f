/** The scripts and styles that documents embed. `scripts/build-assets.ts` makes them at build time. */
export interface Assets {
  /** The report page's script, gzipped and in base64. `bootstrapScript` unpacks and starts it. */
  readonly packedPageScript: string;
  /** The SHA-256 hash of the unpacked script, in base64. */
  readonly pageScriptHash: string;
  readonly bootstrapScript: string;
  readonly runListScript: string;
  readonly style: string;
}

declare const BUILT_ASSETS: Assets;

export const assets: Assets = BUILT_ASSETS;

declare const BUILT_FONT_FACES: string | undefined;

/**
 * The `@font-face` rules, if the bundler defined any. Without them, pages use the fonts on the reader's
 * system.
 */
export const fontFaces: string = typeof BUILT_FONT_FACES === "string" ? BUILT_FONT_FACES : "";
