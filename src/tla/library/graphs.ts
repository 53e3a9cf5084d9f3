import { closureOf } from "../../core/base/closure.js";
import {
  apply,
  contains,
  expected,
  explicit,
  fromBoolean,
  functionOf,
  type Heap,
  indexIn,
  isStorable,
  kindOf,
  product,
  setOf,
  toBoolean,
  toInteger,
  tupleLength,
  tupleOf,
  type Value,
  valuesOf,
} from "../values/index.js";
import { type LibraryModule, type Native, native } from "./native.js";
import { fieldOf, itemsOf, membersOf, requireRoom } from "./operands.js";

/** The sorted nodes, and for the index of each node the indices of its successors. */
interface Graph {
  readonly set: Value;
  readonly nodes: readonly Value[];
  readonly successors: readonly number[][];
}

/** Ignores an edge that does not join two nodes. */
function graphOf(h: Heap, record: Value, isDirected: boolean): Graph {
  if (!isStorable(h, record)) throw expected(h, "a finite graph", record);
  const set = explicit(h, fieldOf(h, record, "node"));
  const nodes = membersOf(h, set);
  const successors = nodes.map((): number[] => []);
  for (const edge of membersOf(h, fieldOf(h, record, "edge"))) {
    if (isDirected ? tupleLength(h, edge) !== 2 : kindOf(h, edge) !== "set") continue;
    const ends = (isDirected ? valuesOf(h, edge) : membersOf(h, edge)).map((end) => indexIn(h, set, end));
    const [from, to] = ends;
    if (from === undefined || ends.length > 2 || ends.includes(-1)) continue;
    successors[from]?.push(to ?? from);
    if (!isDirected && to !== undefined) successors[to]?.push(from);
  }
  return { set, nodes, successors };
}

/** Returns the starts and all nodes that they lead to. */
function reach(successors: readonly (readonly number[])[], starts: Iterable<number>): Set<number> {
  return closureOf(starts, (node) => successors[node]);
}

function simplePaths(h: Heap, { nodes, successors }: Graph): Value {
  const found: Value[] = [];
  const path: Value[] = [];
  const visit = (index: number): void => {
    if (path.includes(nodes[index] as Value)) return;
    path.push(nodes[index] as Value);
    requireRoom("SimplePath", found.push(tupleOf(h, path)));
    for (const next of successors[index] ?? []) visit(next);
    path.pop();
  };
  for (const index of nodes.keys()) visit(index);
  return setOf(h, found);
}

function pathOperators(isDirected: boolean): Record<string, Native> {
  return {
    SimplePath: native(["value"], ({ heap: h }, graph) => simplePaths(h, graphOf(h, graph, isDirected))),
    AreConnectedIn: native(["value", "value", "value"], ({ heap: h }, from, to, graph) => {
      const { set, successors } = graphOf(h, graph, isDirected);
      const areNodes = contains(h, set, from) && contains(h, set, to);
      return fromBoolean(areNodes && reach(successors, [indexIn(h, set, from)]).has(indexIn(h, set, to)));
    }),
  };
}

