export { perRun } from "@gossip-glomers/history";
