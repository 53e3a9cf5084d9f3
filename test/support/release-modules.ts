import { afterAll, vi } from "vitest";

/* Files that share a process would keep their models to its end, and slow each garbage collection of later files. */

afterAll(() => void vi.resetModules());
