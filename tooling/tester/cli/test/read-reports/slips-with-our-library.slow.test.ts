/** JavaScript accepts these slips in silence, so the tester names them, in each way that it runs a node. */
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { glomers } from "../utils/glomers.ts";
import { regex } from "../utils/wording.ts";

const SERVER = `import { echo, message } from "@gossip-glomers/protocol";
export function server(node) {
  node.serve(echo, {
    echo(request) {
      clearInterval(node.every(1000, () => {}));
      clearTimeout(node.after(1000, () => {}));
      for (const peer in node.peers) node.send(peer, message("ping"), {});
      return { echo: request.echo };
    },
  });
}`;

const FILES = {
  "shared.mjs": SERVER,
  "isolated.mjs": `${SERVER}\nglobalThis.count = 0;`,
  "program.mjs": `import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./shared.mjs";
runServer(server);`,
};

test.each(Object.keys(FILES))(
  "%s is told of a cleared timer, and of an index as destination",
  async (file) => {
    const project = createProject(FILES);
    symlinkSync(join(import.meta.dirname, "../../node_modules"), join(project, "node_modules"));
    const options = `-w echo --module ${file} --node-count 2 --time-limit 1 --rate 10 --seed 1`;
    const { out } = await glomers(project, "test", ...options.split(" "));
    expect(out).toMatch(regex`${phrase("advice-name-not-index")}`);
    const log = readFileSync(join(project, "store/latest/node-logs/n0.log"), "utf8");
    expect(log.match(/WARN .*Call timer\.cancel\(\)/g)).toHaveLength(1);
  },
);
