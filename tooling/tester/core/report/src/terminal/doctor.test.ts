import { failed, ok, warning } from "@gossip-glomers/maelstrom";
import { describe, expect, it } from "vitest";
import { hasFailed, renderDoctor, renderDoctorJson, type Section } from "./doctor.ts";

const healthy: Section = { title: "glomers", findings: [ok("Node", "22.1.0")] };
const broken: Section = {
  title: "the real Maelstrom",
  findings: [
    warning("gnuplot", {
      what: "there is none",
      consequence: "no graphs",
      remedies: [
        { system: "Fedora", command: "sudo dnf install gnuplot" },
        { system: null, command: "true" },
      ],
    }),
    failed("Maelstrom", { what: "not there" }),
  ],
};

describe("the report of doctor", () => {
  it("has one line per check, followed by its remedies", () => {
    expect(renderDoctor([healthy, broken], false, "glomers")).toBe(`glomers
✓ Node       22.1.0

the real Maelstrom
! gnuplot    there is none
             no graphs
             Fedora  sudo dnf install gnuplot
             true
✗ Maelstrom  not there

1 check failed, 1 warning.`);
    expect(renderDoctor([healthy], false, "glomers")).toMatch(/\nNothing is missing\.$/);
  });

  it("has the same content as JSON", () => {
    expect(JSON.parse(renderDoctorJson([healthy, broken]))).toEqual({
      ok: false,
      sections: [healthy, broken],
    });
    expect([hasFailed([healthy]), hasFailed([healthy, broken])]).toEqual([false, true]);
  });
});
