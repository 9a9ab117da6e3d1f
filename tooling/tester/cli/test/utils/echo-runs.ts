/** The shortest runs that tell a correct echo node from a wrong one. */
import { glomers, scriptOperations } from "./glomers.ts";

export const ONE_ECHO = ["-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "a"')];

/** Runs challenge 1 and returns the result. A wrong node fails at its first reply, even in real time. */
export async function challenge(folder: string, ...args: readonly string[]) {
  const { code, out } = await glomers(folder, "challenges", "1", "--json", ...args);
  return { code, ...JSON.parse(out).tests[0] };
}
