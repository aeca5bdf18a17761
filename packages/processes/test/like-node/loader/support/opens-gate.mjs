console.log('opens the gate');
setImmediate(globalThis.openGate);
