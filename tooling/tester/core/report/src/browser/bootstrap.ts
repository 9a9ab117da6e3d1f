/** Starts the page's script. It is embedded compressed, because it makes up most of a small page. */
import { readCompressedElement } from "./compressed-element.ts";

readCompressedElement("program").then((source) => {
  const script = document.createElement("script");
  script.textContent = source;
  document.body.append(script);
});
