export const ACTIONLINT_PREFIX: string;
export function findActionlint(): string | undefined;
export function lintWorkflow(actionlint: string, workflow: string): { status: number | null; output: string };
