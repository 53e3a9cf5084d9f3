import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { z3Files } from "../../src/node/z3-files.js";

const site = fileURLToPath(new URL("../../dist/site/", import.meta.url));
const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".png": "image/png",
};

let compressed: Buffer | undefined;
/** What `npm run site` adds, with a faster gzip. */
const z3 = z3Files((bytes) => (compressed ??= gzipSync(bytes, { level: 1 })));

export interface Served {
  readonly address: string;
  /** The names of the files that were requested. */
  readonly requests: readonly string[];
  /** Contents that a test serves in the place of files. Undefined removes a file. */
  readonly replaced: Map<string, string | Buffer | undefined>;
  /** Serves the site under another path instead, and returns its address. */
  moveTo(path: string): string;
  close(): void;
}

/**
 * Serves the built site under a path, as any static host does: no special headers.
 * With `mayCache`, a browser keeps the scripts and styles, whose names have a hash of their content.
 */
export async function serve(firstPath: string, { mayCache = false } = {}): Promise<Served> {
  let path = firstPath;
  const requests: string[] = [];
  const replaced: Served["replaced"] = new Map();
  const read = (name: string) =>
    replaced.has(name) ? replaced.get(name) : readFile(site + name).catch(() => z3.get(name)?.());
  const server = createServer(async (request, response) => {
    const requested = new URL(request.url ?? "", "http://localhost").pathname;
    const name = requested === path ? "index.html" : requested.slice(path.length);
    const file = requested.startsWith(path) ? await read(name) : undefined;
    requests.push(name);
    if (mayCache && name.startsWith("assets/")) response.setHeader("cache-control", "max-age=86400");
    response.setHeader("content-length", Buffer.byteLength(file ?? ""));
    response.writeHead(file === undefined ? 404 : 200, { "content-type": types[extname(name)] ?? "text/plain" });
    response.end(file);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  const moveTo = (next: string): string => {
    path = next;
    return `http://127.0.0.1:${port}${path}`;
  };
  return { address: moveTo(path), requests, replaced, moveTo, close: () => server.close() };
}
