import { rangeOf } from "../../core/base/editor/positions.js";
import type { Hover } from "../../core/base/editor/protocol.js";
import { isInside } from "../../core/base/source.js";
import { expressionsIn } from "../../core/language/syntax/visit.js";
import type { Analysis } from "./document.js";
import { isKeyword } from "./semantic-tokens.js";

/** Words, and one line of help for them. Two words stand for either of them, if they stand together. */
const HELP: readonly (readonly [words: string, help: string])[] = [
  ["spec", "`spec Name` begins a spec."],
  ["include", '`include "a.steps"` adds all declarations of a file that begins with `part of "this.steps"`.'],
  ["import", '`import "a.steps"` adds the constants, types, definitions, macros and procedures of another file.'],
  ["as", '`import "a.steps" as Q` adds the names of the file as `Q.name`.'],
  ["const", "`const N = 3` declares a constant. A model or `--const` can give it another value."],
  ["assume", "`assume p` is a condition on constants. It is checked before the search."],
  ["type", "`type T = …` names a type. The name of a finite type is also the set of its values."],
  ["var", "`var x: T = e` declares a part of the state, or a temporary in a step. A `var` parameter can be assigned."],
  ["any", "`var x: T = any` gives one initial state for each value of T."],
  ["init", "`init { … }` runs on the initial values. Each branch gives one initial state."],
  ["def", "`def f(x) = e` names an expression, which may call `f` again. `def M(x) { … }` names statements."],
  ["action", "`action A(p in S) { … }` is one atomic step for each p. It is enabled if it can run to its end."],
  ["process", "`process P(p in S) { … }` is one process for each p. A step runs from one label to the next."],
  ["procedure", "`procedure f(a: T): R { … }` has steps of its own. They belong to the process that calls it."],
  ["return", "`return` ends the call, and `return e` gives its result. The step runs on to the caller's next label."],
  ["break", "`break` leaves the innermost loop. The step runs on to the next label."],
  ["continue", "`continue` skips the rest of this iteration of the innermost loop."],
  ["fair, weak", "Weak fairness assumes that a step that stays enabled is eventually taken."],
  [
    "strongly, strong, strongly fair",
    "Strong fairness assumes that a step that is enabled infinitely often is eventually taken.",
  ],
  ["fairness", "`fairness weak: A or B` declares fairness for a group of steps. `P(i).b` is one branch or label."],
  ["says", '`says "…"` gives a sentence for traces. Braces in it hold expressions.'],
  ["narration", '`narration { A says "…"  P.L says "…" }` describes steps apart from their code.'],
  ["marks", '`A marks "lie" if p` makes a step stand out in traces and diagrams.'],
  ["by", '`A by "store"` names the participant that takes a step.'],
  ["compare, view, ends", '`compare "title" with m view e ends p` finds a run of m with the same values of e.'],
  ["show", "`show name = e` adds a value to each state of a trace."],
  ["channel", "`channel c: K of T` declares a mailbox `c[k]` for each key. Messages arrive in any order by default."],
  ["fifo", "In a `fifo` channel, `receive` takes only the first message."],
  ["lossy", "A `lossy` channel can lose any message, in a step of its own."],
  ["fair lossy", "`fair lossy` assumes that a message that is lost infinitely often is received infinitely often."],
  ["duplicating", "In a `duplicating` channel, `receive` removes the message or leaves it there."],
  ["delay", "`delay 2`: a message that a step can receive arrives, or is lost, within 2 ticks of its `send`."],
  ["max", "`max n`: a longer sequence is an error. A `send` to a full mailbox waits, so real senders must too."],
  ["invariant", "`invariant Name: p` claims that p is true in every reachable state."],
  [
    "inductive, inductive invariant",
    "An inductive invariant is true initially, and after each step from any state that satisfies it.",
  ],
  ["step invariant", "`step invariant Name: p` claims that p is true of every step. `x'` is the value after the step."],
  ["step, step refines", "`step refines` checks initial states and steps against another spec, but not its fairness."],
  ["property", "`property Name: f` claims that the temporal formula f is true of every fair behaviour."],
  ["progress", "`progress Name { … }` is the argument with which `everystep prove` proves the property Name."],
  ["progress deadlock", "`progress deadlock { … }` has `least` lines for the proof that there is no deadlock."],
  ["decreases", "`decreases: e`: once the lines above have settled, e never rises, and falls only finitely often."],
  ["helpful", "`helpful: A when p`: once the lines above have settled, the fair step A would stay enabled, untaken."],
  ["least", "`least(k in S): e` lets the proof use that S is empty, or has a member with the least e."],
  ["no deadlock", "`proved no deadlock`: the model expects that `everystep prove` rules out a deadlock."],
  ["reachable", "`reachable Name: p` claims that p is true in some reachable state."],
  [
    "possible, always possible",
    "`always possible Name: p` claims that from every reachable state, a state with p can be reached.",
  ],
  ["constraint", "`constraint Name: p` bounds the search. States in which p is false are checked, but not expanded."],
  ["refines", '`refines A from "a.steps"` claims that every behaviour of this spec maps to a behaviour of A.'],
  [
    "linearizable",
    "`linearizable Name from r: T = e { … }` claims that calls act like atomic ones on a single copy r.",
  ],
  ["becomes", "`becomes e`: the value of the single copy after the call. Without it, the value stays."],
  ["returns", "`returns e`: the result of the call. It reads the value before the call."],
  ["pending", "`pending e`: a call that returns e is abandoned. It takes effect at most once, at any later time."],
  ["pending max, within pending", "`pending max n` bounds the search to n abandoned calls. The default is 3."],
  ["from", "`from` names the mailbox of a `receive`, the file of a `refines`, or the single copy of a `linearizable`."],
  ["model", "`model m with N = 3 { … }` chooses constants, and states the expected result. `N in 2..4` tries each."],
  ["like", "`model b like a` takes over the constants, `holds`, `fails` and settings of a, but none of its counts."],
  ["run", "`run r in model m { … }` writes down a behaviour, step by step. `everystep test` checks that it fits."],
  ["expect", "`expect p`: p is true in all states that fit the lines above."],
  ["refused", "`refused A(p, _)`: this step is enabled in none of the states that fit the lines above."],
  ["repeat", "`repeat n times A` stands for n lines with the step A. `repeat n times Tick` waits n ticks."],
  ["lose", "`lose c[k]: m` is the step in which a `lossy` mailbox loses the message m."],
  ["holds", "`holds A, B`: the model expects these claims to hold."],
  ["proved", "`proved A, B`: the model expects that `everystep prove` proves A and B by induction."],
  ["every", "`proved A for every N`: the proof covers each value of the constant N that the assumptions allow."],
  ["fails", "`fails A in 7 steps`: the model expects A to fail, with a shortest counterexample of 7 steps."],
  ["within", "`within 2`: a step that stays enabled happens within 2 ticks. `holds A within C`: C bounds the search."],
  ["bounded", "`bounded messages 3, numbers 2` or `bounded events 7, late 0` checks only within these bounds."],
  ["reduced", "The model is checked as with `--reduce`: it has fewer states, and the same verdicts."],
  ["memory sequential, sequential", "`memory sequential`: each read and each write of a shared variable is a step."],
  ["memory tso, tso", "`memory tso`: each access is a step, and a write waits in a buffer of its process, as on x86."],
  ["memory safe, safe", "`memory safe`: each access is a step, and a read during a write can see any value."],
  ["memory", "`holds A within memory`: the bound after `max` or `up to` cuts the search."],
  ["up, up to", "`up to n` bounds the search to n, for safe registers whose integers have no upper bound."],
  ["except", "`except x`: the variable x is only bookkeeping. Its accesses take no steps, and its writes never wait."],
  ["atomic", "`atomic P.L`: the real machine runs the step from L as one instruction. `atomic x`: x never flickers."],
  ["atomic def", "Under `memory`, the body of an `atomic def` is one access, like a compare-and-swap instruction."],
  ["atomic procedure", "`memory` leaves each step of an `atomic procedure` whole. Others can run between these steps."],
  ["fence, before", "`fence before P.L`: the step from L starts only after the writes of P have reached memory."],
  ["deadlock", "The model expects a deadlock: a state without an enabled step, in which the system may not stop."],
  ["states", "`states n`: the model expects n reachable states."],
  ["steps", "The number of steps that the model expects, in the search or in a shortest counterexample."],
  ["depth", "`depth n`: the model expects this depth of the search."],
  ["done when", "`done when p`: the system may stop where p is true. This assumes that no work remains there."],
  ["done", "A process is at `done` after its last statement."],
  ["when", "`when p`: the step is enabled only if p is true here. After `x in S`, it selects the elements with p."],
  ["assert", '`assert p` claims that p is true here. `assert p says "…"` adds a sentence for its failure.'],
  ["skip", "`skip` does nothing."],
  ["either", "`either { … } or { … }` gives one step for each branch. A branch can have a name: `or timeout { … }`."],
  [
    "on crash",
    "`on crash { … goto L }` lets the process crash at each label, but not at `done`. Unassigned values stay.",
  ],
  ["pick", "`pick x in S { … }` gives one step for each element. If S is empty, the step is not enabled."],
  ["for", "`for x in S` ranges over a set or a sequence, in order. Without labels or calls, it runs within one step."],
  ["while", "`while p { … }` repeats while p is true. Each iteration must reach a label."],
  ["goto", "`goto L` ends the step. The process continues at the label L."],
  ["send, to", "`send m to c[k]` adds a message to a mailbox."],
  ["receive", "`receive m from c[k]` removes a message that matches. If there is none, the step is not enabled."],
  ["let", "`let x = e` names a value. As a statement, it lasts until the end of the block or the next label."],
  ["if, then, else", "`if p then a else b` chooses a value. `if p { … } else { … }` chooses statements."],
  ["match", "`match e { A(x): …, _: … }` takes the first case whose pattern matches."],
  ["forall", "`forall x in S: p` is true if all elements satisfy p."],
  ["exists", "`exists x in S: p` is true if some element satisfies p."],
  ["the", "`the x in S: p` is the only element that satisfies p. It is an error if there is none, or more than one."],
  ["fold", "`fold t = 0 for x in S: t + x` computes a new t for each element, in order."],
  ["enabled", "`enabled A(p, _)` is true if a step of A with this p is enabled."],
  ["taken", "`taken A(p, _)` is true of a step that changes the state as a step of A with this p does."],
  ["at", "`P(i) at L` is true if the next step of the process begins at the label L, or within the procedure L."],
  ["is", "`x is Ask` tests for a variant. `when x is Ask(t)` also binds t, and so do `if`, `and` and `=>`."],
  ["not at", "`P(i) not at L` is true if `P(i) at L` is false."],
  ["always", "`always f`: f is true now and in every later state."],
  ["eventually", "`eventually f`: f is true now or in some later state."],
  ["until", "`f until g`: g is eventually true, and f is true in every state before that."],
  ["and", "`p and q` is true if both are. If p is false, q is not evaluated."],
  ["or", "`p or q` is true if at least one is. After `either`, `or` begins another branch."],
  ["not", "`not p` is true if p is false."],
  ["in", "`x in S` tests membership, or lets a new name range over S."],
  ["not in", "`x not in S` is true if x is not an element of S."],
  ["subset, subset of", "`A subset of B` is true if every element of A is in B."],
  ["union", "`A union B` has the elements that are in A or in B."],
  ["intersect", "`A intersect B` has the elements that are in both sets."],
  ["div", "`a div b` divides and rounds down. b must be positive."],
  ["mod", "`a mod b` is the remainder, which is never negative. b must be positive."],
  ["with", "`r with {at: 3}` is a changed copy. In a `model`, `with` sets constants. In a `refines`, it maps names."],
  ["none", "`none` is the value of a `T?` that holds no T."],
  ["bool, true, false", "`bool` has the values `true` and `false`."],
  ["int", "`int` has the integers from −2³¹ to 2³¹−1. A range such as `0..9` keeps the search finite."],
  ["set, set of", "`set of T` has the finite sets of values of T."],
  ["seq, seq of", "`seq of T` has the sequences of values of T. Positions start at 1."],
  ["of", "`of T` gives the type of the elements or messages."],
  ["symmetric", "`symmetric n` has n interchangeable values. The search counts states that differ only in them once."],
];

