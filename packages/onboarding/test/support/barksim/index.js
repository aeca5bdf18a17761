export * from '@barksim/authoring';
export * from '@barksim/services';
