import { expect, test } from "vitest";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { seeded } from "../../../support/mutations.js";
import { ReadyThreads } from "../../../support/threads.js";
import { byCompiled, byReference, difference, modelOf } from "./compare.js";
import { unusedRules } from "./grammar.js";
import { missing, wording } from "./rows.js";
import { type Disagreement, run } from "./run.js";
import { randomPiece } from "./spec.js";

/*
 * Compares the whole results of both engines on random specs, with and without `continue`, and with various settings of
 * the compiled engine. A spec with a difference is shrunk and printed with its seed. `npm run fuzz` does the same for a
 * given time, and continues after a difference.
 */

const SEED = Number(process.env.SEED ?? 20_261_122);
const MINUTES = process.env.MINUTES === undefined ? undefined : Number(process.env.MINUTES);
/** With the default seed, this many specs use every construct and have every kind of error. */
const DEFAULT_SPECS = 1000;
const SPECS = Number(process.env.SPECS ?? DEFAULT_SPECS);
const title = MINUTES === undefined ? `${SPECS} random specs` : `random specs for ${MINUTES} minutes`;

test(`${title} (seed ${SEED}) come out the same from both engines`, {
  timeout: 1_200_000 + 90_000 * (MINUTES ?? 0),
}, async () => {
  const report = await run({
    seed: SEED,
    mayContinue: MINUTES === undefined ? (specs) => specs < SPECS : forMinutes(MINUTES),
    threads: () => new ReadyThreads(),
    maxDisagreements: MINUTES === undefined ? 3 : 100,
    onDisagreement: (found) => console.log(describeDisagreement(found)),
  });
  console.log(wording(report));
  expect(report.disagreements.map(describeDisagreement)).toEqual([]);
  expect(report.invalid).toBeLessThan(0.03 * report.specs + 3);
  expect([...report.refused.keys()]).toEqual([]);
  const isDefault = process.env.SEED === undefined && report.specs >= DEFAULT_SPECS;
  if (isDefault || report.specs >= 2 * DEFAULT_SPECS) expect(missing(report)).toEqual({ unused: [], untold: [] });
});

test(`specs with bit operators (seed ${SEED}) come out the same from both engines`, async () => {
  let compared = 0;
  for (let seed = SEED; seed < SEED + SPECS / 10; seed++) {
    const spec = randomPiece(seeded(seed), true);
    const model = / ([&^]|<<|>>) /.test(spec.text) ? modelOf(spec) : undefined;
    if (model === undefined) continue;
    expect(difference(await byReference(model, true), await byCompiled(model, true)), spec.text).toBeUndefined();
    compared += 1;
  }
  expect(compared).toBeGreaterThan(SPECS / 25);
}, 600_000);

/** Rules without a meaning of their own, and refinement, which test/check/temporal/refinement.test.ts has. */
// imports.slow.test.ts splits random specs into two files. No search reads a `narration`, a `compare` or a `proved`.
const NOT_DRAWN =
  /^(Import|Narrat|Compar|qualified|Refines|Mapp|ProcessName|Primary_done$|string$|reserved$|far(Letter|Part)$|comment$)/;

/** test/tools/prove/progress/random.slow.test.ts draws `progress` blocks. */
const OF_PROOFS = /^(Expectation_proved|Every|Proved|NoDeadlock|Progress.*|LowerLevel)$/;

/** This word only sets the option `reduce`, which has random specs of its own. */
const OF_REDUCTION = /_reduced$/;

/** Rules that only look ahead, and so are in no tree. */
const LOOKAHEAD =
  /^(After|BarredSet|tupleEnd|NextHead|StatementStart|leadingWord|wordAfterType|undeclaredWord|ConditionStart|modelWord)/;

/** They use these to tell where a line ends. */
const OF_LINES = /^(dotsApart|lineEnd$|blank$|lastMark$|takenLast$)/;

