import { fileURLToPath, pathToFileURL } from "node:url";
import { attempt } from "../../node/attempt.js";

/*
 * Editors write the URI of a file differently: `file:///c%3A/a.steps`, `file:///C:/a.steps`. Here each file has one
 * URI. Every part of its path is encoded, as by `resolveUri`, and its drive letter is in lower case.
 */

const IS_WINDOWS = process.platform === "win32";

export function uriOf(path: string, windows = IS_WINDOWS): string {
  const { host, pathname } = pathToFileURL(path, { windows });
  const plain = windows ? pathname.replace(/^\/[A-Z]:/, (drive) => drive.toLowerCase()) : pathname;
  const parts = plain.split("/").map((part) => encodeURIComponent(decodeURIComponent(part)));
  return `file://${host}${parts.join("/")}`;
}

/** Returns the one form of a URI. That of a document without a file stays as it is. */
export function normalizeUri(uri: string, windows = IS_WINDOWS): string {
  const path = pathOf(uri, windows);
  return path === undefined ? uri : uriOf(path, windows);
}

/** Returns the path of a document; undefined if it has no file. A query or a fragment names another document. */
export function pathOf(uri: string, windows = IS_WINDOWS): string | undefined {
  // RFC 8089, E.3.2: the server of a share may follow four or five slashes.
  const usual = windows ? uri.replace(/^file:\/{4,5}(?![a-z](:|%3A))/i, "file://") : uri;
  // The URI may have a host, or an encoded slash.
  return /^file:[^?#]*$/i.test(uri) ? attempt(() => fileURLToPath(usual, { windows })) : undefined;
}
