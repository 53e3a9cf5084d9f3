/** A link from a failure to an algorithm that does not have it. */
export interface Correction {
  readonly text: string;
  /** The fragment of the link. */
  readonly link: string;
}

/** An algorithm with a card on the front page, and a place at the top of the menu. */
export interface Algorithm {
  readonly title: string;
  readonly origin: string;
  /** What goes wrong in the counterexample. */
  readonly fault: string;
  /** Its first model, `paper`, holds. */
  readonly spec: string;
  /** The model of `spec` that has the counterexample. */
  readonly failing: string;
  /** The text of the link from that counterexample to the model `paper`. */
  readonly correct: string;
  /** The links from other failing models, for which that text or the model `paper` is wrong. */
  readonly corrections?: readonly (Correction & { readonly model: string })[];
  /** Its longer spec in the library, and the one with the same fault. */
  readonly library: { readonly spec: string; readonly failing: string };
  /** The fragment of the link that opens its proof. */
  readonly proof: string;
  /** Its page of the manual, from the root of the site. */
  readonly page: string;
}

export const GENERALS: Algorithm = {
  title: "Byzantine generals",
  origin: "Lamport, Shostak, Pease, 1982",
  fault: "With only three generals, one traitor can make a loyal one disobey.",
  spec: "examples/byzantine.steps",
  failing: "three",
  correct: "See the algorithm work with four generals",
  library: { spec: "specs/byzantine.steps", failing: "specs/byzantine.steps" },
  proof: "specs/proofs/generals.steps?proof&every=N,Traitors",
  page: "manual/algorithms/generals.html",
};

export const ALGORITHMS: readonly Algorithm[] = [
  {
    title: "Dijkstra’s mutex",
    origin: "Dijkstra, 1965",
    fault: "Skip the last check, and two processes are in the critical section at once.",
    spec: "examples/dijkstra.steps",
    failing: "hasty",
    correct: "See the correct algorithm",
    corrections: [
      { model: "starves", text: "See the bakery, which serves every process", link: "examples/bakery.steps" },
    ],
    library: { spec: "specs/dijkstra.steps", failing: "specs/broken/dijkstra_no_question.steps" },
    proof: "specs/proofs/dijkstra_invariant.steps?proof&every=N",
    page: "manual/algorithms/dijkstra.html",
  },
  {
    title: "The bakery",
    origin: "Lamport, 1974",
    fault: "Go ahead while another process still chooses its number, and both get in.",
    spec: "examples/bakery.steps",
    failing: "hasty",
    correct: "See the correct algorithm",
    corrections: [{ model: "x86", text: "See it work without store buffers", link: "examples/bakery.steps" }],
    library: { spec: "specs/bakery.steps", failing: "specs/broken/bakery_no_choosing.steps" },
    proof: "specs/proofs/bakery_invariant.steps?proof&every=N,MaxTicket",
    page: "manual/algorithms/bakery.html",
  },
  {
    title: "Lamport clocks",
    origin: "Lamport, 1978",
    fault: "Forget one tick, and a message arrives at the very time it was sent.",
    spec: "examples/clocks.steps",
    failing: "lazy",
    correct: "See the correct algorithm",
    library: { spec: "specs/clocks.steps", failing: "specs/broken/clocks_same_time.steps" },
    proof: "specs/proofs/clocks.steps?proof&every=N",
    page: "manual/algorithms/clocks.html",
  },
  GENERALS,
];

/** Returns the algorithm that the bundled spec with this path is, or breaks. */
export function algorithmOf(path: string): Algorithm | undefined {
  return ALGORITHMS.find(({ spec, library }) => [spec, library.spec, library.failing].includes(path));
}