/** Rules of the random specs in sequence-loops.slow.test.ts and crashes.slow.test.ts. */
const DRAWN_ELSEWHERE = /^(AtomType_open|Bracket_map|PatternParameter|Statement_crash|onCrash|BranchHead)$/;

/** Rules of the random specs in ../procedures/random/, which run in both engines too. */
const OF_PROCEDURES = /^([Pp]rocedure|Call_empty$|Statement_(var|result|return|exit|call)$|loopExit$|labelPathPart)/;

/** Likewise in ../linearizable/random/. `armWord` only looks ahead. */
const OF_OBJECTS = /^(Linearizable(Head)?|OperationArm|ArmPick|Becomes|Returns|Pending(Bound)?|armWord)$/;

/** ../memory/ tests these. */
const OF_MEMORY = /^([Mm]emory|ModelLine$|ListedLabel$|AtomicMark$|undeclaredAtomic$)/;

/** ../time/ tests these. */
const OF_TIME = /^((Label)?Deadline(Of)?|ChannelOption_delay)$/;

/** ../syntax/short-forms.gate.test.ts tests these forms. */
const SHORT_FORMS = /^(Tail_notAt|Postfix_suffix|(Says|Other)?Reason|ReasonCondition)$/;

/** No search reads a `run`. test/tools/stepping/runs.test.ts follows them. */
const OF_RUNS = /^([Rr]un|Repeat$|Lost(Key|Message)$|lineWord$|afterBlank$|symmetricValue$)/;

/** These become other forms before an engine sees them. ../language/ compares them with twins. */
const WRITTEN_OUT =
  /^(PartOf|Include|ModelBase|Variants_barred|Tail_is|IsWord|undeclaredIs|VariantPattern|Pattern_fields)$/;

/** test/features/endless/ladder/, test/cli/each/ and test/check/temporal/fair-loss.slow.test.ts test these. */
const OF_CHECKS = /^(ModelSet|Expectation_bounded|RungBound|dimensionWord|counterWord|ChannelOption_fair)$/;

test("random specs use every rule of the grammar", () => {
  const specs = Array.from({ length: 1000 }, (_, at) => randomPiece(seeded(SEED + at)));
  specs.push(...Array.from({ length: 50 }, (_, at) => randomPiece(seeded(SEED + at), true)));
  const excused = [
    NOT_DRAWN,
    OF_MEMORY,
    OF_TIME,
    OF_PROOFS,
    OF_REDUCTION,
    LOOKAHEAD,
    OF_LINES,
    DRAWN_ELSEWHERE,
    OF_PROCEDURES,
    OF_OBJECTS,
    SHORT_FORMS,
    OF_RUNS,
    WRITTEN_OUT,
    OF_CHECKS,
  ];
  expect(unusedRules(specs).filter((rule) => !excused.some((rules) => rules.test(rule)))).toEqual([]);
});

test("random specs are what the parser reads of their text", async () => {
  for (let at = 0; at < 12; at++) {
    const spec = randomPiece(seeded(SEED + at));
    const [put, read] = [modelOf(spec), compile(spec.text, { name: "random.steps" }).model];
    if (put === undefined || read === undefined) expect(put).toBe(read);
    else expect(difference(await byReference(put, true), await byReference(read, true))).toBeUndefined();
  }
});

/** Returns true for this many minutes, and prints the progress every minute. */
function forMinutes(minutes: number): (specs: number) => boolean {
  const start = performance.now();
  let printed = 0;
  return (specs) => {
    const passed = (performance.now() - start) / 60_000;
    if (Math.floor(passed) > printed) {
      printed = Math.floor(passed);
      console.log(`${printed} minutes: ${specs} specs`);
    }
    return passed < minutes;
  };
}

function describeDisagreement({ seed, text, mayContinue, settings, difference }: Disagreement): string {
  const how = `${mayContinue ? "going on" : "stopping"} after a violation, ${JSON.stringify(settings)}`;
  return `seed ${seed}, ${how}\n${text}\n${difference}\n`;
}
