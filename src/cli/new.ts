import { existsSync } from "node:fs";
import { sanitize } from "../core/report/printable-text.js";
import { compile } from "../index.js";
import { fileExists, invalidName } from "../node/errors.js";
import { writeOutput } from "../node/files.js";
import { type ExitStatus, status } from "./exit-status.js";
import { writeOut } from "./terminal.js";

/** Runs `everystep new NAME`: writes NAME.steps, a first spec with explanations. */
export function runNew(name: string): ExitStatus {
  const plain = name.replace(/\.steps$/, "");
  const text = firstSpec(plain);
  const isValid = /^[A-Za-z][A-Za-z0-9_]*$/.test(plain) && plain.length <= 100;
  if (!isValid || compile(text, { name: plain }).model === undefined) throw invalidName(name);
  const path = `${plain}.steps`;
  if (existsSync(path)) throw fileExists(path);
  writeOutput(path, text);
  writeOut(`Wrote ${sanitize(path)}. Check it with: everystep check ${sanitize(path)}\n`);
  return status.done;
}

/** Returns the text of a first spec. It holds, has no findings, and contains every kind of declaration. */
function firstSpec(name: string): string {
  return `/// Workers share one lock. (Describe your algorithm here, and name its source.)
spec ${name}

// A constant has a default; a model below, or \`--const N=3\`, gives it another value.
const N = 2
type Worker = 1..N

// The state: variables with their types and initial values.
var locked: bool = false

// A step of a process runs from its label to the next label that it reaches. No other process takes a step in
// between. Everystep tries every order of the steps.
process W(i in Worker) {
  idle:     either { skip } or { goto done }  // a worker may stay outside for ever
  enter:    when not locked                   // the step is enabled only if this is true
            locked := true
  critical: skip
  leave:    locked := false
            goto idle
}

// This must be true in every reachable state.
invariant Exclusion: forall i, j in Worker: i != j => not (W(i) at critical and W(j) at critical)

// This must be true in some reachable state. A lock that lets no worker in would satisfy the invariant, too.
reachable Enters: exists i in Worker: W(i) at critical

// A model chooses the constants of a check. With empty braces, it checks that every claim holds.
// If a claim should fail, name it: \`model broken { fails Exclusion }\`. \`everystep test\` runs all models.
model two with N = 2 { }
model four with N = 4 { }

// Now break it: put a label \`take:\` before \`locked := true\`, so that looking at the lock and taking it are two
// steps. Check it again: the report shows a shortest trace to a state in which Exclusion is false.
`;
}
