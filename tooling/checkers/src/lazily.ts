export { lazily } from "@gossip-glomers/history";
