export { type Call, completeOpenCalls, followCalls, isMarkedFinal, pairCalls } from "@gossip-glomers/history";
