/** Inspects message bodies for storm detection. */
import { isExactRecord, printExactJson, type SendEvent } from "@gossip-glomers/trace";

/** Serializes a message body without its IDs, so that resent messages compare equal. */
export function printWithoutIds({ body }: Pick<SendEvent, "body">): string {
  return printExactJson(isExactRecord(body) ? { ...body, msg_id: null, in_reply_to: null } : body);
}

export function isReply({ body }: SendEvent): boolean {
  return isExactRecord(body) && typeof body.in_reply_to === "number";
}
