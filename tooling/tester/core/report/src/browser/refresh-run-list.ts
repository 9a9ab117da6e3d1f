/**
 * Polls the server to keep the table of runs up to date, and asks it to check the runs that are on screen.
 */
const POLL_INTERVAL_MS = 1000;

let shownRows = "";

async function refresh(): Promise<void> {
  const query = new URLSearchParams();
  for (const cell of document.querySelectorAll("td.unchecked")) {
    const { top, bottom } = cell.getBoundingClientRect();
    if (bottom > 0 && top < innerHeight)
      query.append("check", cell.previousElementSibling?.textContent ?? "");
  }
  const rows = await fetch(`/rows?${query}`)
    .then((response) => (response.ok ? response.text() : shownRows))
    .catch(() => shownRows);
  const table = document.querySelector("tbody");
  if (table !== null && rows !== shownRows) {
    const focusedUrl = document.activeElement?.getAttribute("href");
    // The server has already escaped the text.
    table.innerHTML = rows;
    const focused = [...table.querySelectorAll("a")].find((link) => link.getAttribute("href") === focusedUrl);
    focused?.focus({ preventScroll: true });
  }
  shownRows = rows;
  setTimeout(refresh, POLL_INTERVAL_MS);
}

void refresh();
