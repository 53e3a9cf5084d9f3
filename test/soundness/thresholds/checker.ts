import { startSearch, withSwitches } from "../../../src/check/choose-engine.js";
import { type CheckOptions, splitOptions } from "../../../src/check/options.js";
import type { GraphWithPredicates } from "../../../src/check/outcome/search-result.js";
import { ReferenceSearch } from "../../../src/check/reference-search.js";
import type { StartedSearch } from "../../../src/check/search.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { TemporalSemantics } from "../../../src/core/contracts/temporal.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { type CompileTlaOptions, compileTla } from "../../../src/features/assembly/tla/index.js";
import { NodeThreads } from "../../../src/node/search-threads.js";
import { engineFactoryOf } from "../../../src/speed/language.js";
import type { PackedOptions } from "../../../src/speed/search/packed/options.js";
import { barrierCell } from "../../../src/speed/search/runtime/barrier.js";
import type { ThreadSetup } from "../../../src/speed/search/serve-thread.js";
import { checkWith } from "../../support/check-with.js";

/* All that these tests need of src/. It is loaded as it is, and through edited-checker.ts. */

export { simulate } from "../../../src/check/simulation/simulate.js";
export { SpillFiles } from "../../../src/node/spill-files.js";
export { stepLogSizes } from "../../../src/speed/search/packed/step-log.js";
export { setDefaultSizes } from "../../../src/speed/search/packed/worker/memory-map.js";
export { GraphMemory } from "../../../src/speed/search/storage/graph-memory.js";
export { InlineThreads } from "../../support/inline-threads.js";
export { checkOnLocalCluster } from "../../support/local-cluster.js";
export { SHORTCUTS } from "../../support/shortcut-methods.js";

/** Texts by file name. The root is `m.steps`, or `M.tla` with `M.cfg`. */
export type Files = Readonly<Record<string, string>>;

export function modelOf(files: Files, options: Partial<CompileTlaOptions> = {}): Outline {
  const file = (name: string) => (files[name] === undefined ? undefined : { name, text: files[name] });
  const findModule = (name: string) => file(`${name}.tla`);
  const { model, diagnostics } =
    files["m.steps"] === undefined
      ? compileTla(present(files["M.tla"]), { name: "M.tla", config: present(file("M.cfg")), findModule, ...options })
      : compile(files["m.steps"], { read: (name) => present(files[name]) });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

/** Each thread is ready before the search goes on, so that it takes part in a short one. */
export class PromptThreads extends NodeThreads {
  started = 0;

  override start(setup: ThreadSetup): void {
    super.start(setup);
    this.started += 1;
    Atomics.wait(new Int32Array(setup.memory.buffer), barrierCell.ready / 4, setup.index - 1, 60_000);
  }
}

/** Returns the values of all states, as the reference interpreter finds them. */
export function statesOf(model: Outline) {
  const engine = engineFactoryOf(model)(model, []);
  const search = new ReferenceSearch(engine, [], { continueAfterViolation: true });
  while (search.advance(100));
  return search.insideStates().map((state) => engine.values(state));
}

/** Checks a model, and also describes its state graph: few wrong steps or atoms would change a verdict. */
export async function checkWithGraph(model: Outline, wanted: CheckOptions, packed: PackedOptions = {}) {
  const options = withSwitches(wanted, wanted);
  let describe = (): readonly string[] => [];
  const watched = <S>(started: StartedSearch<S>): StartedSearch<S> => {
    const { search, lowerable } = started;
    const build = present(search.buildGraph).bind(search);
    search.buildGraph = (claims, semantics, stop) => {
      const built = present(build(claims, semantics, stop));
      const properties = claims.filter((claim) => model.claims[claim]?.kind === "property");
      // The labels of a graph of orbits depend on the engine.
      if (built.labels === undefined) describe = () => describeGraph(built, semantics, properties);
      return built;
    };
    return {
      ...started,
      lowerable: lowerable && { ...lowerable, start: (...all) => watched(lowerable.start(...all)) },
    };
  };
  const result = await checkWith(engineFactoryOf(model, options.engine), model, options, (engine, limits, ...rest) =>
    watched(startSearch(splitOptions(options), engine, { ...limits, ...packed, from: limits.from }, ...rest)),
  );
  return { result, graph: describe() };
}

/** Returns a line for each expanded state: its true atoms, and the target, fair groups and true atoms of each step. */
function describeGraph<S>(
  { graph, predicates }: GraphWithPredicates<S>,
  semantics: TemporalSemantics<S>,
  claims: readonly number[],
): readonly string[] {
  const { fairness } = semantics;
  const tables = claims.map((claim) => {
    const property = semantics.property(claim);
    const atoms = [...property.atoms.keys()];
    return { property, atoms, table: predicates.tableFor(claim, property) };
  });
  // The properties of TLA+ share their atoms.
  if (tables[0]?.property.assumptions !== undefined) tables.length = 1;
  const describeStep = (from: number, step: number): string => {
    const [to, actor] = [graph.targets.at(step), graph.actors.at(step)];
    const groups = fairness.groupsOf(actor).map((group) => fairness.groups[group]?.name);
    const truths = tables.map(({ property, atoms, table }) =>
      atoms
        .filter((atom) => property.isStep(atom))
        .filter((atom) => property.assumptions?.truthOfActor(atom, actor) ?? table.ofStep(atom, step, from, to)),
    );
    return `to ${to} by ${groups.sort()} with ${truths.join(";")}`;
  };
  const expanded = [...Array(graph.states).keys()].filter((state) => !graph.isOpen(state));
  return expanded.map((state) => {
    const steps = new Set<string>();
    for (let step = graph.offsets.at(state); step < graph.offsets.at(state + 1); step++)
      steps.add(describeStep(state, step));
    const truths = tables.map(({ property, atoms, table }) =>
      atoms.filter((atom) => !property.isStep(atom) && table.ofState(atom, state)),
    );
    return [state, truths.join(";"), ...[...steps].sort()].join(" | ");
  });
}
