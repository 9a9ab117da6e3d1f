#!/usr/bin/env node
/** A node for Maelstrom's workload echo. */
import { serve } from "./maelstrom.ts";

serve({
  echo: ({ echo }: { echo: unknown }) => ({ type: "echo_ok", echo }),
});
