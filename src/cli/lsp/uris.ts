/*
 * Gives each file one URI, because editors write them differently. For example, `file:///C:/a.steps` and
 * `file:///c:/a.steps` both become `file:///c%3A/a.steps`.
 */
import { resolve } from "node:path";
import { URI } from "vscode-uri";
import { attempt } from "../../node/attempt.js";

/** `!'()*`, which vscode-uri encodes. `resolveUri` of the language service does not, and both have to agree. */
const ENCODED_MARKS = /%2[1789A]/g;

export function uriOf(path: string): string {
  return URI.file(resolve(path)).toString().replace(ENCODED_MARKS, decodeURIComponent);
}

/** Returns the one form of a URI. That of a document without a file stays as it is. */
export function normalizeUri(uri: string): string {
  const path = pathOf(uri);
  return path === undefined ? uri : uriOf(path);
}

/** Returns the path of a document; undefined if it has no file. A query or a fragment names another document. */
export function pathOf(uri: string): string | undefined {
  if (!/^file:[^?#]*$/i.test(uri) || /%2F/i.test(uri)) return undefined;
  // RFC 8089: `localhost` is this machine, and the server of a share may follow four or five slashes.
  const usual = uri.replace(/^file:\/\/localhost\//i, "file:///").replace(/^file:\/{4,5}(?![a-z](:|%3A))/i, "file://");
  const parsed = attempt(() => URI.parse(usual));
  // Only Windows has paths for the files of other machines.
  return parsed?.authority && process.platform !== "win32" ? undefined : parsed && resolve(parsed.fsPath);
}
