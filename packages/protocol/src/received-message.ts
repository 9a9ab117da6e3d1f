/**
 * Whether someone else addressed a message to this node. A program may send messages with `console.log`, but
 * printing a received message is just logging. Sending that line would redeliver the message in an endless
 * loop.
 *
 * @param nodeId Undefined before `init`. Only `init` itself is recognised then, because it names its receiver.
 * @param loopbackTypes The types that the node has sent to itself through the library. Such messages count as received too.
 */
export function isReceivedMessage(
  { src, dest, body }: { readonly src?: unknown; readonly dest: unknown; readonly body: unknown },
  nodeId: string | undefined,
  loopbackTypes?: ReadonlySet<string>,
): boolean {
  if (src === dest) return loopbackTypes?.has(Object(body).type) === true;
  if (nodeId !== undefined) return dest === nodeId;
  const { type, node_id: assignedId } = Object(body);
  return type === "init" && dest === assignedId;
}
