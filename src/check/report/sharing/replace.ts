/** A string of TLA+ or JSON. */
export const LITERAL = /"(?:[^"\\\n]|\\.)*"/g;

/** Returns a copy of plain data. `replace` returns the new value of a part, or undefined to go into that part. */
export function mapData<Data>(data: Data, replace: (value: unknown, key: string) => unknown): Data {
  const visit = (value: unknown, key: string): unknown => {
    const replaced = replace(value, key);
    if (replaced !== undefined) return replaced;
    if (Array.isArray(value)) return value.map((item) => visit(item, ""));
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, visit(member, name)]));
  };
  return visit(data, "") as Data;
}

/**
 * Returns a function that replaces paths in a text, but none in the middle of another path. It also finds them as a
 * string of TLA+ or JSON spells them.
 */
export function pathReplacer(paths: ReadonlyMap<string, string>): (text: string) => string {
  if (paths.size === 0) return (text) => text;
  const spellings = [
    (path: string) => path.replaceAll("\\", "\\\\"),
    (path: string) => path.replaceAll("/", "\\/"),
    (path: string) => path,
  ];
  const all = new Map(spellings.flatMap((spell) => [...paths].map(([from, to]) => [spell(from), spell(to)] as const)));
  const longestFirst = [...all].sort(([one], [other]) => other.length - one.length);
  // A path that loses its last name must end there: `/a/log` is not the folder of `/a/logs/x`.
  const choices = longestFirst.map(([from, to]) => RegExp.escape(from) + (/[\\/]/.test(to) ? "" : "(?![\\w-])"));
  const pattern = new RegExp(`(?<![\\w./\\\\-])(?:${choices.join("|")})`, "g");
  return (text) => text.replace(pattern, (path) => all.get(path) ?? path);
}
