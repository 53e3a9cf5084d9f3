/*
 * The rules for paths that one file names, for all hosts. A path has `/` between its parts, and is relative to the
 * folder of the file that names it.
 */

/** Removes `.`, empty parts, and each `..` with the folder before it. */
export function normalizePath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "." && part !== "") parts.push(part);
  }
  return (path.startsWith("/") ? "/" : "") + parts.join("/");
}

/** True for `/a`, `\a`, `C:/a` and `https://a`. Readers refuse such paths. */
export function isAbsolutePath(path: string): boolean {
  return /^([/\\]|[A-Za-z][\w+.-]*:)/.test(path);
}

/**
 * Returns the path of the file that the file `from` names as `path`. It is relative to whatever `from` is relative to.
 * `from` may also be a URI or a path of Windows.
 */
export function resolvePath(from: string, path: string): string {
  if (isAbsolutePath(path)) return path;
  const [origin = ""] = /^[A-Za-z][\w+.-]*:\/\/[^/]*|^\\(?=\\)/.exec(from) ?? [];
  const folder = from
    .slice(origin.length)
    .replaceAll("\\", "/")
    .replace(/[^/]*$/, "");
  return origin.replace("\\", "/") + normalizePath(folder + path);
}

/** Returns how the file `from` names the file `to`. Both are normalized, and relative to the same folder. */
export function relativePath(from: string, to: string): string {
  const [folders, parts] = [from.split("/").slice(0, -1), to.split("/")];
  let shared = 0;
  while (shared < folders.length && folders[shared] === parts[shared]) shared += 1;
  return [...folders.slice(shared).map(() => ".."), ...parts.slice(shared)].join("/");
}
