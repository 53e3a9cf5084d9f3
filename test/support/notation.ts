import { beforeAll } from "vitest";
import { useOptions } from "../../src/core/base/advised-command.js";
import { useLanguage } from "../../src/core/report/values.js";

// Test files share their modules, and a command that one of them runs leaves its language and its options set.
beforeAll(() => {
  useLanguage();
  useOptions(() => []);
});
