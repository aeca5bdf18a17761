/** Observers, which check many properties at the speed of the engine, and narrators, which tell their failures. */
export * from '@barksim/authoring/observers';
