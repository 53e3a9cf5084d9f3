import { afterAll, vi } from "vitest";

/* Files that share a process would keep their models to its end, and slow each garbage collection of later files. */

// Vitest keeps the arguments and results of a spy even after it is restored.
afterAll(() => void vi.resetAllMocks().resetModules());
