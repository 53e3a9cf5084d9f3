import { present } from "../../core/base/present.js";
import { libraryModule } from "../library/index.js";
import type * as ast from "../syntax/ast.js";
import { parseModules } from "../syntax/parse.js";

/*
 * Recognises the file of a community module. TLC replaces some of its definitions by Java code, wherever it has found
 * the file. Their written bodies are placeholders, cannot be evaluated, or fold in another order.
 */

interface Published {
  /** Operators that the early releases have, and all later ones. */
  readonly oldest: string;
  /** The operators that TLC overrides, or whose local helpers it does. */
  readonly overridden: string;
  /** Operators that only earlier releases have, or that had other parameters there. */
  readonly former?: string;
  /** True if users write the same operators with the same parameters, so that any further operator raises a doubt. */
  readonly isCommonplace?: boolean;
}

export const PUBLISHED: ReadonlyMap<string, Published> = new Map(
  Object.entries({
    BagsExt: { oldest: "BagAdd BagRemove FoldBag SumBag ProductBag", overridden: "FoldBag" },
    Bitwise: { oldest: "& shiftR", overridden: "& | ^^ Not shiftR", isCommonplace: true },
    Combinatorics: { oldest: "factorial choose", overridden: "factorial choose", isCommonplace: true },
    CSV: { oldest: "CSVWrite", overridden: "CSVWrite CSVWriteRecord CSVRead CSVRecords" },
    DyadicRationals: { oldest: "IsDyadicRational Zero One Add Half PrettyPrint", overridden: "Add Half" },
    FiniteSetsExt: {
      oldest: "ReduceSet Quantify",
      overridden: "FoldSet Quantify kSubset",
      former: "Sum Product Choice Range Shuffle ChooseOneUnique FoldMap FoldFunction FoldFunctionOnSet",
    },
    Functions: {
      oldest: "Restrict Range Inverse Injection Surjection Bijection",
      overridden: "AntiFunction IsInjective FoldFunction FoldFunctionOnSet",
      former: "FoldFunctionOnSet",
    },
    Graphs: {
      oldest: "IsDirectedGraph DirectedSubgraph UndirectedSubgraph Path AreConnectedIn IsTreeWithRoot",
      overridden: "SimplePath AreConnectedIn IsStronglyConnected",
    },
    GraphViz: { oldest: "DotDiGraph", overridden: "DotDiGraph" },
    IOUtils: {
      oldest: "IOSerialize IODeserialize",
      overridden: `IOSerialize IODeserialize Serialize Deserialize IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate
        IOEnv atoi`,
      former: "IOExec",
    },
    SequencesExt: {
      oldest: "ToSet SetToSeq Reverse InsertAt ReplaceAt RemoveAt Front Last IsPrefix",
      overridden: `SetToSeq SetToSeqs Contains SelectInSeq SelectInSubSeq SelectLastInSeq SelectLastInSubSeq RemoveFirst
        RemoveFirstMatch IsPrefix Suffixes LongestCommonPrefix FoldSeq FoldLeft FoldRight FoldLeftDomain FoldRightDomain
        AllSubSeqs ReplaceFirstSubSeq ReplaceAllSubSeqs`,
    },
    Statistics: { oldest: "ChiSquare", overridden: "ChiSquare" },
    SVG: {
      oldest: "Line Circle Rect Text Group SVGElemToString",
      overridden: "SVGElemToString NodeOfRingNetwork NodesOfDirectedMultiGraph PointOnLine",
    },
    UndirectedGraphs: {
      oldest: "IsUndirectedGraph UndirectedSubgraph Path SimplePath AreConnectedIn ConnectedComponents",
      overridden: "SimplePath AreConnectedIn ConnectedComponents",
    },
    VectorClocks: { oldest: "IsCausalOrder CausalOrder", overridden: "CausalOrder" },
  }),
);

/** A newer release, or a copy with additions, has at least this many published operators for each other one. */
const PUBLISHED_PER_OTHER = 3;

export interface Namesake {
  /** False if it is the user's own module. True if it may also be a trimmed or edited copy. */
  readonly mayBeCopy: boolean;
  /** Its operators that fit an override. */
  readonly overridden: readonly string[];
  /** Those of them that may be meant as the published ones. Only their texts can tell. */
  readonly familiar: readonly string[];
}

/**
 * A module is like a release if it has the oldest operators of the built-in one, or most of its present ones, with
 * the same parameters, and few others. Returns undefined unless it has the name of a community module with overrides.
 */
export function recognise(module: ast.Module): Namesake | undefined {
  const name = module.name.text;
  const published = PUBLISHED.get(name);
  if (published === undefined) return undefined;
  const own = parametersIn(module);
  const builtIn = parametersIn(present(parseModules(present(libraryModule(name)), 0).modules[0]));
  const agrees = (operator: string, test: typeof areSame): boolean => {
    const [written, known] = [own.get(operator), present(builtIn.get(operator))];
    return written?.length === known.length && test(written, known);
  };
  const same = [...builtIn.keys()].filter((operator) => agrees(operator, areSame));
  const isKnown = (operator: string): boolean => [...same, ...(published.former?.split(" ") ?? [])].includes(operator);
  const others = [...own.keys()].filter((operator) => !isKnown(operator)).length;
  const overridden = published.overridden.split(/\s+/).filter((operator) => agrees(operator, areRenamed));

  const hasOldest = published.oldest.split(" ").every((operator) => same.includes(operator));
  const hasRelease = hasOldest || same.length > builtIn.size / 2;
  if (hasRelease && others <= (published.isCommonplace ? 0 : same.length / PUBLISHED_PER_OTHER))
    return { mayBeCopy: true, overridden, familiar: overridden };

  const familiar = overridden.filter(isKnown);
  // The parameters of an operator like `FoldSet(op(_, _), base, set)` hardly agree by chance.
  const hasHigherOrder = familiar.some((operator) => own.get(operator)?.some(({ arity }) => arity > 0));
  const mayBeCopy = familiar.length > 0 && (hasRelease || same.length > others || hasHigherOrder);
  return { mayBeCopy, overridden, familiar: mayBeCopy ? familiar : [] };
}

type Parameters = readonly ast.Declaration[];

function parametersIn({ units }: ast.Module): ReadonlyMap<string, Parameters> {
  const found = new Map<string, Parameters>();
  for (const unit of units) {
    if (unit.kind === "operator" && !unit.isLocal) found.set(unit.name.text, unit.parameters);
    if (unit.kind === "function" && !unit.isLocal) found.set(unit.name.text, []);
  }
  return found;
}

function areSame(written: Parameters, known: Parameters): boolean {
  return written.every(({ name, arity }, at) => name.text === known[at]?.name.text && arity === known[at].arity);
}

/** True if the parameters differ at most in their names, and none has moved to another position. */
function areRenamed(written: Parameters, known: Parameters): boolean {
  return written.every(({ name, arity }, at) => {
    const position = known.findIndex((each) => each.name.text === name.text);
    return arity === known[at]?.arity && (position === at || position === -1);
  });
}
