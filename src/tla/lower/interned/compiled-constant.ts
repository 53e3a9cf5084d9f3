import { isStackOverflow } from "../../../core/base/limits.js";
import { OutOfWork, withinUnits } from "../../../core/base/meter.js";
import { present } from "../../../core/base/present.js";
import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import { importEvaluate } from "../../../speed/abi/hosted.js";
import { layoutOf } from "../../../speed/compiler/layout/state-layout.js";
import { CELLS_END } from "../../../speed/search/runtime/barrier.js";
import { createMemory, Instance } from "../../../speed/search/runtime/instance.js";
import { Module } from "../../../speed/wasm/module-builder.js";
import { UNASKED_WARNING } from "../../evaluate/calls/arguments.js";
import { value } from "../../evaluate/compile.js";
import { Frame as Cells, type Context, withoutError } from "../../evaluate/context.js";
import type { Term } from "../../evaluate/index.js";
import { OutOfCredit } from "../../values/heap.js";
import type { Value } from "../../values/index.js";
import { EMPTY_MODEL } from "../code.js";
import { contextOf } from "../expand.js";
import { Keys } from "../expressions/keys.js";
import { composes, enabled } from "./actions.js";
import { nodesIn } from "./answers.js";
import { decode } from "./constants.js";
import { Frame, type KeptTerm, Unit } from "./frame.js";
import { halt, wideModules } from "./runtime/nodes.js";
import { choice, declare, inTurn, named } from "./runtime/words.js";

/* Computes one constant with interned code, in a module and a heap of its own. */

/** The most work of the evaluator: for the cheap parts of the constant, and for one result that it tests. */
const UNITS = { parts: 1 << 22, test: 1 << 14 };
/** The number of kept results that are tested for each part. */
const TESTED = 3;
/** The most bytes of the code's values, and their most share of the evaluator's room, which needs more for them. */
const ROOM = { bytes: 1 << 27, share: 1 / 4 };

/** Returns undefined if the constant has no code, if that fails, or if the evaluator disagrees about a part. */
export function compiledConstant(term: Term, outer: Context): Value | undefined {
  const context = { ...outer, memo: undefined, frame: new Cells(), depth: 0 };
  const { writer } = context.run.heap;
  const { credit } = writer;
  // The evaluation in progress must not start again for what this builds.
  context.run.heap.forbidRestart();
  try {
    return compute(term, context);
  } catch (error) {
    const isOfCode = error instanceof WebAssembly.RuntimeError || error instanceof RangeError || isStackOverflow(error);
    if (isOfCode || asUnsupported(error) !== undefined) return undefined;
    throw error;
  } finally {
    writer.credit = credit;
  }
}

function compute(term: Term, context: Context): Value | undefined {
  const { heap } = context.run;
  const kept: KeptTerm[] = [];
  const { code, end, hosted } = withinUnits(UNITS.parts, () => write(term, context, (each) => kept.push(each)));
  const memory = createMemory({ end, hasHeap: true });
  const instance = new Instance(code, memory, { hosted });
  let word = 0;
  instance.withHeapRoom(Math.min(ROOM.bytes, ROOM.share * (heap.capacity - heap.bytes)), () => {
    word = instance.call("constant") >>> 0;
  });
  if (word === 0) return undefined;
  const [tokens, nodes, known] = [[...heap.ranks.keys()], nodesIn(memory), new Map<number, Value>()];
  const decoded = (each: number): Value => decode(heap, tokens, nodes, each, known);
  const { words } = instance.views;
  return kept.every((each) => agrees(each, words, decoded, context)) ? decoded(word) : undefined;
}

function write(term: Term, context: Context, onKept: (kept: KeptTerm) => void) {
  const module = new Module();
  const evaluate = importEvaluate(module, { mayAsk: true });
  const unused = module.function({ parameters: [], results: [] });
  const model = { ...EMPTY_MODEL, ...NO_PARTS, source: context.run.spec.source };
  const program = { model, constants: [], members: [], labels: [] };
  const host = { emit: unused, fault: unused, verdict: unused, evaluate };
  const own = contextOf({ program, layout: layoutOf(program) }, { module, host, base: CELLS_END });
  wideModules.add(own);
  const keys = new Keys(context.run.analysis);
  const translation = { context, keys, constants: new Map(), isDrawn: false, poll() {}, enabled, composes, onKept };
  const unit = new Unit(translation, own);
  const { defined, define } = declare(own, 0, 1);
  const result = named(new Frame(unit, 0, undefined).value(term), (found) => choice(halt.value, 0, found));
  define(() => inTurn(unit.constants.loading, result));
  module.export("constant", defined);
  return { code: module.encode(), end: own.end, hosted: unit.questions.hosted };
}

const NO_PARTS = {
  variables: [],
  constants: [],
  actions: [],
  steppers: [],
  claims: [],
  constraints: [],
  done: undefined,
  bindings: 0,
};

/** The guard of a constant: the evaluator repeats some results that the code has kept, if they take little work. */
function agrees(kept: KeptTerm, memory: Int32Array, decoded: (word: number) => Value, context: Context): boolean {
  const { term, cells, address, entries } = kept;
  const { run } = context;
  const width = 1 + cells.length;
  const used = Array.from({ length: entries }, (_, at) => address / 4 + at * width).filter((at) => memory[at] !== 0);
  return used.slice(0, TESTED).every((entry) => {
    const valueAt = (at: number): Value => decoded(present(memory[entry + at]) >>> 0);
    // A name that the evaluation has not read may have no value.
    if (memory.subarray(entry, entry + width).includes(0)) return true;
    for (const [at, cell] of cells.entries()) cell.value = valueAt(1 + at);
    const isSame = (): boolean => withoutError(value(term, { ...context, frame: new Cells() })) === valueAt(0);
    run.unasked += 1;
    try {
      return unlessThrown([OutOfWork, OutOfCredit], () => withinUnits(UNITS.test, isSame)) ?? true;
    } catch (error) {
      if (error === UNASKED_WARNING) return false;
      throw error;
    } finally {
      run.unasked -= 1;
    }
  });
}
