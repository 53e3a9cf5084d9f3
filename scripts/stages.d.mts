export type Stage =
  "parser" | "modules" | "declarations" | "explorer" | "page" | "command" | "validators" | "manual" | "library";

export const STAGES: Readonly<Record<Stage, { inputs(): string[]; outputs(): string[] }>>;

export function outdatedStages(names?: readonly Stage[]): { name: Stage; digest: string }[];
export function filesIn(folder: string): string[];
