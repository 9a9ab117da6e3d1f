/** When a run of a challenge must stay in virtual time. */

import { OptionError } from "@gossip-glomers/engine";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { glomers } from "../utils/glomers.ts";
import {
  createTask,
  forbidRealTime,
  runBesideStandIn,
  runEcho,
  SHORT_ECHO,
  STARTS_HEAVILY,
  USES_LOCKS,
  writeEcho,
  writeServer,
} from "../utils/move-to-real-time.ts";

const TEST_ECHO = "test -w echo --node-count 1 --time-limit 1 --seed 1 --module node.mjs".split(" ");

describe("a program that uses what virtual time lacks", () => {
  it("is not judged under --virtual", async () => {
    const folder = createProject({ "node.mjs": USES_LOCKS });
    const { code, out } = await glomers(folder, "challenges", "1", "--module", "node.mjs", "--virtual");
    expect([code, out]).toEqual([2, expect.stringMatching(/uses navigator.*--bin/s)]);
  });

  it("stays in virtual time under test, which names the other flag", async () => {
    const { code, err } = await glomers(createProject({ "node.mjs": USES_LOCKS }), ...TEST_ECHO);
    expect([code, err]).toEqual([255, expect.stringMatching(/uses navigator at node\.mjs:5.*--bin/s)]);
  });

  it.each([
    'typeof navigator === "undefined"',
    '!("navigator" in globalThis)',
    "globalThis.navigator?.locks === undefined",
    "!process.resourceUsage",
  ])("finds it absent, without a warning, if it asks first: %s", async (isAbsent) => {
    const folder = createProject({ "node.mjs": writeEcho(`if (!(${isAbsent})) navigator.crash();`) });
    const { code, out } = await glomers(folder, ...TEST_ECHO);
    expect([code, out]).toEqual([0, expect.not.stringContaining("WARNING")]);
  });

  it("is not a server that only forgets to reply", async () => {
    const folder = createProject({
      "server.mjs": writeServer("await node.sleep(5); await new Promise(() => {});"),
    });
    expect(await runEcho(folder, "server.mjs")).toMatchObject({ outcome: "failed", moves: [], notices: [] });
  });
});

describe("a node that crashes in virtual time", () => {
  it("gets no second chance if only some seeds make it crash", async () => {
    // The first number is 0.36 with seed 3, and 0.71 with seed 1.
    const folder = createProject({
      "node.mjs": writeEcho("if (count === 1 && Math.random() < 0.5) echo.no.such;"),
    });
    const task = createTask(SHORT_ECHO, "node.mjs", { isOfficialOnly: true, seed: 3 });
    const runs = await runBesideStandIn(task, folder, forbidRealTime);
    expect(runs.map(({ evidence }) => evidence.problem)).toEqual(["crash"]);
  });

  it("gets no second chance if only a fault makes it crash", async () => {
    // n0 exits if it hears nothing from n1 for a second.
    const heartbeats = `let timer;
      function onPeer() { clearTimeout(timer); timer = setTimeout(() => process.exit(1), 1000); }
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (src === "n1") onPeer();
        if (dest === "n1" && body.type === "init") setInterval(() => console.log('{"src":"n1","dest":"n0","body":{"type":"beat"}}'), 100);
      });`;
    const folder = createProject({ "node.mjs": writeEcho("", heartbeats) });
    const part = {
      ...SHORT_ECHO,
      args: "-w echo --node-count 2 --time-limit 5 --nemesis partition --nemesis-interval 2",
    };
    const runs = await runBesideStandIn(
      createTask(part, "node.mjs", { isOfficialOnly: true }),
      folder,
      forbidRealTime,
    );
    expect(runs.map(({ evidence }) => evidence.problem)).toEqual(["crash"]);
  });
});

describe("the budget", () => {
  it("does not apply under --virtual", async () => {
    const changes = { isOfficialOnly: true, isVirtualOnly: true };
    const result = await runEcho(createProject({ "node.mjs": STARTS_HEAVILY }), "node.mjs", changes);
    expect(result).toMatchObject({ outcome: "passed", moves: [] });
  });

  it("does not move an extra test that has given a wrong answer by then", async () => {
    const task = createTask(SHORT_ECHO, "node.mjs");
    const folder = createProject({
      "node.mjs": STARTS_HEAVILY.replace("count += 1;", 'count += 1; echo = "wrong";'),
    });
    const runs = await runBesideStandIn(task, folder, forbidRealTime);
    expect(runs.map(({ evidence }) => evidence.status)).toEqual(["invalid"]);
  });

  it("does not move a node that resends acknowledged values for ever, which fails with its listing", async () => {
    const node = `import { createInterface } from "node:readline";
      const values = new Set();
      const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body }));
      createInterface({ input: process.stdin }).on("line", (line) => {
        const { src, dest, body } = JSON.parse(line);
        if (body.in_reply_to !== undefined) return;
        if (body.message !== undefined) values.add(body.message);
        if (body.type === "broadcast") {
          const gossip = { type: "gossip", message: body.message, msg_id: body.message + 1 };
          for (let timer = 0; timer < 12; timer++) setInterval(send, 2, dest, dest === "n0" ? "n1" : "n0", gossip);
        }
        const messages = body.type === "read" ? [...values] : undefined;
        send(dest, src, { type: body.type + "_ok", in_reply_to: body.msg_id, messages });
      });`;
    const part = { ...SHORT_ECHO, args: "-w broadcast --node-count 2 --time-limit 1 --rate 20 --latency 5" };
    const result = await runEcho(createProject({ "node.mjs": node }), "node.mjs", {
      part,
      isOfficialOnly: true,
    });
    expect(result).toMatchObject({
      outcome: "failed",
      moves: [],
      report: {
        findings: expect.arrayContaining([expect.objectContaining({ kind: "flood" })]),
        text: expect.stringMatching(/node\.mjs:3 {2}const send/),
      },
    });
  });

  it("does not apply to a program that cannot be built as a process", async () => {
    const task = createTask(SHORT_ECHO, "node.mjs", { isOfficialOnly: true });
    const folder = createProject({ "node.mjs": STARTS_HEAVILY });
    const runs = await runBesideStandIn(task, folder, () =>
      Promise.reject(new OptionError("does not compile")),
    );
    expect(runs.map(({ evidence }) => evidence.status)).toEqual(["valid"]);
  });
});
