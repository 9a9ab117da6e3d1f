/** Starts the page's script. It is embedded compressed, because it makes up most of a small page. */
import { checkBrowser } from "./check-browser.ts";
import { readCompressedElement } from "./compressed-element.ts";

async function start(): Promise<void> {
  const script = document.createElement("script");
  script.textContent = await readCompressedElement("program");
  document.body.append(script);
}

const root = document.getElementById("page");
if (root !== null && checkBrowser(root)) void start();
