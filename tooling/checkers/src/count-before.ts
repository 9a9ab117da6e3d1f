export { countBefore } from "@gossip-glomers/history";
