import { Source } from "../../src/core/base/source.js";
import type { Branch, Engine, EngineFactory } from "../../src/core/contracts/engine.js";
import type { Fault } from "../../src/core/contracts/transition-system.js";
import type { InterpretedEngine } from "../../src/core/interpreter/engine.js";
import { programOf } from "../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../src/core/language/model.js";
import type { ChosenModel, Claim, Expectation, Type } from "../../src/core/model/ir.js";
import { steps } from "../../src/features/assembly/languages.js";
import { faultOf, type Graph, type GraphSystem, graph, type Predicate } from "./graph.js";

const bool: Type = { kind: "bool" };

/** What a drawn claim says about the nodes: those that violate it, or are witnesses of it. */
export interface DrawnClaim {
  readonly kind: Claim["kind"];
  readonly name: string;
  readonly nodes?: Predicate;
}

/** A graph with named claims and constraints, as a model without a source. */
export interface DrawnModel extends Omit<Graph, "bad" | "reachable" | "outside"> {
  readonly claims?: readonly DrawnClaim[];
  /** The nodes outside each constraint. */
  readonly constraints?: readonly { readonly name: string; readonly outside: Predicate }[];
  readonly expectations?: readonly Expectation[];
  /** Sites with what their counters show at the end. */
  readonly sites?: readonly (Model["sites"][number] & { readonly evaluated: number; readonly witnessed: number })[];
  readonly kinds?: readonly ("action" | "label" | "lose")[];
}

const TEXT = "the text of a spec that nobody wrote";

export function modelOf(drawn: DrawnModel): Model {
  const chosen: ChosenModel | undefined = drawn.expectations && {
    name: "small",
    expectations: drawn.expectations,
    span: { start: 0, end: 0 },
  };
  const span = { start: 4, end: 8 };
  const predicate = { kind: "literal", value: true, type: bool, span } as const;
  return {
    language: steps,
    name: "Drawn",
    doc: undefined,
    source: new Source("drawn.steps", TEXT),
    chosen,
    constants: [],
    assumptions: [],
    variables: [],
    initialisations: [],
    init: [],
    definitions: [],
    channels: [],
    actions: [],
    processes: [],
    steppers: [],
    fairness: [],
    claims: (drawn.claims ?? []).map(({ kind, name }) => ({ kind, name, doc: undefined, predicate, span })),
    done: undefined,
    constraints: (drawn.constraints ?? []).map(({ name }) => ({ name, doc: undefined, predicate, span })),
    shows: [],
    symmetric: [],
    sites: drawn.sites ?? [],
    bindings: 0,
    tree: {
      spec: { name: { text: "Drawn", span }, doc: undefined, declarations: [], comments: [], span },
      chosen: undefined,
      imported: new Set(),
      files: [],
    },
  };
}

/** A drawn step invariant is false of the steps to its nodes; an `always possible` is true in them. Steps have no actor. */
function drawnBehaviours(
  system: GraphSystem,
  model: Model,
  nodes: (claim: number) => Predicate,
): ReturnType<Engine<number>["temporal"]> {
  const among = (claim: number, node: number): boolean | Fault => {
    const predicate = nodes(claim);
    if ("faultAt" in predicate) return node === predicate.faultAt ? faultOf(predicate.of) : false;
    return predicate.includes(node);
  };
  return {
    steps(node, visit) {
      let branch = 0;
      system.successors(node, {
        step: (next) => visit(next, branch++, 0),
        fault: () => branch++ >= 0,
      });
    },
    declaredFairness: () => [],
    fairnessFault: undefined,
    conditionIn: () => true,
    fairness: {
      groups: [],
      groupsOf: () => [],
      conditions: [],
      actorWhere: (actor) => actor,
      permuteGroup: (group) => group,
    },
    stepInvariant: (claim, _, after) => {
      const truth = among(claim, after);
      return typeof truth === "boolean" ? !truth : truth;
    },
    holdsIn: among,
    finestFormula: () => undefined,
    // No node that is not reachable: what holds is inductive.
    induction: () => ({
      typeCorrect: 9,
      isEnumerable: true,
      satisfying: 8,
      steps: 7,
      found: undefined,
      fault: undefined,
      advance: () => false,
    }),
    property: () => {
      throw new Error("a drawn engine has no properties");
    },
    refinement: () => undefined,
    decidingParts: () => [],
    explain: (claim, before, after) => ({
      text: model.claims[claim]?.name ?? "?",
      value: false,
      bindings: [],
      parts: [{ text: "node", value: after ?? before }],
    }),
  };
}

/** An engine for the drawn graph; a state is shown as its node, a step as the index of its branch. */
export function engineOf(drawn: DrawnModel): EngineFactory<number> {
  return (model: Model, claims): Engine<number> & Pick<InterpretedEngine, "program"> => {
    const indices = (kinds: readonly Claim["kind"][]) =>
      claims.filter((index) => kinds.some((kind) => kind === model.claims[index]?.kind));
    const nodes = (index: number): Predicate => drawn.claims?.[index]?.nodes ?? [];
    const invariants = indices(["invariant", "inductive invariant"]);
    const reachables = indices(["reachable"]);
    const stepInvariants = indices(["step invariant"]);
    const system = graph({
      ...drawn,
      bad: invariants.map(nodes),
      reachable: reachables.map(nodes),
      forbidden: stepInvariants.map(nodes),
      outside: drawn.constraints?.map(({ outside }) => outside) ?? [],
    });
    const describeStep: Engine<number>["describeStep"] = (node, branch) => ({
      kind: "action",
      name: "Go",
      arguments: [node, branch],
      from: undefined,
      to: undefined,
      says: undefined,
      doc: undefined,
      bindings: [],
      messages: [],
    });
    const tried = system.transitions.map(() => 0);
    return {
      model,
      program: programOf(model),
      invariants,
      reachables,
      stepInvariants,
      constants: [],
      variables: [{ name: "node", role: "variable", process: undefined }],
      values: (node) => [node],
      stateOf: ([node]) => Number(node),
      shows: () => [],
      describeStep,
      symmetry: () => undefined,
      explain: (claim, node) => ({
        text: model.claims[claim]?.name ?? "?",
        value: reachables.includes(claim),
        bindings: [],
        parts: [{ text: "node", value: node }],
      }),
      blocked: () => [],
      branches: (node) => {
        const all: Branch<number>[] = [];
        const add = (next?: number, fault?: Fault) =>
          all.push({ step: describeStep(node, all.length), next, fault }) > 0;
        system.successors(node, { step: (next) => add(next), fault: (fault) => add(undefined, fault) });
        return all;
      },
      calls: () => ({
        signatures: [],
        definitions: [],
        branches: () => [],
        waits: () => [],
        value: (state) => state,
        hash: (state) => system.hash(state),
        equals: (one, other) => one === other,
      }),
      query: () => ({ diagnostics: [] }),
      whyNoInitialState: () => [],
      temporal: () => drawnBehaviours(system, model, nodes),
      counters: {
        tried,
        evaluated: drawn.sites?.map(({ evaluated }) => evaluated) ?? [],
        witnessed: drawn.sites?.map(({ witnessed }) => witnessed) ?? [],
      },
      system: {
        ...system,
        transitions: system.transitions.map((each, index) => ({ ...each, kind: drawn.kinds?.[index] ?? "action" })),
        successors(node, visitor) {
          for (const branch of drawn.branches[node] ?? []) {
            const by = typeof branch === "number" ? 0 : (branch.by ?? 0);
            tried[by] = (tried[by] ?? 0) + 1;
          }
          system.successors(node, visitor);
        },
      },
    };
  };
}
