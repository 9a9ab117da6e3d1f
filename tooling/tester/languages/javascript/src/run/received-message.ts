/**
 * Whether a message was sent to this node by someone else.
 * @param nodeId Undefined before `init`. Only `init` itself is recognised then, because it names its receiver.
 */
export function isReceivedMessage(
  { src, dest, body }: { readonly src?: unknown; readonly dest: unknown; readonly body: unknown },
  nodeId: string | undefined,
): boolean {
  if (src === dest) return false;
  if (nodeId !== undefined) return dest === nodeId;
  const { type, node_id: assignedId } = Object(body);
  return type === "init" && dest === assignedId;
}
