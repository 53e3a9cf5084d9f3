import { test } from "vitest";
import { bounded } from "./level-modules.js";
import { checkBoth } from "./modules.js";

test.each(["Level < 3", "Level <= 3", "3 > Level", "3 >= Level"])(
  "%s ends at the same level in both engines",
  async (bound) => {
    await checkBoth(bounded(bound));
  },
);
