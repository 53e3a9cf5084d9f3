import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../support/command.js";

/*
 * Under `--watch`, one thread runs a command many times, and each result has to be that of a new process. This lists
 * the variables of modules by the reason why they carry nothing over. A weak collection forgets with its keys.
 */

const AUDITED = {
  "`onNewCommand` resets it": [
    "cli/check texts",
    "cli/progress printed",
    "cli/terminal hasOutput",
    "node/data-files written",
  ],
  "each command sets it before it is read": [
    "base/advised-command keptOptions",
    "cli/supervisor/repeat startSeconds",
    "cli/supervisor/repeat watched",
    "cli/supervisor/optimiser earlyTimer",
    "node/watch/inputs observer",
    "report/values current",
  ],
  "only a thread that reports for a terminated one sets it, and that thread does not stay": [
    "cli/supervisor/supervision versions",
    "cli/supervisor/supervisor-messages hasReported",
    "node/data-files isRepeating",
  ],
  "`check` and `test` do not set it": [
    "cli/read-spec openTexts",
    "prove/table/hint known",
    "search/packed/worker/memory-map defaultSizes",
  ],
  "a call restores it, also if it throws": [
    "base/memory-observer observer",
    "prove/tla/translate/draft draft",
    "steps/syntax/grammar declared",
    "steps/syntax/grammar depth",
    "steps/syntax/grammar hasAliases",
    "steps/syntax/grammar returnRule",
    "steps/syntax/long-texts shrinking",
    "tla/evaluate/symmetry/eager-loops unneeded",
    "typed/interpreter/semantics/successors blockingFaults",
    "typed/interpreter/semantics/work limit",
    "wasm/size-limits thriftyTasks",
  ],
  "a counter: only differences and distinct values matter": [
    "prove/encode/values unlisted",
    "prove/terms/term created",
    "prove/work spent",
    "tla/values/permute permutations",
    "typed/interpreter/semantics/work work",
  ],
  "scratch space: it is written before it is read": [
    "tla/library/bags draft",
    "tla/library/sequences buffer",
    "tla/library/tlc buffer",
    "tla/library/tlc draft",
    "tla/values/order clashLeft",
    "tla/values/order clashRight",
    "tla/values/permute buffers",
    "wasm/bytes pool",
    "wasm/bytes used",
  ],
  "a cache whose key has all that its value depends on": [
    "base/words patterns",
    "engine/abi/value-tree smallNumbers",
    "prove/problem knownSizes",
    "search/visited/kernel kernels",
    "steps/modules/load recentTrees",
    "tla/lower/terms/nodes literals",
    "tla/modules/unknown-names exportsOf",
    "tla/pluscal/algorithm latest",
  ],
  "it is made once, and depends on no spec": [
    "node/watch/command-state resets",
    "base/limits knownStackRoom",
    "engine/abi/hosted factories",
    "node/heap-watch collect",
    "node/z3 loaded",
    "report/loop-fairness byNumbers",
    "steps/syntax/build/tree semantics",
    "steps/syntax/recovery/choose-repairs parsed",
    "steps/syntax/tokens unicodeLexemes",
  ],
  "the proofs of one `test` already share it": ["node/prove-in-thread idle"],
};

/** A `let`, or a constant in lower case that starts as an empty collection or a new object. */
const VARIABLE =
  /^(?:export )?(?:let (\w+)|const ([a-z]\w*)(?:: (?!readonly).+)? = (?:\[\]|\{\}|new (?!Weak)[\w.]+(?:<.*>)?\(\));$)/gm;

it("each variable of a module is audited for --watch", () => {
  const paths = globSync("**/*.ts", { cwd: join(root, "src") });
  const found = paths.flatMap((path) => {
    const matches = [...readFileSync(join(root, "src", path), "utf8").matchAll(VARIABLE)];
    return matches.map(
      ([, variable, constant]) => `${path.slice(0, -3).replaceAll("\\", "/")} ${variable ?? constant}`,
    );
  });
  expect(found.sort()).toEqual(Object.values(AUDITED).flat().sort());
});
