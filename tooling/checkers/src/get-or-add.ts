export { getOrAdd, groupBy } from "@gossip-glomers/history";
