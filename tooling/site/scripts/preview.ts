/** Serves the built site on loopback. VitePress's own server would listen on every interface, and lack the playground. */
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Connect, type PreviewServer, preview } from "vite";

const root = dirname(import.meta.dirname);

/**
 * As GitHub Pages does, adds a folder's missing slash, and answers an unknown path with `404.html`. Vite would
 * send an empty response.
 */
const serveNotFound: Connect.NextHandleFunction = (request, response, next) => {
  // Vite has already served other files, and rewritten the path of an existing page to its HTML file.
  const { pathname } = new URL(request.url ?? "/", "http://localhost");
  if (pathname.endsWith(".html") && existsSync(join(root, "dist", pathname))) return next();
  if (existsSync(join(root, "dist", pathname, "index.html"))) {
    response.writeHead(301, { Location: `./${basename(pathname)}/` });
    response.end();
    return;
  }
  response.writeHead(404, { "Content-Type": "text/html; charset=utf-8" });
  response.end(readFileSync(join(root, "dist/404.html")));
};

export function serveSite({ base = "/", port = 4173 } = {}): Promise<PreviewServer> {
  return preview({
    root,
    base,
    appType: "mpa",
    preview: { host: "127.0.0.1", port },
    plugins: [
      {
        name: "not-found",
        // The returned function runs after Vite has added its own handlers of files.
        configurePreviewServer: (server) => () => server.middlewares.use(serveNotFound),
      },
    ],
  });
}
