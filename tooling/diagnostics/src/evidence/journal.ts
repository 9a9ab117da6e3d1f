export {
  type Delivery,
  isBetweenNodes,
  isFromPeer,
  Journal,
  type TracePosition,
} from "@gossip-glomers/history";
