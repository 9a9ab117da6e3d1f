/** `--watch` with processes in real time, and with saves that cancel work in progress. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { SHRINKING } from "../../src/print/progress.ts";
import { createTempDirectory, fixture, spawnGlomers, waitFor } from "../utils/glomers.ts";

it("comes to rest although the node writes a file beside itself, and still notices an edit of it", async () => {
  const project = createTempDirectory();
  onTestFinished(() => project.remove());
  const script =
    '#!/bin/sh\ncd "$(dirname "$0")"\ncode=$(cat code.txt)\necho run >> runs.txt\nexit "$code"\n';
  writeFileSync(join(project.path, "node.sh"), script, { mode: 0o755 });
  writeFileSync(join(project.path, "code.txt"), "4");
  const watch = spawnGlomers(project.path, "challenges 1 --bin node.sh --watch".split(" "));
  onTestFinished(() => watch.kill("SIGKILL"));
  await watch.waitForOutput("Add the files that your nodes write to .gitignore.");
  writeFileSync(join(project.path, "code.txt"), "5");
  await watch.waitForOutput("exited with code 5");
  watch.kill("SIGINT");
  expect((await watch.finished).code).toBe(130);
});

it("a save cancels a run, whose report is not printed", async () => {
  const project = createTempDirectory();
  onTestFinished(() => project.remove());
  const node = join(project.path, "node.py");
  const source = readFileSync(fixture("echo.py"), "utf8");
  writeFileSync(node, source, { mode: 0o755 });
  const args = "test -w echo --node-count 1 --time-limit 3600 --bin node.py --watch".split(" ");
  const watch = spawnGlomers(project.path, args);
  await waitFor(() => expect(project.readCurrentRun("history.edn")).toContain(":ok"));
  writeFileSync(node, "#!/bin/sh\nexit 5\n");
  await watch.waitForOutput("Ctrl-C");
  watch.kill("SIGINT");
  const { out, err } = await watch.finished;
  expect(err).toContain("exited with code 5");
  expect(out + err).not.toContain("interrupted");
});

it("a save cancels the shrinking of a failure, even within a run that hangs", async () => {
  const project = createTempDirectory();
  onTestFinished(() => project.remove());
  const node = join(project.path, "node.mjs");
  const source = readFileSync(fixture("newest-total.mjs"), "utf8");
  // This node hangs in a smaller cluster, so the shrinker stays stuck until the test saves the file.
  const hanging = source.replace("    reply();", "    while (peers.length < 2);\n    reply();");
  writeFileSync(node, hanging);
  const args = "test -w g-counter --node-count 3 --rate 300 --time-limit 1 --latency 10 --seed 1".split(" ");
  // Fake a TTY, because the shrinking status is printed only to a terminal.
  const env = { NODE_OPTIONS: "--import=data:text/javascript,process.stdout.isTTY=true" };
  const watch = spawnGlomers(project.path, [...args, "--module", "node.mjs", "--watch"], undefined, env);
  await watch.waitForOutput(SHRINKING);
  writeFileSync(node, source.replace("const reply =", "process.exit(5);\nconst reply ="));
  await watch.waitForOutput("Ctrl-C");
  watch.kill("SIGINT");
  const { out, err } = await watch.finished;
  expect(out + err).toContain("exited with code 5");
  expect(out).not.toContain("Shrunk");
  expect(out.match(/Press Ctrl-C/g)).toHaveLength(1);
});
