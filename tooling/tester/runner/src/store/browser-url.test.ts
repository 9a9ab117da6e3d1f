import { expect, test } from "vitest";
import { toBrowserUrl } from "./browser-url.ts";

const page = "/home/ann/my nodes/page.html";

test("a path becomes an escaped file URL", () => {
  expect(toBrowserUrl(page, {})).toBe("file:///home/ann/my%20nodes/page.html");
});

test("under WSL, a path becomes a URL for a browser on Windows", () => {
  const env = { WSL_DISTRO_NAME: "Ubuntu" };
  expect(toBrowserUrl(page, env)).toBe("file://///wsl$/Ubuntu/home/ann/my%20nodes/page.html");
  expect(toBrowserUrl("/mnt/c/nodes/page.html", env)).toBe("file:///C:/nodes/page.html");
});
