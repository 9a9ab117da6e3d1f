/** Renders a self-contained HTML document. Its content security policy allows only its own scripts. */
import { hash } from "node:crypto";
import { assets, fontFaces } from "./assets.ts";

export interface DocumentOptions {
  readonly title: string;
  /** Further elements of the head, as HTML. */
  readonly metadata?: string;
  /** HTML, in which the caller has escaped all text. */
  readonly body: string;
  readonly script: string;
  /** The SHA-256 hashes, in base64, of further scripts that `script` inserts. */
  readonly insertedScriptHashes?: readonly string[];
  /** Whether the script may send requests to the server that the document came from. */
  readonly allowsFetch: boolean;
}

export function renderDocument(options: DocumentOptions): string {
  const { title, metadata = "", body, script, insertedScriptHashes = [], allowsFetch } = options;
  const scriptHashes = [hash("sha256", script, "base64"), ...insertedScriptHashes];
  const policy = [
    "default-src 'none'",
    `script-src ${scriptHashes.map((digest) => `'sha256-${digest}'`).join(" ")}`,
    "style-src 'unsafe-inline'",
    "font-src data:",
  ];
  if (allowsFetch) policy.push("connect-src 'self'");
  return [
    '<!doctype html><html lang="en"><head><meta charset="utf-8">',
    `<title>${escapeHtml(title)}</title>${metadata}`,
    `<meta http-equiv="Content-Security-Policy" content="${policy.join("; ")}">`,
    '<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">',
    `<style>${fontFaces}${assets.style}</style></head>`,
    `<body>${body}`,
    `<script>${script}</script></body></html>\n`,
  ].join("\n");
}

/** Escapes text for the content of an element, or for an attribute in double quotes. */
export function escapeHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
}

/** Returns a rendered document's unescaped title, or null. `html` may be just the start of the document. */
export function readTitle(html: string): string | null {
  const title = /<title>([^<]*)<\/title>/.exec(html)?.[1];
  return title?.replaceAll("&quot;", '"').replaceAll("&lt;", "<").replaceAll("&amp;", "&") ?? null;
}
