export * from '@barksim/servers';
