import { expect, onTestFinished, test } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import { present } from "../../../../src/core/base/present.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../../src/core/language/model.js";
import type { CompiledModel } from "../../../../src/speed/abi/abi.js";
import { heap, MAX_ADDRESS } from "../../../../src/speed/abi/heap-layout.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import { ownHeap } from "../../../../src/speed/search/graph/until-drop.js";
import type { GraphWorkerSetup } from "../../../../src/speed/search/graph/worker.js";
import { barrierCell } from "../../../../src/speed/search/runtime/barrier.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import type { ThreadSetup } from "../../../../src/speed/search/serve-thread.js";
import { Shelf } from "../../../support/shelf.js";
import { modelOf } from "../../../support/spec.js";
import { DyingThreads, ReadyThreads } from "../../../support/threads.js";

/* One, two and three workers build the same graph, with enough states for several blocks for each worker. */

class GraphThreads extends ReadyThreads {
  readonly setups: GraphWorkerSetup[] = [];
  ends = 0;

  get helpers(): number {
    return this.setups.length;
  }

  override end(): void {
    this.ends += 1;
    super.end();
  }

  /** Bytes of values that a worker still interns until all workers are idle. */
  internedUntilRest(): number {
    const [setup] = this.setups;
    if (setup === undefined) return 0;
    const [words, meeting] = [new Int32Array(setup.block.memory.buffer), new Int32Array(setup.memory.buffer)];
    const before = Atomics.load(words, heap.next / 4);
    while (Atomics.load(meeting, barrierCell.busy / 4) > 0);
    return Atomics.load(words, heap.next / 4) - before;
  }

  protected override changed(setup: ThreadSetup): ThreadSetup {
    if (setup.kind === "graph") this.setups.push(setup);
    return setup;
  }
}

const batch = { wave: 64, records: 1 << 12, wide: 1 };

interface Varied {
  readonly stop?: () => boolean;
  readonly memory?: number;
  readonly archiveNow?: () => boolean;
  readonly generated?: (plain: CompiledModel) => CompiledModel;
}

function searched(
  model: Model,
  workers: number,
  threads: Threads,
  { stop, archiveNow, memory = 2 ** 28, generated = (plain) => plain }: Varied = {},
) {
  const claims = model.claims.flatMap(({ kind }, index) => (kind === "property" ? [index] : []));
  const engine = interpret(model, []);
  const behaviours = engine.temporal();
  const limits = { retainStates: true, continueAfterViolation: true, sizes: batch, workers, threads, memory };
  const search = new CompiledSearch(engine, generated(compileModel(programOf(model), [])), {
    ...limits,
    archiveNow,
    disk: archiveNow && new Shelf(),
  });
  while (search.advance(1000));
  const delivered = search.buildGraph(claims, behaviours, stop);
  if (delivered === undefined) throw new Error("there is no graph");
  return { claims, behaviours, delivered };
}

const { from } = Array;

interface SummaryOptions extends Varied {
  readonly threads?: GraphThreads;
}

function summary(model: Model, workers: number, { threads = new GraphThreads(), ...varied }: SummaryOptions = {}) {
  const { claims, behaviours, delivered } = searched(model, workers, threads, varied);
  const { graph, predicates } = delivered;
  while (graph.advance(3));
  threads.end();
  const truths = claims.flatMap((claim) => {
    const property = behaviours.property(claim);
    const { tableOf } = predicates.tableFor(claim, property);
    return property.atoms.map((_, atom) => from(tableOf?.(atom) ?? []).join(""));
  });
  const { offsets, targets, actors, states } = graph;
  const open = from({ length: states }, (_, state) => (graph.isOpen(state) ? 1 : 0)).join("");
  const lists: readonly Iterable<number>[] = [offsets, targets, actors];
  return {
    helpers: threads.helpers,
    graph: { states, lists: lists.map((each) => from(each).join(" ")), open, truths },
  };
}

const grid = (more: string) => `spec Grid
type Way = left | right | up | down
var x: 0..99 = 0
var y: 0..99 = 0
var seen: bool = false
fair action Go(w in Way) {
  when w != down or y > 50
  x := if w == left then (x + 99) mod 100 else if w == right then (x + 1) mod 100 else x
  y := if w == up then (y + 1) mod 100 else if w == down then y - 1 else y
  seen := x == y
}
property Meet: x == 3 ~> x == y
property Late: eventually y > 7 and seen
${more}`;

