/** Gives the watchdog to a child process, which imports this file by its URL. */
export { watchRun } from "@gossip-glomers/runner/watchdog/watchdog";
