import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../../support/command.js";

const PRELUDE = `spec Calls
type Node = symmetric 2
type Reply = Value(v: 0..3) | Lost
var g: 0..3 = 0
var seen: set of Node = {}
channel c of 0..3 max 1
def low = g < 3
def Set(var y) { y := 1 }
procedure work() { busy: skip }
procedure get(): 0..3 { load: return g }
procedure put(v: 0..3) { store: g := v }
procedure same(v: 0..3): 0..3 { echo: return v }
procedure pair(): (0..3, bool) { both: return (g, true) }
procedure node(): Node { choice: pick n in Node { return n } }
procedure reply(): Reply { answer: return Value(g) }
`;

/** Returns a spec whose process has this body. `↵` is a line break. */
export function specOf(body: string, declarations = ""): string {
  return `${PRELUDE}${declarations}\nprocess P {\n  var x: 0..3 = 0\n  ${body}\n}\n`.replaceAll("↵", "\n");
}

export function readCase(name: string): string {
  return readFileSync(join(root, "test/core/language/diagnostics/procedures", name), "utf8");
}

export function rowsOf(name: string): readonly string[] {
  return readCase(name)
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("//"));
}
