import { present } from "../../../core/base/present.js";
import type { Callee, Local } from "../../../speed/wasm/function-builder.js";
import type { Machine } from "../../engine/machine.js";
import { events, isInImage } from "./events.js";
import type { Frame } from "./frame.js";
import { KEY_WORDS } from "./keys.js";
import { remembered } from "./runtime/caches.js";
import { fail, halt, smallInteger } from "./runtime/nodes.js";
import {
  all,
  any,
  assign,
  call,
  count,
  declare,
  differs,
  drop,
  either,
  exit,
  inTurn,
  less,
  load,
  named,
  not,
  plus,
  rare,
  register,
  repeatWhile,
  SKIP,
  same,
  some,
  store,
  times,
  type Word,
  when,
  wordAt,
} from "./runtime/words.js";
import { groupSize, toImage, toLeastImage } from "./symmetry.js";

/*
 * A transition is a *suspect* in a state if one of its instances leaves an event (events.ts). The suspects then run
 * again, in the state and in each of its images. All must reach the same orbits, and no step may violate a claim.
 * Otherwise the code fails, and the evaluator decides.
 */

/** The most orbits that the suspects of one state may reach. */
const MAX_ORBITS = 1 << 10;
/** The binary logarithm of the images that are known to be done. */
const DONE_BITS = 8;

/** 1 plus the latest suspect, or 0. */
const lastSuspect = register();
/** Counts the states with suspects. */
const verified = register();
/** The permutation of the image, the orbits of the state itself, and how many of them the image has reached. */
const [current, listed, reached] = [register(), register(), register()];

export class StepImages {
  readonly #machine: Machine;
  readonly #frame: Frame;
  readonly #hasKeys: boolean;
  /** The address of a word for each transition. */
  readonly #suspects: number;
  readonly #instances: { readonly transition: number; readonly callee: Callee }[] = [];
  readonly #reach: ReturnType<typeof declare>;

  constructor(machine: Machine, frame: Frame, hasKeys: boolean) {
    this.#machine = machine;
    this.#frame = frame;
    this.#hasKeys = hasKeys;
    this.#suspects = frame.unit.module.allocate(4 * machine.transitions.length);
    this.#reach = declare(frame.unit.module, 0, 0);
  }

  /** Calls the function of an instance. */
  run(transition: number, callee: Callee): Word {
    this.#instances.push({ transition, callee });
    const suspect = rare(store(this.#suspects + 4 * transition, 1), lastSuspect.set(transition + 1));
    return named(events.value, (before) => inTurn(call(callee), when(differs(events.value, before), suspect)));
  }

  /** Ends a branch: with `emit`, unless the suspects are running again. */
  end(emit: Word): Word {
    return either(isInImage.value, rare(call(this.#reach.defined)), emit);
  }

  /** Follows all instances. It reports a failure for the latest suspect. */
  verification(): Word {
    const { unit, now } = this.#frame;
    const { module } = unit;
    if (unit.procedures.eventSites === 0) return SKIP;
    this.#reach.define(() => this.#reachOrbit());
    const { length } = this.#machine.spec.variables;
    const saved = module.allocate(4 * length);
    const runSuspects = this.#instances.map(({ transition, callee }) =>
      when(all([load(this.#suspects + 4 * transition), not(halt.value)]), call(callee)),
    );
    const compare = inTurn(reached.set(0), ...runSuspects, when(differs(reached.value, listed.value), fail), 1);
    const inputs = [smallInteger(verified.value), ...Array.from({ length }, (_, at) => load(now + 4 * at))];
    const failsUnder = (permutation: Local): Word =>
      inTurn(
        current.set(permutation),
        copy(saved, now, length),
        toImage(now, length, permutation),
        when(not(halt.value), drop(remembered(inputs, DONE_BITS, compare))),
        halt.value,
      );
    const { defined, define } = declare(module, 0, 0);
    define(() =>
      inTurn(
        halt.set(0),
        isInImage.set(1),
        verified.set(plus(verified.value, 1)),
        listed.set(0),
        copy(now, saved, length),
        drop(some(0, groupSize, failsUnder)),
        copy(saved, now, length),
        isInImage.set(0),
        count(0, this.#machine.transitions.length, (at) => store(wordAt(this.#suspects, at), 0)),
        when(halt.value, drop(call(module.host.fault, plus(lastSuspect.value, -1), 0))),
        lastSuspect.set(0),
      ));
    return when(lastSuspect.value, rare(call(defined)));
  }

  /** Lists the orbit of the successor, or in an image finds it in the list. A row has its words, and the last image. */
  #reachOrbit(): Word {
    const { spec, claims } = this.#machine;
    const frame = this.#frame;
    const next = present(frame.next);
    const words = this.#hasKeys ? KEY_WORDS : spec.variables.length + Math.min(1, spec.actionConstraints.length);
    const rows = frame.unit.module.allocate(4 * (words + 1) * (MAX_ORBITS + 1));
    const rowAt = (at: Word): Word => wordAt(rows, times(at, words + 1));
    const ofSteps = claims.flatMap(({ part, conjuncts }) => (part === "step" ? conjuncts : []));
    // The orbit is written after the last row, so the search ends there at the latest.
    return named(rowAt(listed.value), (own) =>
      named(rows, (row) => {
        const isOther = some(0, words, (at) => differs(load(wordAt(row, at)), load(wordAt(own, at))));
        const add = inTurn(
          when(any([current.value, not(less(listed.value, MAX_ORBITS))]), fail, exit()),
          listed.set(plus(listed.value, 1)),
          store(own, -1, 4 * words),
        );
        return inTurn(
          when(not(all(ofSteps.map(({ term }) => frame.truth(term)))), fail),
          copy(this.#hasKeys ? next - 4 * KEY_WORDS : next, own, words),
          this.#hasKeys ? SKIP : toLeastImage(own, words),
          repeatWhile(isOther, assign(row, plus(row, 4 * (words + 1)))),
          when(same(row, own), add),
          when(differs(load(row, 4 * words), current.value), reached.set(plus(reached.value, 1))),
          store(row, current.value, 4 * words),
        );
      }),
    );
  }
}

function copy(from: Word, to: Word, words: number): Word {
  return count(0, words, (at) => store(wordAt(to, at), load(wordAt(from, at))));
}