const HELP_BY_WORDS: ReadonlyMap<string, string> = new Map(
  HELP.flatMap(([words, help]) => words.split(", ").map((each) => [each, help] as const)),
);

const ORDER_HELP =
  "`<`, `<=`, `>` and `>=` order all values but symmetric ones. Sets and sequences compare by size, then by their " +
  "elements. For inclusion, write `a subset of b`.";

const RANKING_HELP =
  "`P at a > {b, c} > d` is a number that falls from level to level. An unlisted `done` is below all levels, and " +
  "other unlisted labels are above them.";

const HELP_IN_DECLARATION: ReadonlyMap<string, string> = new Map([
  ["progress while", "`while p`: p is true from the start of the wait until the goal of the property is reached."],
  ["run until", "`until p` goes to the nearest states in which p is true. If p is true in some, it takes no step."],
  ["run fails", "`fails A`: the claim A was broken on the way. A property breaks if the run stops or loops here."],
  ["run with", "`with x = e` chooses the step in which `pick`, `let` or `receive` binds x to e."],
  ["model max", "`max n` bounds the search to n waiting writes in each process. The default is 6."],
  ["linearizable pick", "`pick x in S`: the call may take effect with any element. An empty S rules out the arm."],
  ["linearizable when", "`when p`: the arm applies only if p is true. After `x in S`, it selects elements."],
]);

