import { it } from "vitest";
import { expectCopiesOfSeed } from "./copies.js";

const first = Number(process.env.SEED ?? 0);
const seeds = Array.from({ length: Number(process.env.SPECS ?? 40) }, (_, at) => first + at);

it.each(seeds)("a run that keeps its copies has the verdict of all states, with seed %i", expectCopiesOfSeed);
