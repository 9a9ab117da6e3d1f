export { type ClientRequest, clientRequests } from "@gossip-glomers/history";
