/** `glomers play` runs a program as a process, in real time. */
import { appendFileSync, chmodSync, copyFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { fixture, spawnGlomers, useTempDirectories } from "@gossip-glomers/cli/testing/glomers";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { expect, onTestFinished, test } from "vitest";

const createDirectory = useTempDirectories();

test.skipIf(!hasBrowser)(
  "runs a program on disk, keeps its settings, and reruns it on a change",
  async () => {
    const directory = createDirectory();
    const program = join(directory.path, "node.py");
    copyFileSync(fixture("echo.py"), program);
    chmodSync(program, 0o755);
    const play = spawnGlomers(directory.path, ["play", "-w", "echo", "--bin", "./node.py", "--port", "0"]);
    // A link's fragment is the id of the challenge that it opens. Challenge 1 is echo.
    const [link = "", address = ""] = /(http:[^\s#]+)#1/.exec(await play.waitForOutput("Ctrl-C")) ?? [];
    const context = await createBrowserContext();
    onTestFinished(() => context.close());
    const page = await context.newPage();
    await page.goto(link);
    await page.locator(".explanation h1", { hasText: "Every echo came back" }).waitFor();
    expect(await page.locator(".program").textContent()).toContain("glomers test -w echo");

    // A changed setting survives a reload.
    await page.getByRole("button", { name: "Settings" }).click();
    await page.getByLabel("Latency").fill("7");
    await page.getByLabel("Latency").blur();
    await page.locator(".program", { hasText: "--latency 7" }).waitFor();
    await page.reload();
    await page.locator(".program", { hasText: "--latency 7" }).waitFor();

    // The official test asks for the challenge's full time limit. The test does not wait for it to finish.
    const officialRequest = page.waitForRequest(
      (sent) => sent.postData()?.includes("--time-limit 10") === true,
    );
    await page.getByRole("button", { name: "Run the official test" }).click();
    await officialRequest;
    // A change to its settings does not make it the short run, whose own settings stay saved.
    await page.getByRole("button", { name: "Settings" }).click();
    await page.getByLabel("Latency").fill("9");
    await page.getByLabel("Latency").blur();
    await page.getByText("This is the official test, with your changes.").waitFor();
    await page.getByRole("button", { name: "Back to the short run" }).click();
    await page.locator(".run-status", { hasText: "in real time" }).waitFor();
    expect(await page.getByLabel("Latency").inputValue()).toBe("7");

    // Editing the program starts a new run.
    appendFileSync(program, "\n# changed\n");
    await page.locator(".run-status", { hasText: "Running" }).waitFor();

    // Other sites must not run the program through DNS rebinding or a form post. Forms cannot send JSON, so
    // the route accepts only JSON and returns 404 for other content types.
    expect(await postRun(address, { Host: "elsewhere.example" })).toBe(403);
    expect(await postRun(address, { "Content-Type": "text/plain" })).toBe(404);

    // Ctrl-C ends the server cleanly, and the page says so.
    play.kill("SIGINT");
    expect((await play.finished).code).toBe(0);
    await page.locator(".explanation h1", { hasText: "glomers play is no longer running" }).waitFor();
  },
);

function postRun(address: string, headers: Readonly<Record<string, string>>): Promise<number | undefined> {
  return new Promise((done, fail) => {
    request(`${address}run`, { method: "POST", headers }, (response) => {
      response.resume();
      done(response.statusCode);
    })
      .on("error", fail)
      .end("{}");
  });
}
