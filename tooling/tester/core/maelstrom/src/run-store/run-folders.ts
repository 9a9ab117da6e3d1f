/**
 * Maelstrom stores each run in `<store>/<workload>/<time>`. The links `latest` and `current` are ignored:
 * early releases set them only at the end of a run, and after a crash they may point to another run.
 */
import { join } from "node:path";
import { listEntries } from "@gossip-glomers/trace/file-system";

/** Lists the runs of a store by workload, oldest first. A missing store has none. */
export function listRunFolders(store: string): readonly string[] {
  return listSubfolders(store).flatMap((workload) =>
    listSubfolders(join(store, workload)).map((time) => join(store, workload, time)),
  );
}

function listSubfolders(folder: string): readonly string[] {
  return listEntries(folder)
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .sort();
}
