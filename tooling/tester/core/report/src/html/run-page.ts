/**
 * Renders the page of a run as one file, which needs neither a network nor a server.
 *
 * Node output is embedded as data, in elements that browsers do not execute. It is escaped or encoded, so it
 * cannot break out of those elements.
 */
import { gzipSync } from "node:zlib";
import type { Finding } from "@gossip-glomers/diagnostics";
import { shortenValue } from "../format.ts";
import type { PageData } from "../page-data.ts";
import { renderSummaryElement } from "../summary/summary-element.ts";
import { assets } from "./assets.ts";
import { escapeHtml, renderDocument } from "./document.ts";

const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

/** @param gzippedTrace - the lines of the trace as one gzip member, or null if they are too many to embed */
export function renderPage(data: PageData, gzippedTrace: Uint8Array | null): string {
  // Load the logs and a finding's additional cases with the trace. They can be large, and the first render
  // needs neither.
  const furtherCases = data.findings.map(({ story }) => story.others);
  const firstScreen = { ...data, logs: [], findings: data.findings.map(omitFurtherCases) };
  const { part, headline, because } = data.summary;
  const title = part === null ? headline : `${part}: ${headline}`;
  const elements = [
    // The script replaces this. Until then, it serves text search and readers without JavaScript.
    `<main id="page"><h1>${escapeHtml(title)}</h1><p>${escapeHtml(because)}</p></main>`,
    `<script type="application/json" id="data">${JSON.stringify(firstScreen, shortenField).replaceAll("<", "\\u003c")}</script>`,
    renderCompressedElement("program", Buffer.from(assets.packedPageScript, "base64")),
    renderCompressedElement("cases", gzipSync(JSON.stringify(furtherCases, shortenField))),
    renderCompressedElement("untimed-logs", gzipSync(JSON.stringify(data.logs))),
  ];
  if (gzippedTrace !== null) elements.push(renderCompressedElement("trace", gzippedTrace));
  return renderDocument({
    title,
    metadata: renderSummaryElement(data.summary),
    body: elements.join("\n"),
    script: assets.bootstrapScript,
    insertedScriptHashes: [assets.pageScriptHash],
    allowsFetch: false,
  });
}

/**
 * A replacer that shortens long strings, because findings repeat a value many times. Source files stay whole.
 */
function shortenField(this: object, key: string, value: unknown): unknown {
  if (typeof value !== "string" || "file" in this) return value;
  if (key !== "trace") return shortenValue(value);
  // The trace of a shrunk run is JSON itself, and must still parse.
  return value.replace(JSON_STRING, (literal) => JSON.stringify(shortenValue(JSON.parse(literal))));
}

function omitFurtherCases(finding: Finding): Finding {
  return { ...finding, story: { ...finding.story, others: [] } };
}

/** The counterpart of `readCompressedElement`. */
function renderCompressedElement(id: string, gzipped: Uint8Array): string {
  return `<script type="text/plain" id="${id}">${Buffer.from(gzipped).toString("base64")}</script>`;
}
