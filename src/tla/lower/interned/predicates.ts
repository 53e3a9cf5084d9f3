import type { Term } from "../../evaluate/index.js";
import { conjunctsOf } from "./conjuncts.js";
import { events, isInImage, withoutHarmlessEvents } from "./events.js";
import type { Frame } from "./frame.js";
import { boolean, fail, truthOf } from "./runtime/nodes.js";
import { all, call, declare, differs, inTurn, later, named, not, type Word, when } from "./runtime/words.js";

/* Compiles claims and constraints. */

/** Definitions that use each other can have exponentially many. A longer invariant keeps results by its definitions. */
const MAX_CONJUNCTS = 256;

/** A costly conjunct keeps its results by the variables that it reads. So a step that changes others skips it. */
export function predicateOf(terms: readonly Term[], frame: Frame): Word {
  const truthOfWhole = (term: Term): Word => {
    const conjuncts = frame.isFixed(term) ? [term] : [...conjunctsOf(term, frame.context).take(MAX_CONJUNCTS)];
    if (conjuncts.length === 1 || conjuncts.length === MAX_CONJUNCTS) return frame.truth(term);
    const compile = (): Word => boolean(all(conjuncts.map((each) => truthOf(frame.meaning(each)))));
    return truthOf(frame.procedure(() => term, [], compile));
  };
  return inAllImages(all(terms.map(truthOfWhole)), frame);
}

/** Under a verified `SYMMETRY`, the code fails if an image of the state or step has another truth. */
export function inAllImages(truth: Word, { now, next, context }: Frame): Word {
  if (context.run.watch === undefined) return truth;
  return later((module) => {
    const { defined, define } = declare(module, 0, 1);
    define(() => boolean(truth));
    const addresses = [now, next].flatMap((frame) =>
      frame === undefined ? [] : context.run.spec.variables.map((_, at) => frame + 4 * at),
    );
    return named(events.value, (before) =>
      inTurn(
        truthOf(withoutHarmlessEvents(addresses, [], () => call(defined))),
        when(all([differs(events.value, before), not(isInImage.value)]), fail),
      ),
    );
  });
}
