export { statIfPresent } from "@gossip-glomers/history/file-system";
