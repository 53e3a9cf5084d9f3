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
    "core/base/advised-command keptOptions",
    "cli/supervisor/repeat startSeconds",
    "cli/supervisor/repeat watched",
    "cli/supervisor/optimiser earlyTimer",
    "node/watch/inputs observer",
    "core/report/values current",
  ],
  "only a thread that reports for a terminated one sets it, and that thread does not stay": [
    "cli/supervisor/supervision versions",
    "cli/supervisor/supervisor-messages hasReported",
    "node/data-files isRepeating",
  ],
  "`check` and `test` do not set it": [
    "cli/read-spec openTexts",
    "tools/prove/table/hint known",
    "speed/search/packed/worker/memory-map defaultSizes",
  ],
  "a call restores it, also if it throws": [
    "core/base/memory-observer observer",
    "tools/prove/tla/translate/draft draft",
    "core/language/syntax/grammar declared",
    "core/language/syntax/grammar depth",
    "core/language/syntax/grammar hasAliases",
    "core/language/syntax/grammar returnRule",
    "core/language/syntax/long-texts shrinking",
    "tla/evaluate/symmetry/eager-loops unneeded",
    "core/interpreter/semantics/successors blockingFaults",
    "core/interpreter/semantics/work limit",
    "speed/wasm/size-limits thriftyTasks",
  ],
  "a counter: only differences and distinct values matter": [
    "tools/prove/encode/values unlisted",
    "tools/prove/terms/term created",
    "tools/prove/work spent",
    "tla/values/permute permutations",
    "core/interpreter/semantics/work work",
  ],
  "scratch space: it is written before it is read": [
    "tla/library/bags draft",
    "tla/library/sequences buffer",
    "tla/library/tlc buffer",
    "tla/library/tlc draft",
    "tla/values/order clashLeft",
    "tla/values/order clashRight",
    "tla/values/permute buffers",
    "speed/wasm/bytes pool",
    "speed/wasm/bytes used",
  ],
  "a cache whose key has all that its value depends on": [
    "core/base/words patterns",
    "speed/abi/value-tree smallNumbers",
    "tools/prove/problem knownSizes",
    "speed/search/visited/kernel kernels",
    "core/language/modules/load recentTrees",
    "tla/lower/terms/nodes literals",
    "tla/modules/unknown-names exportsOf",
    "tla/pluscal/algorithm latest",
  ],
  "it is made once, and depends on no spec": [
    "node/watch/command-state resets",
    "core/base/limits knownStackRoom",
    "speed/abi/hosted factories",
    "node/heap-watch collect",
    "node/z3 loaded",
    "check/report/loop-fairness byNumbers",
    "core/language/syntax/build/tree semantics",
    "core/language/syntax/recovery/choose-repairs parsed",
    "core/language/syntax/tokens unicodeLexemes",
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
