/** Returns the first free name of `stem`, `stem2`, `stem3` and so on, and adds it to `taken`. */
export function takeName(stem: string, taken: Set<string>): string {
  let name = stem;
  for (let number = 2; taken.has(name); number++) name = `${stem}${number}`;
  taken.add(name);
  return name;
}
