export function licences(modules: readonly string[]): string;
export function licence(folder: string): string;
