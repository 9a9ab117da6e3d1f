import { describe, expect, it } from "vitest";
import { fakeMachine } from "../../test/machine.ts";
import { detectSystem } from "./finding.ts";

describe("detectSystem", () => {
  it.each([
    ['PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n', "Debian"],
    ["ID=ubuntu\nID_LIKE=debian\n", "Debian"],
    ['NAME="Linux Mint"\nID=linuxmint\nID_LIKE="ubuntu debian"\n', "Debian"],
    ["ID=fedora\r\n", "Fedora"],
    ['ID="rocky"\nID_LIKE="rhel centos fedora"\n', "Fedora"],
    ["ID=nixos\n", "Nix"],
    ["ID=alpine\n", null],
    ["", null],
  ])("reads the os-release %j as %s", async (osRelease, system) => {
    expect(await detectSystem(fakeMachine({ files: { "/etc/os-release": osRelease } }))).toBe(system);
  });

  it("needs no os-release on macOS, and returns null without one elsewhere", async () => {
    expect(await detectSystem(fakeMachine({ platform: "darwin" }))).toBe("macOS");
    expect(await detectSystem(fakeMachine())).toBeNull();
  });
});
