/** Drives WebKitGTK, which has Safari's JavaScript engine, through W3C WebDriver. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { vi } from "vitest";
import type { Tab } from "./tab.ts";

const DRIVER_START_TIMEOUT_MS = 50_000;

export async function openWebKitTab(): Promise<Tab> {
  const port = await findFreePort();
  // WebKitGTK has no headless mode. The process group lets `stopDriver` end the display and the browser, too.
  const driver = spawn("xvfb-run", ["--auto-servernum", "WebKitWebDriver", `--port=${port}`], {
    detached: true,
    stdio: "ignore",
    // Without a GPU, compositing in software takes more time than the tests.
    env: { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: "1" },
  });
  await once(driver, "spawn");
  const stopDriver = (): void => {
    if (driver.pid !== undefined && driver.exitCode === null) process.kill(-driver.pid);
  };
  const send = (method: string, path: string, body?: object): Promise<unknown> =>
    sendCommand(method, `http://127.0.0.1:${port}${path}`, body);

  try {
    await vi.waitFor(() => send("GET", "/status"), { timeout: DRIVER_START_TIMEOUT_MS });
    const session = await send("POST", "/session", { capabilities: {} });
    const sessionPath = `/session/${Reflect.get(Object(session), "sessionId")}`;
    return {
      async goto(url) {
        await send("POST", `${sessionPath}/url`, { url });
      },
      async evaluate(expression) {
        return String(
          await send("POST", `${sessionPath}/execute/sync`, { script: `return ${expression}`, args: [] }),
        );
      },
      async close() {
        await send("DELETE", sessionPath).finally(stopDriver);
      },
    };
  } catch (error) {
    stopDriver();
    throw error;
  }
}

async function sendCommand(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, { method, body: body === undefined ? null : JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`WebDriver refused ${method} ${url}: ${text}`);
  return JSON.parse(text).value;
}

/** The driver cannot choose a port itself. */
async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
