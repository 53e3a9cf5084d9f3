export interface Bug {
  readonly number: number;
  readonly file: string;
  readonly before: string;
  readonly after: string;
  readonly effect: string;
  readonly test: string | undefined;
}

export function readBugs(table?: string): Bug[];
export function textWith(bug: Bug, folder?: string): string;
