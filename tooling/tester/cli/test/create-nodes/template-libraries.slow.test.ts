/** The libraries of the templates that need no compiler. */

import { languageNames } from "@gossip-glomers/programs/templates";
import { afterAll } from "vitest";
import { createTempDirectory } from "../utils/glomers.ts";
import { COMPILED_LANGUAGES, testConversations } from "../utils/template-libraries.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

testConversations(
  directory,
  languageNames.filter((language) => !COMPILED_LANGUAGES.includes(language)),
);
