/** What is claimed of echoes, and the words for it. See ../causes/claims.ts. */

export const ECHO_CLAIMS = {
  "echoed wrongly": "{node} echoed {text} as {before}.",
  "refused to echo": "{node} refused to echo {text}.",
  "is the whole request": "{node} sent back the whole body of the request.",
  "is JSON of it": "{node} sent the text encoded as JSON, with quotes around it.",
  "has the same number": "That is the answer to {client}, who had asked {node} with msg_id {number}, too.",
  "was there at once": "That is what {client} had sent. {node} was handling both requests at once.",
  "was sent before": "That is what {client} had sent to {other}.",
} as const;
