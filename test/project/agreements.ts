import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { filesIn } from "../../scripts/stages.mjs";
import type { Model } from "../../src/steps/model.js";
import { root } from "../support/command.js";
import { textOf } from "../support/models.js";

/*
 * Digests of the results on which both engines have agreed. A digest covers the results, the texts of the spec, and all
 * code on which a result of the reference interpreter can depend. So the results of the compiled engine have a stored
 * digest only if the interpreter would return them again. An outdated digest matches nothing, and only costs time.
 */

const FILE = "test/project/agreements.json";

/** Folders of src/ that play no part if the reference interpreter checks a `.steps` spec. */
const UNRELATED = [
  ...["cli", "conformance", "lab", "mutate", "node", "pictures", "prove", "steps/service", "tla"],
  ...["typed/compiler", "search/archive", "search/caches", "search/cluster", "search/packed", "search/visited"],
  // The grammar stands for the parser.
  "steps/syntax/generated",
];

const isUnrelated = (path: string): boolean => UNRELATED.some((folder) => path.startsWith(`src/${folder}/`));
const digestOf = (text: string): string => createHash("sha1").update(text).digest("hex");

const sources = filesIn("src").filter((path) => path.endsWith(".ts") && !isUnrelated(path));
const inputs = [...sources, "grammar/everystep.ohm", "test/project/corpus.test.ts"];
const code = digestOf(JSON.stringify([inputs.map(textOf), JSON.parse(textOf("package.json")).dependencies]));

/** By the names of a file and a model. */
export const agreements: Readonly<Record<string, string>> = JSON.parse(textOf(FILE));

export function agreementOf({ source, tree }: Model, results: readonly object[]): string {
  const whole = { depth: null, maxArrayLength: null, maxStringLength: null, sorted: true, getters: true };
  return digestOf(inspect([code, source.text, tree.files, results], whole));
}

export function storeAgreements(digests: Readonly<Record<string, string | undefined>>): void {
  writeFileSync(join(root, FILE), `${JSON.stringify(digests, null, 2)}\n`);
}
