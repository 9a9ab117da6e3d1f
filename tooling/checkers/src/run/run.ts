export {
  bodyField,
  type ExpectedReply,
  exchangeOf,
  findNodes,
  type ReplyContract,
  type Run,
  runOfEvents,
  runOfHistory,
  typeOf,
} from "@gossip-glomers/history";
