import { present } from "../../../core/base/present.js";
import { type EmitTarget, FAULT, type RecordingCells } from "../../../speed/abi/abi.js";
import type { ModuleContext } from "../../../speed/compiler/context/module-context.js";
import { writeTruth } from "../../../speed/compiler/invariants.js";
import { entry, stepLogSizes, TRUTHS_PER_WORD } from "../../../speed/search/packed/step-log.js";
import type { Callee, Local } from "../../../speed/wasm/function-builder.js";
import type { LoweredCode } from "../code.js";
import {
  assign,
  bitOr,
  call,
  choice,
  declare,
  differs,
  drop,
  either,
  exit,
  inTurn,
  lessUnsigned,
  load,
  minus,
  named,
  not,
  plus,
  register,
  SKIP,
  same,
  shiftLeft,
  shiftRight,
  store,
  type Word,
  when,
  write,
} from "../interned/runtime/words.js";
import { LoweredAtoms } from "./atoms.js";
import { Labels, unpacking } from "./labels.js";

/*
 * Lets the code of a search write the entries of the step log (speed/search/packed/worker/step-recorder.ts). They have
 * all that the graph of temporal claims needs of an expanded state, so no state is expanded again.
 */

/** The addresses of the packed state that is being expanded, and of the end of its entry so far. */
const source = register();
const end = register();

export class Recording {
  readonly context: ModuleContext;
  readonly cells: RecordingCells;
  readonly #atoms: LoweredAtoms;
  readonly #recorded: readonly number[];
  readonly #labels: Labels;
  readonly #truths = new Map<number, Callee>();

