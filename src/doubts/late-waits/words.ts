import type { Words } from "../../engine/remarks/words.js";

export const lateWaits: Words = {
  "wait after write": { button: "Add the label" },
};
