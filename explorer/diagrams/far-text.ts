/* The texts of a state graph from afar: fewer characters, so that their letters can be larger. */

/** `a, b = 0` or `P(1), P(2) at read` */
const LINE = /^(.*?) (?:=|at) (.*)$/;

/** Returns the first line of a state, and of the others only the values. */
export function briefState([first = "", ...others]: readonly string[]): readonly string[] {
  const values = others.flatMap((line) => {
    const [, names = "", value = line] = LINE.exec(line) ?? [];
    return names
      .replace(/\(.*?\)|\[.*?\]/g, "")
      .split(", ")
      .map(() => value.trim());
  });
  return [first, ...inTwoLines(values, ", ")];
}

/** Joins the parts into at most two lines of about equal length. */
export function inTwoLines(parts: readonly string[], separator: string): readonly string[] {
  const splits = parts.map((_, at) =>
    [parts.slice(0, at + 1), parts.slice(at + 1)].map((half) => half.join(separator)),
  );
  const widthOf = (lines: readonly string[]): number => Math.max(...lines.map(({ length }) => length));
  return splits.sort((one, other) => widthOf(one) - widthOf(other))[0]?.filter(Boolean) ?? [];
}
