import { groupDigits, pluralize } from "../../core/report/phrases.js";
import { groupBy } from "../../core/report/plain-data.js";
import { formatTable, sanitize, truncate } from "../../core/report/printable-text.js";
import { formatDatum } from "../../core/report/values.js";
import type { Edge, Graph, Node } from "./graph.js";
import { type Members, toMembers } from "./plain-values.js";
import type { Reason, Tour } from "./tour.js";

export interface Coverage {
  /** True if every step of the model is covered. */
  readonly isComplete: boolean;
  /** The steps of the model, counted as `check --no-symmetry` does, and those that the program has certainly taken. */
  readonly steps: number;
  readonly covered: number;
  /** The number of states whose steps are missing from `steps` because of the budget. */
  readonly unexplored: number;
  /** The number of steps that are missing from `steps` because of the option `skip`. */
  readonly skipped: number;
  /** Pairs of consecutive steps. */
  readonly pairs: { readonly total: number; readonly covered: number };
  /** The number of paths, and of the steps in all of them. */
  readonly paths: number;
  readonly length: number;
  readonly actions: readonly { readonly name: string; readonly steps: number; readonly covered: number }[];
  /** For each reason, the number of steps that are not covered. */
  readonly reasons: Readonly<Record<Reason, number>>;
  /** The steps that are not covered: for each reason, the 100 nearest to an initial state. */
  readonly uncovered: readonly UncoveredStep[];
  /** All this as text. */
  readonly report: string;
}

export interface UncoveredStep {
  readonly action: string;
  readonly args: Members;
  readonly from: Members;
  readonly to: Members;
  readonly reason: Reason;
}

const MAX_UNCOVERED = 100;
const MAX_SHOWN = 3;

const EXPLANATIONS: Readonly<Record<Reason, string>> = {
  "not taken": "the program chose other outcomes",
  "not reached": "the program was never in their first state",
  ambiguous: "the observed values do not determine",
  budget: "the budget ended before them",
};

/** `undetermined`: the variables that had several possible values. */
export function coverageOf(tour: Tour, undetermined = "the state"): Coverage {
  const { graph, paths, steps: length, long } = tour;
  const { steps, unexplored, skipped } = graph;
  const edges = graph.edges.slice(graph.root.edges.length);
  const byReason = groupBy(edges, (edge) => tour.reasonFor(edge) ?? "covered");
  const groups = Object.keys(EXPLANATIONS).map((reason) => [reason as Reason, byReason.get(reason) ?? []] as const);
  const covered = byReason.get("covered")?.length ?? 0;
  const actions = [...groupBy(edges, ({ call }) => call.name)].map(([name, own]) => {
    return { name, steps: own.length, covered: own.filter((edge) => tour.reasonFor(edge) === undefined).length };
  });
  const stateOf = (node: Node): Members => toMembers(graph.valuesOf(node));
  const uncovered = groups.flatMap(([reason, own]) =>
    own.slice(0, MAX_UNCOVERED).map(({ call, from, to }) => {
      return { action: call.name, args: toMembers(call.args), from: stateOf(from), to: stateOf(to), reason };
    }),
  );
  const reasons = Object.fromEntries(groups.map(([reason, own]) => [reason, own.length])) as Coverage["reasons"];
  const isComplete = covered === steps && unexplored === 0 && skipped === 0;
  const pairs = tour.countPairs();

  const share = (part: number, all: number, noun: string): string =>
    `${part === all ? "all" : `${groupDigits(part)} of`} ${pluralize(all, noun)}`;
  const rows = actions.map((each) => [sanitize(each.name), groupDigits(each.covered), groupDigits(each.steps)]);
  const limits = graph.bounds ? "the bounds or a constraint" : "a constraint";
  const inLong = long === undefined ? 0 : length - long.after;
  const lines = [
    `${pluralize(paths, "path")} with ${pluralize(length, "step")} cover${paths === 1 ? "s" : ""} ` +
      `${share(covered, steps, unexplored > 0 ? "explored step" : "step")} of ${sanitize(graph.engine.model.name)}, ` +
      `and ${share(pairs.covered, pairs.total, "pair")} of steps.`,
    ...(graph.bounds ? [graph.bounds.note] : []),
    ...(graph.outside > 0 ? [`No steps are taken from ${pluralize(graph.outside, "state")} outside ${limits}.`] : []),
    ...(unexplored > 0
      ? [`The budget left out the steps from ${pluralize(unexplored, "state")}, and all beyond.`]
      : []),
    ...(skipped > 0
      ? [`The option \`skip\` left out ${pluralize(skipped, "step")}, and all that only they reach.`]
      : []),
    ...(inLong > 0 ? [`Random long paths have ${groupDigits(inLong)} of the steps, with the seed ${long?.seed}.`] : []),
    ...(covered === steps ? [] : ["", ...formatTable([["", "covered", "steps"], ...rows])]),
    ...groups.flatMap(([reason, own]) => {
      const why = EXPLANATIONS[reason] + (reason === "ambiguous" ? ` ${undetermined}` : "");
      const examples = own.slice(0, MAX_SHOWN).map((edge) => `  ${graph.format(() => formatEdge(edge, graph))}`);
      return own.length === 0 ? [] : ["", `Not covered, ${groupDigits(own.length)}: ${why}.`, ...examples];
    }),
  ];
  const report = lines.join("\n");
  return { isComplete, steps, covered, unexplored, skipped, pairs, paths, length, actions, reasons, uncovered, report };
}

/** `Release from holder = 1, queue = [2] to holder = 2` */
function formatEdge({ call, from, to }: Edge, graph: Graph): string {
  const [before = [], after = []] = [from, to].map((node) =>
    graph.valuesOf(node).map(({ name, value }) => `${sanitize(name)} = ${formatDatum(value)}`),
  );
  const changed = after.filter((text, at) => text !== before[at]).join(", ") || "the same state";
  return `${sanitize(call.text)} from ${truncate(before.join(", "), 200)} to ${truncate(changed, 200)}`;
}
