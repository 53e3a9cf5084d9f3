/* A string from a JSON file can have half of a surrogate pair, which UTF-8 cannot encode. It is stored as UTF-16. */

export function encodeLoneSurrogates(data: unknown): unknown {
  return mapLeaves(data, (leaf) =>
    typeof leaf === "string" && /\p{Cs}/u.test(leaf) ? Buffer.from(leaf, "utf16le") : leaf,
  );
}

export function decodeLoneSurrogates(data: unknown): unknown {
  return mapLeaves(data, (leaf) => (leaf instanceof Uint8Array ? Buffer.from(leaf).toString("utf16le") : leaf));
}

/** Copies only the arrays and objects in which a leaf changes. */
function mapLeaves(data: unknown, map: (leaf: unknown) => unknown): unknown {
  if (typeof data !== "object" || data === null || ArrayBuffer.isView(data)) return map(data);
  const old = Object.values(data);
  const values = old.map((each) => mapLeaves(each, map));
  if (values.every((each, at) => Object.is(each, old[at]))) return data;
  return Array.isArray(data) ? values : Object.fromEntries(Object.keys(data).map((key, at) => [key, values[at]]));
}
