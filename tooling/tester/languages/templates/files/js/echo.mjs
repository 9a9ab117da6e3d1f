#!/usr/bin/env node
/** A node for Maelstrom's workload echo. */
import { serve } from "./maelstrom.mjs";

serve({
  echo: ({ echo }) => ({ type: "echo_ok", echo }),
});
