import type { CompiledModel, EmitTarget, StateStorage } from "../../../src/speed/abi/abi.js";
import type { Code, Local } from "../../../src/speed/wasm/function-builder.js";
import { type Branch, type Graph, type Predicate, range, type Truth } from "./search-oracle.js";

/* Compiled code that reads a graph from tables. It is written in a millisecond, with states of any width. */

/** The node whose state has only zeros. The visited set and the caches treat that state specially. */
const ZERO_NODE = 6;
const NODE_BITS = 16;
const BITS_IN_WORD = [31, 0, 16, 15, 1, 30, 8, 7, 24, 23, 2, 29, 3, 28, 4, 27];

/** Words of the key under a view. */
const KEY_WORDS = 4;

/** Returns the word and the bit for each bit of a node. So many states differ only at one end of one word. */
function placesOf(words: number, hasView = false): (readonly [word: number, bit: number])[] {
  if (hasView) return [[words - 1, 31], ...placesOf(KEY_WORDS).slice(0, -1)];
  return range(NODE_BITS).map((at) => [(at + words - 1) % words, BITS_IN_WORD[Math.floor(at / words)] ?? 0]);
}

function storageOf({ hasView }: Graph, words: number): StateStorage {
  const layout = { words, packed: words, chunks: [], variables: [], node: [0, 0] } as const;
  const own = placesOf(words, hasView);
  const read = (state: Uint32Array, places: typeof own): number =>
    places.reduce((bits, [word, bit], at) => bits | ((((state[word] ?? 0) >>> bit) & 1) << at), 0);
  return {
    layout,
    firstLayout: () => layout,
    trees: () => [],
    values: (state) => [read(state, own) ^ ZERO_NODE],
    recoder({ packed }) {
      const saved = placesOf(packed, hasView);
      return (from, to) => {
        const bits = read(from, saved);
        for (const [at, [word, bit]] of own.entries()) to[word] = (to[word] ?? 0) | (((bits >> at) & 1) << bit);
      };
    },
  };
}

const codeOf = (truth: Truth): number => (typeof truth === "number" ? 2 + truth : Number(truth));

const tables = new WeakMap<Graph, Map<unknown, Uint8Array>>();

class TableCode {
  end: number;
  /** The address of the transition whose branch is being emitted. */
  readonly actor: number;
  readonly undecided: number;
  readonly excluded: number;
  readonly #frame: number;

  constructor(
    readonly graph: Graph,
    readonly words: number,
    readonly target: EmitTarget,
  ) {
    const claims = graph.invariants.length + graph.reachables.length + graph.stepInvariants.length;
    this.end = target.base;
    this.actor = this.store("actor", () => [0]);
    this.undecided = this.store("undecided", () => range(claims).fill(0x0101_0101));
    this.excluded = this.store("excluded", () => graph.constraints.flatMap(() => [0, -1]));
    this.#frame = this.end;
    this.end += 4 * words + 8;
  }

  /** Returns the address of a table, which is computed once for each graph and key. */
  store(key: unknown, compute: () => readonly number[]): number {
    const known = tables.get(this.graph) ?? new Map<unknown, Uint8Array>();
    const bytes = known.get(key) ?? new Uint8Array(Int32Array.from(compute()).buffer);
    tables.set(this.graph, known.set(key, bytes));
    this.target.module.data(this.end, bytes);
    this.end += bytes.length;
    return this.end - bytes.length;
  }

  nodeOf(code: Code, state: Local): Local {
    const node = code.local("i32");
    code.i32(ZERO_NODE);
    for (const [at, [word, bit]] of placesOf(this.words, this.graph.hasView).entries()) {
      code.get(state).memory("i32.load", 4 * word);
      code.i32(bit).op("i32.shr_u").i32(1).op("i32.and").i32(at).op("i32.shl", "i32.xor");
    }
    code.set(node);
    return node;
  }

