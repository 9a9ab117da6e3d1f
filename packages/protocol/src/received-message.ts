/**
 * Whether a printed message was sent to this node by someone else. Programs use `console.log` both to send
 * messages and to log the messages they receive. A logged message must not be sent, or the node would receive
 * it again in an endless loop.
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
