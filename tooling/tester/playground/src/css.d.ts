/** The build extracts imported style sheets and inlines them in the page. */
declare module "*.css";