  /** @param recorded see `EmitTarget` */
  constructor(lowered: LoweredCode, target: EmitTarget, recorded: readonly number[]) {
    const signature = { parameters: ["i32", "i32"], results: ["i32"] } as const;
    const [emit, add] = [target.module.function(signature), target.module.function(signature)];
    const context = lowered.contextOf({ ...target, host: { ...target.host, emit } });
    const room = Math.max(stepLogSizes.worker, 4 * (context.layout.packed + 1));
    const [next, limit, start] = [context.allocate(4), context.allocate(4), context.allocate(room)];
    this.context = context;
    this.cells = { next, limit, start, end: start + stepLogSizes.worker };
    this.#atoms = LoweredAtoms.of(lowered);
    this.#recorded = recorded;
    this.#labels = new Labels(this.#atoms, lowered.machine.instances.length, context);
    this.#labels.list.writeAdd(add.code);
    const { parameters } = emit.code;
    write(
      { code: emit.code, context },
      inTurn(when(this.#isOn, drop(call(add, ...parameters))), call(target.host.emit, ...parameters)),
    );
  }

  get #isOn(): Word {
    return load(this.cells.limit);
  }

  /** Returns an `ExpandHooks.beforeEmit` that labels the step, and then calls that of the search. */
  beforeEmit(ofSearch: (transition: number) => Callee | undefined) {
    const known = new Map<string, Callee>();
    return (transition: number, instance: number): Callee => {
      const [label, check] = [this.#labels.of(instance), ofSearch(transition)];
      return known.getOrInsertComputed(`${label.index} ${check?.index}`, () => {
        const { defined, define } = declare(this.context, 1, 0);
        define((frame) => inTurn(when(this.#isOn, call(label, frame)), check ? call(check, frame) : SKIP));
        return defined;
      });
    };
  }

  /** Returns a function like `expand` that also writes the entry. */
  writeExpand(expand: Callee): Callee {
    const { context, cells } = this;
    const truthWords = Math.ceil(this.#recorded.length / TRUTHS_PER_WORD);
    const header = 4 * (entry.truths + truthWords);
    const listed = this.#labels.list.writeExpand(this.#labels.withGuards(expand), this.#writeBranch());
    const put = (index: number, word: Word): Word => store(load(cells.next), word, 4 * index);
    const truthsIn = (word: number): Word =>
      this.#recorded
        .slice(word * TRUTHS_PER_WORD, (word + 1) * TRUTHS_PER_WORD)
        .reduce<Word>((sum, atom, at) => bitOr(sum, shiftLeft(this.#truthAfterSteps(atom), 2 * at)), 0);
    const record = (state: Local): Word =>
      inTurn(
        source.set(state),
        put(entry.state, state),
        put(entry.branches, 0),
        end.set(plus(load(cells.next), header)),
        call(listed, state),
        when(not(this.#isOn), exit()),
        ...Array.from({ length: truthWords }, (_, word) => put(entry.truths + word, truthsIn(word))),
        put(entry.size, shiftRight(minus(end.value, load(cells.next)), 2)),
        store(cells.next, end.value),
      );
    const { defined, define } = declare(context, 1, 0);
    define((state) =>
      inTurn(this.#requireRoom(load(cells.next), header), either(this.#isOn, record(state), call(expand, state))));
    this.#exportTruths();
    return defined;
  }

  #requireRoom(from: Word, bytes: number): Word {
    return when(lessUnsigned(load(this.cells.limit), plus(from, bytes)), store(this.cells.limit, 0));
  }

  /** Writes the `emit` that adds a branch to the entry. */
  #writeBranch(): Callee {
    const { packed } = this.context.layout;
    const { defined, define } = declare(this.context, 2, 1);
    const append = (word: Word): Word => inTurn(store(end.value, word), end.set(plus(end.value, 4)));
    const changesFrom = (target: Local, first: number): Word =>
      named(end.value, (address) =>
        named(0, (mask) => {
          const compare = (_: unknown, bit: number): Word => {
            const word = load(target, 4 * (first + bit));
            return when(
              differs(word, load(source.value, 4 * (first + bit))),
              append(word),
              assign(mask, bitOr(mask, 1 << bit)),
            );
          };
          return inTurn(
            append(0),
            ...Array.from({ length: Math.min(32, packed - first) }, compare),
            store(address, mask),
          );
        }),
      );
    const masks = Math.ceil(packed / 32);
    const count = plus(load(this.cells.next), 4 * entry.branches);
    define((target) =>
      inTurn(
        this.#requireRoom(end.value, 4 * (1 + masks + packed)),
        when(not(this.#isOn), exit(1)),
        append(load(this.#labels.list.actor)),
        ...Array.from({ length: masks }, (_, at) => changesFrom(target, 32 * at)),
        store(count, plus(load(count), 1)),
        0,
      ));
    return defined;
  }

  /** An `ENABLED` of disjuncts of `Next` follows from the labels. */
  #truthAfterSteps(atom: number): Word {
    const action = this.#atoms.enablings.get(atom);
    if (action !== undefined) return choice(load(this.#labels.list.hasFailed), FAULT, this.#labels.isTaken(action));
    return named(call(this.#truthOf(atom)), (truth) => choice(lessUnsigned(truth, FAULT), truth, FAULT));
  }

  #truthOf(atom: number): Callee {
    const { context } = this;
    const evaluation = { context, frame: context.frames.at(0), counting: undefined };
    return this.#truths.getOrInsertComputed(atom, () => writeTruth(present(this.#atoms.ofStates[atom]), evaluation));
  }

  /** The graph asks for the truths in the states that are not expanded. It needs none of assumed fairness there. */
  #exportTruths(): void {
    const { defined, define } = declare(this.context, 3, 1);
    const needed = this.#recorded.filter((atom) => !this.#atoms.all[atom]?.isOfAssumedGroup);
    define((wanted, state) =>
      inTurn(
        unpacking(state),
        ...needed.map((atom) => when(same(wanted, atom), exit(call(this.#truthOf(atom))))),
        FAULT,
      ));
    this.context.module.export("recordedTruth", defined);
  }
}
