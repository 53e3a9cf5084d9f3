import { it } from "vitest";
import { compareCounts } from "./compare-counts.js";

it("random counts have the right values, and each instance of the axiom has a witness", () => compareCounts(200));
