import * as json from "../../src/tools/prove/report/json.js";
import * as text from "../../src/tools/prove/report/text.js";
import { forAnyResult } from "./reports.js";

/* Like reports.ts, for proofs. */

export const formatProof = forAnyResult(text.formatProof);
export const formatProofJson = forAnyResult(json.formatProofJson);
export const formatSettled = forAnyResult(text.formatSettled);
