/** The build extracts imported style sheets from the script and embeds them in the document. */
declare module "*.css";