export const Relation: LibraryModule = {
  body: String.raw`
EXTENDS Naturals, FiniteSets
IsReflexiveUnder(op(_, _), S) == \A x \in S : op(x, x)
IsIrreflexiveUnder(op(_, _), S) == ~\E x \in S : op(x, x)
IsSymmetricUnder(op(_, _), S) == \A x, y \in S : op(x, y) => op(y, x)
IsAntiSymmetricUnder(op(_, _), S) == \A x, y \in S : op(x, y) => (op(y, x) => x = y)
IsAsymmetricUnder(op(_, _), S) == \A x, y \in S : op(x, y) => ~op(y, x)
IsTransitiveUnder(op(_, _), S) == \A x, y \in S : op(x, y) => \A z \in S : op(y, z) => op(x, z)
LOCAL Connex(op(_, _), S) == \A x \in S : \A y \in S \ {x} : op(x, y) \/ op(y, x)
IsStrictlyPartiallyOrderedUnder(op(_, _), S) == IsAsymmetricUnder(op, S) /\ IsTransitiveUnder(op, S)
IsPartiallyOrderedUnder(op(_, _), S) ==
  IsReflexiveUnder(op, S) /\ IsAntiSymmetricUnder(op, S) /\ IsTransitiveUnder(op, S)
IsStrictlyTotallyOrderedUnder(op(_, _), S) == IsStrictlyPartiallyOrderedUnder(op, S) /\ Connex(op, S)
IsTotallyOrderedUnder(op(_, _), S) == IsPartiallyOrderedUnder(op, S) /\ Connex(op, S)

IsReflexive(R, S) == IsReflexiveUnder(LAMBDA x, y : R[x, y], S)
IsIrreflexive(R, S) == IsIrreflexiveUnder(LAMBDA x, y : R[x, y], S)
IsSymmetric(R, S) == IsSymmetricUnder(LAMBDA x, y : R[x, y], S)
IsAntiSymmetric(R, S) == IsAntiSymmetricUnder(LAMBDA x, y : R[x, y], S)
IsAsymmetric(R, S) == IsAsymmetricUnder(LAMBDA x, y : R[x, y], S)
IsTransitive(R, S) == IsTransitiveUnder(LAMBDA x, y : R[x, y], S)
IsStrictlyPartiallyOrdered(R, S) == IsStrictlyPartiallyOrderedUnder(LAMBDA x, y : R[x, y], S)
IsPartiallyOrdered(R, S) == IsPartiallyOrderedUnder(LAMBDA x, y : R[x, y], S)
IsStrictlyTotallyOrdered(R, S) == IsStrictlyTotallyOrderedUnder(LAMBDA x, y : R[x, y], S)
IsTotallyOrdered(R, S) == IsTotallyOrderedUnder(LAMBDA x, y : R[x, y], S)

TransitiveClosure(R, S) == NATIVE
ReflexiveTransitiveClosure(R, S) == TransitiveClosure([x, y \in S |-> x = y \/ R[x, y]], S)
IsConnected(R, S) == LET reaches == ReflexiveTransitiveClosure(R, S) IN \A pair \in DOMAIN reaches : reaches[pair]
`,
  natives: {
    TransitiveClosure: native(["value", "value"], ({ heap: h }, relation, set) => {
      const pairs = explicit(h, product(h, [set, set]));
      const nodes = membersOf(h, set);
      const successors = nodes.map((from) =>
        nodes.flatMap((to, index) => (toBoolean(h, apply(h, relation, tupleOf(h, [from, to]))) ? [index] : [])),
      );
      const rows = successors.map((next) => reach(successors, next));
      const values = rows.flatMap((row) => nodes.map((_, index) => fromBoolean(row.has(index))));
      return functionOf(h, pairs, values);
    }),
  },
};

export const Graphs: LibraryModule = {
  body: String.raw`
EXTENDS Naturals, Sequences, FiniteSets, SequencesExt, Relation
IsDirectedGraph(G) == DOMAIN G = {"node", "edge"} /\ \A e \in G.edge : e \in G.node \X G.node
DirectedSubgraph(G) == UNION {[node : {N}, edge : SUBSET (G.edge \cap (N \X N))] : N \in SUBSET G.node}
Transpose(G) == [node |-> G.node, edge |-> {<<y, x>> : <<x, y>> \in G.edge}]
IsUndirectedGraph(G) == IsDirectedGraph(G) /\ Transpose(G) = G
UndirectedSubgraph(G) == {H \in DirectedSubgraph(G) : Transpose(H) = H}
Path(G) == {p \in Seq(G.node) : Len(p) > 0 /\ \A i \in 2..Len(p) : <<p[i - 1], p[i]>> \in G.edge}
SimplePath(G) == NATIVE
AreConnectedIn(m, n, G) == NATIVE
IsStronglyConnected(G) == NATIVE
LOCAL Matrix(G) == [m, n \in G.node |-> <<m, n>> \in G.edge]
ConnectionsIn(G) == ReflexiveTransitiveClosure(Matrix(G), G.node)
Successors(G, n) == {to \in G.node : <<n, to>> \in G.edge}
Predecessors(G, n) == {from \in G.node : <<from, n>> \in G.edge}
AllSuccessors(G, S) == {to \in G.node : \E n \in S : <<n, to>> \in G.edge}
AllPredecessors(G, S) == {from \in G.node : \E n \in S : <<from, n>> \in G.edge}
Ancestors(G, n) == LET leads == TransitiveClosure(Matrix(G), G.node) IN {from \in G.node : leads[from, n]}
Descendants(G, n) == LET leads == TransitiveClosure(Matrix(G), G.node) IN {to \in G.node : leads[n, to]}
InDegree(G, n) == Cardinality(Predecessors(G, n))
OutDegree(G, n) == Cardinality(Successors(G, n))
Roots(G) == G.node \ AllSuccessors(G, G.node)
Leaves(G) == G.node \ AllPredecessors(G, G.node)
IsTreeWithRoot(G, r) ==
  /\ IsDirectedGraph(G)
  /\ r \in Leaves(G)
  /\ \A n \in G.node \ {r} : OutDegree(G, n) = 1 /\ AreConnectedIn(n, r, G)
GraphUnion(G, H) == [field \in {"node", "edge"} |-> G[field] \cup H[field]]
IsBipartiteWithPartitions(G, U, V) ==
  /\ \A n \in U : n \notin V
  /\ \A n \in G.node : n \in U \/ n \in V
  /\ G.edge \subseteq (U \X V) \cup (V \X U)
HasCycle(G) == ~IsIrreflexive(TransitiveClosure(Matrix(G), G.node), G.node)
IsDag(G) == IsDirectedGraph(G) /\ ~HasCycle(G)
EmptyGraph == [node |-> {}, edge |-> {}]
Graphs(S) == [node : {S}, edge : SUBSET (S \X S)]
`,
  natives: {
    ...pathOperators(true),
    IsStronglyConnected: native(["value"], ({ heap: h }, graph) => {
      const { nodes, successors } = graphOf(h, graph, true);
      const predecessors = nodes.map((): number[] => []);
      for (const [from, next] of successors.entries()) for (const to of next) predecessors[to]?.push(from);
      return fromBoolean([successors, predecessors].every((edges) => reach(edges, [0]).size >= nodes.length));
    }),
  },
};