const words = `spec Words
var said: seq of 0..2 = []
var rest: set of 0..4 = {}
fair action Say { when len(said) < 7  pick w in 0..2 { said := append(said, w) } }
fair action Mark { when len(said) > 2  pick r in 0..4 \\ rest { rest := rest union {r} } }
action Forget { when len(said) == 7  said := [] }
property Said: eventually len(said) > 3
property Marked: len(said) == 4 ~> rest == {0, 1, 2, 3, 4}
property Twice: always eventually said == [] or 0 in rest
property Long: eventually always len(said) < 9`;

test.each([
  ["of packed states", grid("")],
  ["with states outside a constraint", grid("constraint Near: x + y < 150")],
  ["with interned values and actors", `${words}\nfair action Keep(s in {said[1..min(2, len(said))]}) { said := s }`],
])("%s", (_, text) => {
  const model = modelOf(text);
  const alone = summary(model, 1);
  expect(alone.helpers).toBe(0);
  expect(alone.graph.states).toBeGreaterThan(3 * 2048);
  for (const workers of [2, 3]) {
    const together = summary(model, workers);
    expect(together.helpers).toBe(workers - 1);
    expect(together.graph.states).toBe(alone.graph.states);
    expect(together.graph.lists[0] === alone.graph.lists[0]).toBe(true);
    expect(together.graph.lists[1] === alone.graph.lists[1]).toBe(true);
    expect(together.graph).toEqual(alone.graph);
  }
});

/** State 2,048, the first one of the second round, has more branches than a block has room for at first. */
const wide = `spec Wide
var said: seq of 0..2 = []
var odd: bool = false
fair action Say { when len(said) < 7  pick w in 0..2 { said := append(said, w) } }
fair action Choose { when said == [1, 0, 2, 2, 1, 0, 1] and not odd  pick a in 0..39999 { odd := a mod 2 == 1 } }
action Forget { when len(said) == 7  said := [] }
property Twice: always eventually append(append(said, 1), 2) != said`;

test("nobody interns values while code is placed behind them", () => {
  const threads = new GraphThreads();
  const interned: number[] = [];
  /** Gives other workers time to finish. */
  const slow = (plain: CompiledModel): CompiledModel => ({
    ...plain,
    statePredicates: (atoms) => ({
      write: (site) => {
        interned.push(threads.internedUntilRest());
        return present(plain.statePredicates?.(atoms)).write(site);
      },
    }),
  });
  const model = modelOf(wide);
  const alone = summary(model, 1);
  expect(alone.graph.states).toBeGreaterThan(3 * 2048);
  const together = summary(model, 2, { threads, generated: slow });
  expect(together.graph).toEqual(alone.graph);
  // For this worker, for the other one, and once more with room for all branches.
  expect(interned).toEqual([0, 0, 0]);
});

/** Only the predicate interns values, so each worker has its own heap. */
const pairs = (size: number): string => `spec Pairs
var x: 0..${size - 1} = 0
var y: 0..${size - 1} = 0
fair action X { x := (x + 1) mod ${size} }
fair action Y { y := (y + 1) mod ${size} }
property P: always eventually {x, y + 1000} != {3}`;

test("where another worker has no room for interned values, memory is what ends it", () => {
  class Full extends GraphThreads {
    protected override changed(setup: ThreadSetup): ThreadSetup {
      if (setup.kind === "graph") new Uint32Array(setup.block.memory.buffer)[heap.next / 4] = MAX_ADDRESS;
      return super.changed(setup);
    }
  }
  const threads = new Full();
  const { graph } = searched(modelOf(pairs(100)), 2, threads).delivered;
  while (graph.advance(1));
  expect([threads.helpers, graph.cut]).toEqual([1, "memory"]);
});

test("workers that empty their own heaps build the same graph", () => {
  const model = modelOf(pairs(120));
  const { graph } = summary(model, 1);
  const before = { ...ownHeap };
  onTestFinished(() => void Object.assign(ownHeap, before));
  ownHeap.maxBytes = 0;
  expect(summary(model, 2)).toEqual({ helpers: 1, graph });
});

