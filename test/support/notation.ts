import { beforeAll } from "vitest";
import { useLanguage } from "../../src/report/values.js";

// Test files share their modules, and a command that one of them runs leaves its language set.
beforeAll(() => useLanguage());