  pushTruth(code: Code, node: Local, predicate: Predicate): Code {
    const truths = this.store(predicate, () => this.graph.branches.map((_, each) => codeOf(predicate(each))));
    return code.get(node).elementAddress(4, truths).memory("i32.load");
  }

  predicate(predicate: Predicate) {
    const defined = this.target.module.function({ parameters: ["i32"], results: ["i32"] });
    this.pushTruth(defined.code, this.nodeOf(defined.code, defined.code.parameters[0]), predicate);
    return defined;
  }

  initial() {
    const defined = this.target.module.function({ parameters: [], results: [] });
    const branches = this.graph.initial.map((branch) => ({ ...branch, by: -1 }));
    this.#emitBranches(defined.code, defined.code.local("i32"), "initial", [branches], []);
    return defined;
  }

  expand() {
    const defined = this.target.module.function({ parameters: ["i32"], results: [] });
    const node = this.nodeOf(defined.code, defined.code.parameters[0]);
    this.#emitBranches(defined.code, node, "steps", this.graph.branches, this.graph.stepInvariants);
    return defined;
  }

  /** A row has the target or the negated error, the transition, and the truth of each claim. */
  #emitBranches(code: Code, node: Local, name: string, lists: Graph["branches"], claims: Graph["stepInvariants"]) {
    const { host } = this.target;
    const rowBytes = 8 + 4 * claims.length;
    const rowOf = (from: number, branch: Branch): number[] =>
      "to" in branch
        ? [branch.to ^ ZERO_NODE, branch.by, ...claims.map((claim) => codeOf(claim(from, branch.to)))]
        : [-branch.error, branch.by, ...claims.map(() => 1)];
    const rows = this.store(name, () => lists.flatMap((list, from) => list.flatMap((each) => rowOf(from, each))));
    let offset = 0;
    const starts = this.store(`${name} starts`, () => [0, ...lists.map(({ length }) => (offset += length * rowBytes))]);
    const [row, end, target, zero] = code.locals("i32", "i32", "i32", "i32");
    const column = (at: number): Code => code.get(row).memory("i32.load", rows + 4 * at);
    code.get(node).elementAddress(4, starts).memory("i32.load").set(row);
    code.get(node).elementAddress(4, starts).memory("i32.load", 4).set(end);
    code.forStep(row, row, end, rowBytes, (exit) => {
      for (const at of claims.keys()) this.#checkClaim(code, 3, at, zero, () => column(2 + at));
      code.i32(this.actor);
      column(1).memory("i32.store");
      const fail = () => column(1).i32(0).get(target).op("i32.sub").call(host.fault);
      const emit = (): void => {
        this.#pack(code, target, row);
        column(1).call(host.emit);
      };
      column(0).tee(target).i32(0).op("i32.lt_s").if("i32", fail, emit).brIf(exit);
    });
  }

  /** Pushes the address of a state. The word after it is arbitrary. */
  #pack(code: Code, bits: Local, arbitrary: Local): void {
    const places = placesOf(this.words, this.graph.hasView);
    for (const word of range(this.words)) {
      code.i32(this.#frame + 4 * word).i32(0);
      for (const [at, [own, bit]] of places.entries())
        if (own === word) code.get(bits).i32(at).op("i32.shr_u").i32(1).op("i32.and").i32(bit).op("i32.shl", "i32.or");
      code.memory("i32.store");
    }
    code.i32(this.#frame + 4 * this.words);
    code.get(arbitrary).memory("i32.store").i32(this.#frame);
  }

  #checkClaim(code: Code, kind: number, index: number, number: Local, pushTruth: () => Code): void {
    const truth = code.local("i32");
    const usual = kind === 1 ? 0 : 1;
    code.i32(this.undecided + claimIndexOf(this.graph, kind, index)).memory("i32.load8_u");
    pushTruth().tee(truth).i32(usual).op("i32.ne", "i32.and");
    code.if("none", () => code.i32(kind).i32(index).get(truth).get(number).call(this.target.host.verdict));
  }

  checkState() {
    const { invariants, reachables, constraints } = this.graph;
    const defined = this.target.module.function({ parameters: ["i32", "i32"], results: ["i32"] });
    const { code } = defined;
    const [state, number] = code.parameters;
    const [isOutside, truth] = code.locals("i32", "i32");
    const node = this.nodeOf(code, state);
    for (const [kind, claims] of [invariants, reachables].entries()) {
      for (const [at, claim] of claims.entries())
        this.#checkClaim(code, kind, at, number, () => this.pushTruth(code, node, claim));
    }
    for (const [at, constraint] of constraints.entries()) {
      const count = this.excluded + 8 * at;
      this.pushTruth(code, node, constraint).tee(truth).i32(1).op("i32.ne");
      code.if("none", () => {
        code.i32(1).set(isOutside).i32(count).i32(count).memory("i32.load").i32(1).op("i32.add").memory("i32.store");
        code.get(number).i32(count).memory("i32.load", 4).op("i32.lt_u");
        code.if("none", () => code.i32(count).get(number).memory("i32.store", 4));
        code.get(truth).if("none", () => code.i32(2).i32(at).get(truth).get(number).call(this.target.host.verdict));
      });
    }
    code.get(isOutside).op("i32.eqz");
    return defined;
  }
}

