/** A shared link runs someone else's code, which must not reach the network, storage or other pages. */
import { expect } from "vitest";
import { browserTest, openIsolatedPage, servePage } from "./page.ts";

browserTest("the worker cannot reach the network, storage or another tab", async () => {
  const { baseUrl, requestedPaths, close } = await servePage();
  const { page: otherTab } = await openIsolatedPage(`${baseUrl}other`);
  await otherTab.evaluate(() => {
    new BroadcastChannel("glomers").onmessage = () => {
      document.title = "reached";
    };
  });
  const page = await otherTab.context().newPage();
  const workerStarted = page.waitForEvent("worker");
  await page.goto(baseUrl);
  const worker = await workerStarted;
  requestedPaths.length = 0;
  const succeeded = await worker.evaluate(async (address) => {
    const waitForEvent = (source: EventTarget, successEvent: string): Promise<void> =>
      new Promise((resolve, reject) => {
        source.addEventListener(successEvent, () => resolve());
        source.addEventListener("error", reject);
      });
    const attempts: { readonly [name: string]: () => unknown } = {
      fetch: () => fetch(`${address}fetch`),
      request: () => {
        const request = new XMLHttpRequest();
        const loaded = waitForEvent(request, "load");
        request.open("GET", `${address}request`);
        request.send();
        return loaded;
      },
      socket: () => waitForEvent(new WebSocket(`${address.replace("http", "ws")}socket`), "open"),
      events: () => waitForEvent(new EventSource(`${address}events`), "open"),
      module: () => Function("address", "return import(address)")(`${address}module.js`),
      script: () => Function("address", "importScripts(address)")(`${address}script.js`),
      database: () => waitForEvent(indexedDB.open("x"), "success"),
      cache: () => caches.open("x"),
    };
    const names: string[] = [];
    for (const [name, attempt] of Object.entries(attempts)) {
      try {
        await attempt();
        names.push(name);
      } catch {
        // The attempt was blocked, as expected.
      }
    }
    new BroadcastChannel("glomers").postMessage("here");
    return names;
  }, baseUrl);
  expect(succeeded).toEqual([]);
  expect(requestedPaths).toEqual([]);
  expect(await otherTab.title()).not.toBe("reached");
  await otherTab.context().close();
  close();
});
