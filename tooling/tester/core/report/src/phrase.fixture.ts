import { type HeadlinePhrase, phrase } from "@gossip-glomers/diagnostics";

/** For tests that set a finding's text directly, and do not care about the data behind it. */
export const ANY_PHRASE: HeadlinePhrase = phrase("run-incomplete");
