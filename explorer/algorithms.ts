/** An algorithm with a card on the front page, and a place at the top of the menu. */
export interface Algorithm {
  readonly title: string;
  readonly origin: string;
  /** What goes wrong in the counterexample. */
  readonly fault: string;
  readonly spec: string;
  /** A spec whose first model has the counterexample. */
  readonly failing: string;
  /** The link from that counterexample to `spec`: its text, and a model that lacks the fault. */
  readonly correct: { readonly text: string; readonly model?: string };
  /** The fragment of the link that opens its proof. */
  readonly proof: string;
  /** Its page of the manual, from the root of the site. */
  readonly page: string;
}

export const GENERALS: Algorithm = {
  title: "Byzantine generals",
  origin: "Lamport, Shostak, Pease, 1982",
  fault: "With only three generals, one traitor can make a loyal one disobey.",
  spec: "specs/byzantine.steps",
  failing: "specs/byzantine.steps",
  correct: { text: "See the algorithm work with four generals", model: "four" },
  proof: "specs/proofs/generals.steps?proof&every=N,Traitors",
  page: "manual/algorithms/generals.html",
};

export const ALGORITHMS: readonly Algorithm[] = [
  {
    title: "Dijkstra’s mutex",
    origin: "Dijkstra, 1965",
    fault: "Skip the last check, and two processes are in the critical section at once.",
    spec: "specs/dijkstra.steps",
    failing: "specs/broken/dijkstra_no_question.steps",
    correct: { text: "See the correct algorithm", model: "as_promised" },
    proof: "specs/proofs/dijkstra_invariant.steps?proof&every=N",
    page: "manual/algorithms/dijkstra.html",
  },
  {
    title: "The bakery",
    origin: "Lamport, 1974",
    fault: "Go ahead while another process still chooses its number, and both get in.",
    spec: "specs/bakery.steps",
    failing: "specs/broken/bakery_no_choosing.steps",
    correct: { text: "See the correct algorithm" },
    proof: "specs/proofs/bakery_invariant.steps?proof&every=N,MaxTicket",
    page: "manual/algorithms/bakery.html",
  },
  {
    title: "Logical clocks",
    origin: "Lamport, 1978",
    fault: "Forget one tick, and a message arrives at the very time it was sent.",
    spec: "specs/clocks.steps",
    failing: "specs/broken/clocks_same_time.steps",
    correct: { text: "See the correct algorithm" },
    proof: "specs/proofs/clocks.steps?proof&every=N",
    page: "manual/algorithms/clocks.html",
  },
  GENERALS,
];

/** Returns the algorithm that the bundled spec with this path is, or breaks. */
export function algorithmOf(path: string): Algorithm | undefined {
  return ALGORITHMS.find(({ spec, failing }) => path === spec || path === failing);
}
