import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { findSecrets } from "./find-secrets.ts";

test("finds the values of `env`, and of the .env files in or above each folder", () => {
  const root = createProject({
    ".env": 'export ABOVE="made up 1"\nKEY="made-up\nmade-up-line"\nSHORT=1\nURL=pg://u:made-up-password@db',
    "app/.env.local": "\uFEFFHASH=made#up-2\r\n# OLD=made-up-3\r\nTWICE=made-up-4\r\nTWICE=made-up-5\r\n",
    "lib/.envrc": "export SOURCE=made-up-6",
    "lib/.env/pyvenv.cfg": "VENV=made-up-7",
    "other/.env": "UNRELATED=made-up-8",
  });
  const secrets = findSecrets([join(root, "app"), join(root, "lib")], { GIVEN: "made-up-9" });
  const found = secrets.filter(({ value }) => value.startsWith("made"));
  expect(new Set(found.map(({ name, value }) => `${name}=${value}`))).toEqual(
    new Set([
      "ABOVE=made up 1",
      "KEY=made-up\nmade-up-line",
      "KEY=made-up-line",
      "URL=made-up-password",
      "HASH=made#up-2",
      "OLD=made-up-3",
      "TWICE=made-up-4",
      "TWICE=made-up-5",
      "SOURCE=made-up-6",
      "GIVEN=made-up-9",
    ]),
  );
});
