import { it } from "vitest";
import { compareCounts } from "./compare-counts.js";

it("500 random counts have the right values and witnesses", () => compareCounts(500));
