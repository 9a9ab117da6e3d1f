import { serveSite } from "./preview.ts";

const server = await serveSite();
const address = server.resolvedUrls?.local[0];
console.log(`The manual:      ${address}manual/\nThe playground:  ${address}\nCtrl-C stops the server.`);