/** Returns help for a sign of order at an offset. */
export function orderHelpAt({ parsed: { tokens, spec }, source }: Analysis, offset: number): Hover | undefined {
  const token = tokens.find(({ text, span }) => /^[<>]=?$/.test(text) && span.start <= offset && offset < span.end);
  if (token === undefined) return undefined;
  const isRanking = spec.declarations
    .flatMap(expressionsIn)
    .some((e) => e.kind === "at" && isInside(token.span, e.span) && !isInside(token.span, e.process.span));
  const value = isRanking ? RANKING_HELP : ORDER_HELP;
  return { contents: { kind: "markdown", value }, range: rangeOf(source, token.span) };
}

/** Returns one line of help for the keyword at an offset. */
export function keywordHelpAt({ parsed, source }: Analysis, offset: number): Hover | undefined {
  const { tokens } = parsed;
  const at = tokens.findIndex(({ kind, span }) => kind === "word" && span.start <= offset && offset <= span.end);
  const token = tokens[at];
  if (token === undefined || !isKeyword(parsed, at)) return undefined;
  const neighbour = (index: number): string | undefined => {
    const other = tokens[index];
    return other && source.lineOf(other.span.start) === source.lineOf(token.span.start) ? other.text : undefined;
  };
  const general = [`${neighbour(at - 1)} ${token.text}`, `${token.text} ${neighbour(at + 1)}`, token.text]
    .map((words) => HELP_BY_WORDS.get(words))
    .find((help) => help !== undefined);
  const around = [...parsed.spec.declarations, ...(parsed.spec.runs ?? [])].find(({ span }) =>
    isInside(token.span, span),
  );
  const value = HELP_IN_DECLARATION.get(`${around?.kind} ${token.text}`) ?? general;
  return value === undefined
    ? undefined
    : { contents: { kind: "markdown", value }, range: rangeOf(source, token.span) };
}
