/* Replaces the modules for proofs in the page of one file, which cannot load Z3 and so needs no prover. */

import { type NoSolver, noSolver } from "./no-solver.js";

export const loadSolver = async (): Promise<NoSolver> => noSolver("one file");
export const superviseProof = loadSolver;