export const UndirectedGraphs: LibraryModule = {
  body: String.raw`
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
IsUndirectedGraph(G) ==
  DOMAIN G = {"node", "edge"} /\ \A e \in G.edge : e \subseteq G.node /\ Cardinality(e) \in {1, 2}
IsLoopFreeUndirectedGraph(G) == IsUndirectedGraph(G) /\ \A e \in G.edge : Cardinality(e) = 2
UndirectedSubgraph(G) ==
  UNION {[node : {N}, edge : SUBSET {e \in G.edge : e \subseteq N /\ Cardinality(e) \in {1, 2}}] : N \in SUBSET G.node}
Path(G) == {p \in Seq(G.node) : Len(p) > 0 /\ \A i \in 2..Len(p) : {p[i - 1], p[i]} \in G.edge}
SimplePath(G) == NATIVE
AreConnectedIn(m, n, G) == NATIVE
ConnectedComponents(G) == NATIVE
IsStronglyConnected(G) == Cardinality(ConnectedComponents(G)) = 1
UndirectedGraphs(S) == [node : {S}, edge : SUBSET {{m, n} : m, n \in S}]
`,
  natives: {
    ...pathOperators(false),
    ConnectedComponents: native(["value"], ({ heap: h }, graph) => {
      const { nodes, successors } = graphOf(h, graph, false);
      const remaining = new Set(nodes.keys());
      const components: Value[] = [];
      for (const start of remaining) {
        const component = [...reach(successors, [start])];
        for (const index of component) remaining.delete(index);
        const members = component.map((index) => nodes[index] as Value);
        components.push(setOf(h, members));
      }
      return setOf(h, components);
    }),
  },
};

export const VectorClocks: LibraryModule = {
  body: String.raw`
EXTENDS Naturals, Sequences, Functions
LOCAL At(c, n) == IF n \in DOMAIN c THEN c[n] ELSE 0
IsCausalOrder(log, clock(_)) ==
  \A i \in 1..Len(log) : \A j \in (i + 1)..Len(log) :
    \E n \in (DOMAIN clock(log[i])) \cup (DOMAIN clock(log[j])) : At(clock(log[i]), n) < At(clock(log[j]), n)
LOCAL SortedBy(log, weight(_)) == NATIVE
\* An event has a larger sum of times than each of its causes.
CausalOrder(log, clock(_), node(_), domain(_)) ==
  SortedBy(log, LAMBDA event : SumFunctionOnSet(clock(event), domain(clock(event))))
`,
  natives: {
    SortedBy: native(["value", "operator"], ({ heap: h }, log, weightOf) => {
      const events = itemsOf(h, log).map((event) => ({ event, weight: toInteger(h, weightOf(event)) }));
      const sorted = events.sort((a, b) => a.weight - b.weight).map(({ event }) => event);
      return tupleOf(h, sorted);
    }),
  },
};
