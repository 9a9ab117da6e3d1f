/**
 * Stops the page's script in an old browser. Import this first, because other modules fail there as they
 * load.
 */
import { checkBrowser } from "@gossip-glomers/report/check-browser";

const root = document.getElementById("app");
if (root !== null && !checkBrowser(root)) throw new Error("This browser is too old");
