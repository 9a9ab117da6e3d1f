import { spawn } from "node:child_process";

interface StepOptions {
  readonly cwd?: string;
  readonly env?: NodeJS.ProcessEnv;
  /** In milliseconds. */
  readonly timeout?: number;
  readonly input?: string;
}

export interface StepResult {
  readonly hasSucceeded: boolean;
  readonly stdout: Buffer;
}

/** Runs a build step asynchronously. Never rejects, so an unneeded result can safely be ignored. */
export async function runStep(
  executable: string,
  args: readonly string[],
  { input, timeout, ...options }: StepOptions = {},
): Promise<StepResult> {
  const chunks: Buffer[] = [];
  let timer: NodeJS.Timeout | undefined;
  const status = await new Promise<number | null>((resolve, reject) => {
    const child = spawn(executable, args, { ...options, stdio: ["pipe", "pipe", "ignore"] });
    child.on("error", reject).on("close", resolve);
    // The `timeout` option of `spawn` is not enough. It stops applying when a launcher exits, but the
    // launcher's children may keep the pipe open.
    function abandon(): void {
      child.kill();
      child.stdout.destroy();
    }
    if (timeout !== undefined) timer = setTimeout(abandon, timeout);
    child.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
    child.stdin.on("error", () => {}).end(input);
  }).catch(() => null);
  clearTimeout(timer);
  return { hasSucceeded: status === 0, stdout: Buffer.concat(chunks) };
}
