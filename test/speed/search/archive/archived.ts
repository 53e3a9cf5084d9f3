import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { languageOf } from "../../../../src/speed/language.js";
import type { PackedOptions } from "../../../../src/speed/search/packed/options.js";
import { checkWith } from "../../../support/check-with.js";
import { Shelf } from "../../../support/shelf.js";

/** Checks a model whose values are dropped after the batch `first`, and then after every `period` batches. */
export function checkArchived(
  model: Outline,
  [first, period]: readonly [number, number],
  packed: PackedOptions,
  options: CheckOptions,
) {
  const language = languageOf(model);
  return checkWith(language.engine, model, options, (engine, limits, claims, isReduced) => {
    let batches = -first;
    const archiveNow = (): boolean => ++batches >= 0 && batches % period === 0;
    const compiled = language.compile(engine.model, claims, { isReduced });
    const all = { ...limits, disk: new Shelf(), archiveNow, memory: 2 ** 26, ...packed, from: limits.from };
    return { search: new CompiledSearch(engine, compiled, all), engine: { name: "generated", refused: undefined } };
  });
}

/** A bag of records, texts, large and negative numbers, and a variable that the view hides although steps read it. */
export const POST = `CONSTANT P VARIABLES bag, got, last
  Perms == Permutations(P)
  Init == bag = <<>> /\\ got = [p \\in P |-> <<>>] /\\ last = "s"
  Send == \\E p, q \\in P : LET m == [from |-> p, to |-> q, n |-> Len(got[p]) - 2000000000] IN
    /\\ p # q /\\ m \\notin DOMAIN bag /\\ bag' = bag @@ (m :> 1) /\\ last' = last \\o "s" /\\ UNCHANGED got
  Take == \\E m \\in DOMAIN bag :
    /\\ bag[m] > 0 /\\ last # "tss" /\\ bag' = [bag EXCEPT ![m] = -1] /\\ last' = "t"
    /\\ got' = [got EXCEPT ![m.to] = Append(@, m.from)]
  Next == Send \\/ Take
  Seen == <<bag, got>>
  Few == Cardinality(DOMAIN bag) < 4
  Calm == last' # "ssss"
  Short == \\A p \\in P : Len(got[p]) < 2
  Slow == [][last = "t" => last' # "t"]_last`;

export const POST_CONFIG = "CONSTANT P = {a, b, c} CONSTRAINT Few INVARIANT Short PROPERTY Slow";

export const WORDS = `spec Words
var word: seq of int = []
var seen: set of int = {}
action Add(n in 1..3) { when len(word) < 5  word := word ++ [n * 1000]  seen := seen union {n + len(word)} }
action Drop { when len(word) > 2  word := tail(word)  seen := {} }
invariant Varied: size(seen) < 5
`;
