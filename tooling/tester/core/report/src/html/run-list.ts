/** Renders the index page of `glomers serve`: a table of the runs in a store, with links to their pages. */
import type { RunProgress } from "@gossip-glomers/engine/data";
import { describeInOneLine, type RunSummary, summarizeProgress } from "../summary/run-summary.ts";
import { renderSummaryElement } from "../summary/summary-element.ts";
import { assets } from "./assets.ts";
import { escapeHtml, renderDocument } from "./document.ts";

export interface ListedRun {
  /** The run's folder, relative to the store: `broadcast/20261218T174613.357Z`. */
  readonly name: string;
  /** An `unchecked` run is checked once its row is on screen. */
  readonly status: RunSummary | { readonly outcome: "unchecked" | "unreadable"; readonly headline: string };
}

const OUTCOME_CLASSES = {
  valid: "good",
  invalid: "bad",
  unknown: "",
  failed: "bad",
  unreadable: "bad",
  running: "",
  unchecked: "unchecked",
};

export function renderRunList(store: string, runs: readonly ListedRun[]): string {
  const title = `Runs in ${store}`;
  const head = "<thead><tr><th>run</th><th>verdict</th><th></th></tr></thead>";
  const table = `<table class="runs">${head}<tbody>${renderRunRows(runs)}</tbody></table>`;
  return renderDocument({
    title,
    body: `<main><h1>${escapeHtml(title)}</h1>${table}</main>`,
    script: assets.runListScript,
    allowsFetch: true,
  });
}

/** Renders only the table's rows, which an open page fetches to refresh itself. */
export function renderRunRows(runs: readonly ListedRun[]): string {
  if (runs.length === 0) return '<tr><td colspan="3">No runs yet. Start one with glomers test.</td></tr>';
  return runs.map(renderRow).join("\n");
}

/**
 * Adds a link to the list to a run's page. Its style is inline, because an earlier release may have stored
 * the page.
 */
export function addLinkToRunList(page: string): string {
  const style = "max-width: 1240px; margin: 0 auto -14px; padding: 16px 20px 0";
  const link = '<a href="/" style="position: relative; color: inherit">← All runs</a>';
  return page.replace("<body>", `<body><nav style="${style}">${link}</nav>`);
}

/** Renders the page of a run in progress whose files cannot be read yet. */
export function renderProgressPage(progress: RunProgress): string {
  const summary = summarizeProgress(progress);
  return renderDocument({
    title: summary.headline,
    metadata: renderSummaryElement(summary),
    body: `<main><h1>${escapeHtml(summary.headline)}</h1><p>${escapeHtml(summary.because)}</p></main>`,
    script: "",
    allowsFetch: false,
  });
}

function renderRow({ name, status }: ListedRun): string {
  const { outcome } = status;
  const part = "part" in status ? status.part : null;
  const text =
    "part" in status ? `${describeInOneLine(status)} ${status.assumed ?? ""}`.trim() : status.headline;
  const path = name.split("/").map(encodeURIComponent).join("/");
  const cells = [
    `<td><a href="/run/${path}/">${escapeHtml(name)}</a></td>`,
    `<td class="${part === null ? OUTCOME_CLASSES[outcome] : "bad"}">${escapeHtml(part ?? outcome)}</td>`,
    `<td>${escapeHtml(text)}</td>`,
  ];
  return `<tr>${cells.join("")}</tr>`;
}
