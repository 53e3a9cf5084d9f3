interface Host {
  readonly process?: { cpuUsage?(): { readonly user: number; readonly system: number } };
}

/** Milliseconds that all threads of the process have run. Undefined in a browser. */
export function processorTime(): number | undefined {
  const usage = (globalThis as Host).process?.cpuUsage?.();
  return usage && (usage.user + usage.system) / 1000;
}