test("one worker continues the graph if the archive opens while others help", () => {
  const model = modelOf(words.replaceAll("0..4", "0..1").replace("0, 1, 2, 3, 4", "0, 1"));
  const threads = new GraphThreads();
  let blocks = 0;
  const archiveNow = (): boolean => threads.helpers > 0 && ++blocks % 500 === 3;
  expect(summary(model, 2, { threads, archiveNow })).toEqual({ helpers: 1, graph: summary(model, 1).graph });
  expect(blocks).toBeGreaterThan(3);
});

/** More predicates than are evaluated together with the steps. */
const five = `spec Five
var said: seq of 0..2 = []
fair action Say { when len(said) < 7  pick w in 0..2 { said := append(said, w) } }
action Forget { when len(said) == 7  said := [] }
${from({ length: 5 }, (_, at) => `property P${at}: always eventually append(append(said, 1), ${at}) != said`).join("\n")}`;

test.each([
  ["that each worker has for itself", pairs(150)],
  ["that all have together", wide],
  ["of predicates that are evaluated after the steps", five],
])("interned values %s have as many buckets", (_, text) => {
  const threads = new GraphThreads();
  summary(modelOf(text), 2, { threads });
  expect(threads.helpers).toBe(1);
  const words = new Uint32Array(present(threads.setups[0]).block.memory.buffer);
  const [nodes = 0, last = 0] = [words[heap.count / 4], words[heap.mask / 4]];
  expect(nodes).toBeGreaterThan(5000);
  expect(last + 1).toBeGreaterThanOrEqual(nodes);
});

test("the first round is short: nobody knows how long a block takes", () => {
  const threads = new GraphThreads();
  const { graph } = searched(modelOf(pairs(200)), 2, threads).delivered;
  graph.advance(1);
  expect([threads.helpers, graph.unexplored]).toEqual([1, 40_000]);
  graph.advance(1);
  // The other worker does not have the actors yet.
  expect(graph.unexplored).toBe(40_000 - 2048);
  threads.end();
});

test("where there is no memory for another worker, this one goes on alone", () => {
  const threads = new GraphThreads();
  const model = modelOf(pairs(100));
  const together = summary(model, 2, { threads, memory: 12_000_000 });
  expect(together).toEqual({ helpers: 0, graph: summary(model, 1).graph });
});

test("where there is no memory for its code, too", () => {
  const threads = new GraphThreads();
  let written = 0;
  const generated = (plain: CompiledModel): CompiledModel => ({
    ...plain,
    statePredicates: (atoms) => ({
      write: (site) => {
        written += 1;
        if (written === 2) throw new RangeError("no memory");
        return present(plain.statePredicates?.(atoms)).write(site);
      },
    }),
  });
  const model = modelOf(pairs(100));
  expect(summary(model, 2, { threads, generated })).toEqual({ helpers: 0, graph: summary(model, 1).graph });
});

test("a stop ends the other workers", () => {
  const threads = new GraphThreads();
  const { graph } = searched(modelOf(grid("")), 2, threads, { stop: () => true }).delivered;
  const before = threads.ends;
  expect(graph.advance(1)).toBe(false);
  expect([graph.cut, threads.helpers, threads.ends - before]).toEqual(["stopped", 1, 1]);
});

test("what this worker fails of is reported as it is, and the others are sent away", () => {
  const threads = new GraphThreads();
  const { behaviours, delivered } = searched(modelOf(grid("")), 2, threads);
  const broken = new TypeError("broken");
  const steps = (): never => {
    throw broken;
  };
  Object.assign(behaviours, { steps });
  const before = threads.ends;
  expect(() => {
    while (delivered.graph.advance(1));
  }).toThrow(broken);
  expect([threads.helpers, threads.ends - before]).toEqual([1, 1]);
});

test("a worker that is gone is reported", () => {
  class Dying extends DyingThreads {
    protected override dies(setup: ThreadSetup): boolean {
      return setup.kind === "graph";
    }
  }
  const threads = new Dying();
  const { graph } = searched(modelOf(grid("")), 2, threads).delivered;
  expect(() => {
    while (graph.advance(1));
  }).toThrow(/a worker (is gone|could not be started)/);
  threads.end();
});
