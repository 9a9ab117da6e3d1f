/** Polls the server to keep the table of runs up to date. */
const POLL_INTERVAL_MS = 1000;

let shownRows = "";

async function refresh(): Promise<void> {
  const table = document.querySelector("tbody");
  const response = await fetch("/rows").catch(() => null);
  const rows = response?.ok === true ? await response.text() : shownRows;
  // Skip unchanged rows, so that a focused link keeps its focus. The server has already escaped the text.
  if (table !== null && rows !== shownRows) table.innerHTML = rows;
  shownRows = rows;
  setTimeout(refresh, POLL_INTERVAL_MS);
}

setTimeout(refresh, POLL_INTERVAL_MS);
