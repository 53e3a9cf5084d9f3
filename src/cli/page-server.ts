import { readdirSync, readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join, sep } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { attempt } from "../node/attempt.js";
import { z3Files } from "../node/z3-files.js";

/*
 * Serves the explorer to the browsers of this machine, and sends them the spec whenever it changes. Pages of other
 * sites can send requests here as well. They cannot read the answers, and by their own host names (DNS rebinding) they
 * get none.
 */

const HOST = "127.0.0.1";
/** A forwarded port has another number, so only the name counts. */
const OWN_HOST = /^(127\.0\.0\.1|localhost)(:\d*)?$/i;
/** The stream of server-sent events with the spec. */
const LIVE = "/live";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".webp": "image/webp",
  ".txt": "text/plain; charset=utf-8",
  ".json": "application/json",
  ".steps": "text/plain; charset=utf-8",
};

const HEADERS = {
  "cache-control": "no-store",
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
};

export interface PageServer {
  /** `http://127.0.0.1:41234/?live` */
  readonly address: string;
  /** Sends data to all pages that are open, and to those that open later. */
  send(data: unknown): void;
  close(): void;
}

/**
 * Serves the files of a folder, with `a.js.br` in the place of `a.js`, and the installed Z3. Port 0 means a free one.
 *
 * @param others further files on the disk, by their paths in the address
 */
export async function servePage(
  folder: string,
  port = 0,
  others: ReadonlyMap<string, string> = new Map(),
): Promise<PageServer> {
  let files = filesIn(folder);
  const find = (path: string) => files.get(`${path}.br`) ?? files.get(path);
  const pages = new Set<ServerResponse>();
  let latest = "";
  const server = createServer((request, response) => {
    const path = request.url?.split("?")[0]?.replace(/\/$/, "/index.html") ?? "";
    if (!OWN_HOST.test(request.headers.host ?? "")) {
      refuse(response, 421, "Everystep answers only requests for localhost or 127.0.0.1.");
    } else if (request.method !== "GET" && request.method !== "HEAD") {
      refuse(response.setHeader("allow", "GET, HEAD"), 405, "Everystep answers only GET and HEAD.");
    } else if (path === LIVE) {
      response.writeHead(200, { ...HEADERS, "content-type": "text/event-stream" }).write(latest);
      if (request.method === "HEAD") response.end();
      else pages.add(response);
      response.on("close", () => pages.delete(response));
    } else if (find(`${path}/index.html`) !== undefined) {
      response.writeHead(302, { ...HEADERS, location: `${path}/` }).end();
    } else {
      // A new build removes files, and adds others.
      if (find(path) === undefined) files = attempt(() => filesIn(folder)) ?? files;
      const file = find(path) ?? others.get(path);
      const content = attempt(() => (file === undefined ? z3Files().get(path.slice(1))?.() : contentOf(file)));
      const type = TYPES[extname(path)] ?? "application/octet-stream";
      if (content === undefined) refuse(response, 404, "There is no such file.");
      else response.writeHead(200, { ...HEADERS, "content-type": type, "content-length": content.length }).end(content);
    }
  });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, HOST, resolve);
  });
  return {
    address: `http://${HOST}:${(server.address() as AddressInfo).port}/?live`,
    send: (data) => {
      // JSON has no line breaks, which would end the event.
      latest = `data: ${JSON.stringify(data)}\n\n`;
      for (const page of pages) page.write(latest);
    },
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}

/** Not every browser accepts Brotli without TLS. */
function contentOf(file: string): Buffer {
  return file.endsWith(".br") ? brotliDecompressSync(readFileSync(file)) : readFileSync(file);
}

function refuse(response: ServerResponse<IncomingMessage>, status: number, reason: string): void {
  response.writeHead(status, { ...HEADERS, "content-type": "text/plain; charset=utf-8" }).end(`${reason}\n`);
}

/** Maps the path of each file in the address to its path on the disk. */
export function filesIn(folder: string): ReadonlyMap<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return new Map(names.map((name) => [`/${name.replaceAll(sep, "/")}`, join(folder, name)]));
}
