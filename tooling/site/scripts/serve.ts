/** Serves the built site on loopback. VitePress's own server would listen on every interface, and lack the playground. */
import { dirname } from "node:path";
import { preview } from "vite";

const server = await preview({
  root: dirname(import.meta.dirname),
  appType: "mpa",
  preview: { host: "127.0.0.1" },
});
const address = server.resolvedUrls?.local[0];
console.log(`The manual:      ${address}manual/\nThe playground:  ${address}\nCtrl-C stops the server.`);
