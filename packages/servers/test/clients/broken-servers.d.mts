export type DataType = 'registers' | 'counter' | 'set' | 'queue' | 'lock' | 'lists' | 'ids' | 'echo';

export const BEHAVIORS: readonly string[];
export function startServer(type: DataType): object;
export function serve(type: DataType, behavior: string, state: object, operation: object): unknown;
