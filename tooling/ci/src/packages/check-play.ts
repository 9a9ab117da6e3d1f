import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

/** Starts `glomers play` on a free port, and checks that it serves the playground. */
export async function checkPlay(bin: string, cwd: string, env: NodeJS.ProcessEnv): Promise<void> {
  const child = spawn(bin, ["play", "--port", "0"], {
    cwd,
    env: { ...env, BROWSER: "none" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    for await (const line of createInterface(child.stdout)) {
      const url = /http:\S+/.exec(line)?.[0];
      if (url === undefined) continue;
      const response = await fetch(url);
      if ((await response.text()).includes("<title>Gossip Glomers")) return;
      break;
    }
    throw new Error(`${bin} play does not serve the playground`);
  } finally {
    child.kill("SIGINT");
  }
}
