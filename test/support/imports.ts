import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** A spec in a folder of its own. It imports a file from another folder, and that file imports a third. */
export const VOTING = {
  "specs/vote.steps": `spec Vote
import "../lib/quorums.steps" as Q
var voted: set of Q.Node = {}
action Cast(n in Q.Node) {
  Q.Require(n not in voted)
  voted := voted union {n}
}
invariant Open: not Q.isQuorum(voted)
model five with Q.N = 5 { fails Open in 3 steps }
`,
  "lib/quorums.steps": `spec Quorums
import "base/counting.steps"
const N = 3
assume N > 0
type Node = 1..N
/// More than half of the nodes.
def isQuorum(nodes) = twice(size(nodes)) > N
def Require(condition: bool) { when condition }
`,
  "lib/base/counting.steps": `spec Counting
def twice(n) = 2 * n
`,
} as const;

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}
