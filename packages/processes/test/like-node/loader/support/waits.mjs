console.log('waits');
await new Promise((resolve) => (globalThis.openGate = resolve));
console.log('has waited');