/** Returns the place of a claim in `EmittedFunctions.undecided`. */
export function claimIndexOf({ invariants, reachables }: Graph, kind: number, index: number): number {
  return index + (kind > 0 ? invariants.length : 0) + (kind > 1 ? reachables.length : 0);
}

/** @param words 32-bit words of a state */
export function compiledOf(graph: Graph, words: number): CompiledModel {
  const storage = storageOf(graph, words);
  return {
    words,
    keyWords64: graph.hasView ? KEY_WORDS / 2 : undefined,
    transitions: graph.transitions,
    invariants: graph.invariants.length,
    reachables: graph.reachables.length,
    constraints: graph.constraints.length,
    stepInvariants: graph.stepInvariants.length,
    sites: 0,
    storage: () => storage,
    write(target) {
      const code = new TableCode(graph, words, target);
      const tried = code.store("tried", () => range(graph.transitions).fill(0));
      return {
        initial: code.initial(),
        expand: code.expand(),
        checkState: code.checkState(),
        mayTerminate: code.predicate(graph.mayTerminate),
        hasCrashes: graph.hasCrashes,
        ...{ tried, evaluated: tried, witnessed: tried, undecided: code.undecided, excluded: code.excluded },
        heap: undefined,
        end: code.end,
      };
    },
  };
}

/** The actor of a branch is its transition. */
export function statePredicatesOf(graph: Graph, words: number, atoms: readonly Predicate[], hasSparseActors: boolean) {
  const write = (target: EmitTarget) => {
    const code = new TableCode(graph, words, target);
    const functions = { expand: code.expand(), truths: atoms.map((atom) => code.predicate(atom)) };
    const actors = hasSparseActors ? 0 : graph.transitions;
    return { ...functions, actor: code.actor, actors, heap: undefined, end: code.end };
  };
  return { write };
}

/** The first predicate is the atom before a step, and the second one is the atom after it. */
export function stepPredicatesOf(graph: Graph, words: number, atom: Predicate) {
  const write = (target: EmitTarget) => {
    const { module } = target;
    const code = new TableCode(graph, words, target);
    const evaluate = code.predicate(atom);
    const writeSide = () => {
      const truth = module.global("i32");
      const set = module.function({ parameters: ["i32"], results: [] });
      const get = module.function({ parameters: [], results: ["i32"] });
      set.code.get(set.code.parameters[0]).call(evaluate).setGlobal(truth);
      get.code.getGlobal(truth);
      return { set, get };
    };
    const [before, after] = [writeSide(), writeSide()];
    const functions = { before: before.set, after: after.set, truths: [before.get, after.get], expand: code.expand() };
    return { ...functions, evaluated: 0, witnessed: 0, heap: undefined, end: code.end };
  };
  return { write, writeTruths: write };
}
