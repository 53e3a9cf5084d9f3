const PROPOSAL =
  /(?:add `(type .*?)`|`(type .*?)` in (.*?))(?:, and replace `(.*?)` by `(\w+)` in (.*?))?(?=\.(?: |$)|, and (?:add )?`)/gi;
const PLACES = /lines? (\d+(?:(?:, | and | to )\d+)*)(?: of ([\w./-]+))?/g;

/** Makes the edits that the sentences of a report describe. The main file has the key "". */
export function obeySymmetry(advice: readonly string[], texts: Record<string, string>): Record<string, string> {
  const files = new Map(Object.entries(texts).map(([name, text]) => [name, text.split("\n")]));
  const change = (places: string, edit: (line: string) => string): void => {
    for (const [, numbers = "", file = ""] of places.matchAll(PLACES)) {
      const lines = files.get(file) ?? [];
      const all = numbers.split(/\D+/).map(Number);
      for (const number of all) lines[number - 1] = edit(lines[number - 1] ?? "");
      if (numbers.includes("to")) lines.fill("", all[0], all[1]);
    }
  };
  for (const proposal of advice.flatMap((sentence) => [...sentence.matchAll(PROPOSAL)])) {
    const [, added, written = "", declared = "", old = "", name = "", repeats = ""] = proposal;
    if (added !== undefined) files.get("")?.push(added);
    change(declared, () => written);
    change(repeats, (line) => line.replaceAll(old, name));
  }
  return Object.fromEntries([...files].map(([name, lines]) => [name, lines.join("\n")]));
}
